// Freezes of accounts and customers.
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "messages/compliance.hpp"
#include "security/digest.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
void freeze_shape(Shape out, const Record& record, const Records& records) {
  const Freeze freeze = freeze_from(record);
  const bool has_sum = freeze.sum.minor > 0;
  out.named("Freeze", "Without account and customer: of all accounts, after a restore.");
  out.text("id", record.name);
  out.id_or_null("account", freeze.account);
  out.id_or_null("customer", freeze.customer);
  out.text("direction", freeze.both_ways ? "both" : "out", {.one_of = "out|both"});
  out.text_or_null("amount", has_sum ? format_amount(freeze.sum.minor, freeze.sum.currency) : "",
                   {"Null: all of the money."});
  out.text_or_null("currency", has_sum ? freeze.sum.currency.code() : "");
  out.text("reason", record.reason);
  out.text("frozen_by", record.changed_by);
  out.time("at", record.at);
  out.flag("lift_proposed", records.proposed(record.kind, record.name) != nullptr,
           {"Another person approves it as the record freeze/{id}."});
  approval_row(out, records.proposed(record.kind, record.name) != nullptr,
               approval_of_record(record.kind, record.name));
}

ChangeRecord freeze_body(Body& in) {
  in.named("NewFreeze", {"One of account and customer."});
  Freeze freeze{.account = in.account("account", false, {"A wallet or a vostro."})};
  if (const auto id = in.text("customer", false, {"All its wallets, also later ones."})) {
    freeze.customer = CustomerId::from(*id).value_or(CustomerId{});
    if (!freeze.customer) in.refuse_word("customer", *id, verbatim("cus_…"));
  }
  freeze.both_ways = in.word("direction", false, "out, both", {"Left out: out."}) == "both";
  freeze.sum = in.money(false, "So much must stay, and the rest is free. Left out: all of it.");
  if (in.given("account") == in.given("customer"))
    in.refuse_whole({Errc::missing_field, "", say_compliance("exactly_one_of", "account, customer")});
  ChangeRecord change{
      .kind = std::string(freeze_type.name), .value = value_of(freeze), .reason = in.reason(true)};
  // So the same request twice is one freeze, and no request can change another.
  change.name = "frz_" + hex_of(sha256(change.value + change.reason)).substr(0, 32);
  return change;
}

Task order_freeze(Call& call) {
  auto change = read_body<freeze_body>(call);
  if (!change) return {};
  change->caller = call.acting();
  return ask<RecordsFound>(&FrontActors::ledger, *change,
                           [name = change->name](PendingRequest& asker, const RecordsFound& found) {
                             if (!found.refusals.empty())
                               return asker.refuse(problem_of(found.refusals, MoneyState::untouched));
                             answer_with(asker, 201, freeze_shape,
                                         found.records.history(freeze_type.name, name).back(), found.records);
                           });
}

Task list_freezes(Call& call) {
  const auto query = query_of(call, {"limit", "cursor", "account", "customer"});
  if (!query) return {};
  const auto is_other =
      [account = id_in_query<AccountId>(call, *query, "account", say_request("account_id")),
       customer = id_in_query<CustomerId>(call, *query, "customer", verbatim("cus_…"))](const Record* one) {
        const Freeze freeze = freeze_from(*one);
        return (account || customer) && !freeze.is_of_all() &&
               (freeze.account ? freeze.account.uuid != account : freeze.customer.uuid != customer);
      };
  return ask<RecordsFound>(
      &FrontActors::ledger, ReadRecords{std::string(freeze_type.name), ""},
      [is_other, skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](
          PendingRequest& asker, const RecordsFound& found) {
        auto all = found.records.in_force(freeze_type.name, at_any_time);
        std::erase_if(all, is_other);
        std::ranges::stable_sort(all, std::greater{}, &Record::at);
        answer_part(
            asker, all, skipped, limit,
            [&](Shape out, const Record* one) { freeze_shape(out, *one, found.records); }, &Record::name);
      });
}

Task lift_freeze(Call& call) {
  return change_record({.caller = call.acting(),
                        .kind = std::string(freeze_type.name),
                        .name = name_in_path(call),
                        .reason = read_body<reason_body>(call).value_or("")},
                       call.now);
}
}  // namespace

Resource freeze_resource() {
  return {.shapes = {described<freeze_shape>, described<freeze_body>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/freezes",
               .summary = "Freeze an account or a customer, at once",
               .needs = Scope::compliance_write,
               .control = Control::free,
               .body = "NewFreeze",
               .status = 201,
               .answer = "Freeze",
               .refusals = {Errc::not_found, Errc::unknown_account, Errc::currency_mismatch,
                            Errc::amount_overflow, Errc::amount_decimals, Errc::amount_not_positive,
                            Errc::unknown_currency},
               .read = order_freeze},
              {.method = "GET",
               .pattern = "/api/v1/freezes",
               .summary = "The freezes in force, the newest first",
               .needs = Scope::operations_read,
               .answer = "[Freeze]",
               .parameters = {"account", "customer"},
               .read = list_freezes},
              {.method = "POST",
               .pattern = "/api/v1/freezes/{id}/lift",
               .summary = "Propose to lift a freeze",
               .needs = Scope::compliance_write,
               .control = Control::two_people,
               .body = "Reason",
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found},
               .read = lift_freeze,
               .by_person = true},
          }};
}

}  // namespace settled
