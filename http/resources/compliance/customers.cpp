// Customers (domain/compliance/customer.hpp).
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "messages/compliance.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
void ceilings_shape(Shape out, const CeilingsUsed& of) {
  const auto row = [&](const char* name, std::int64_t used, const char* ceiling, std::int64_t most) {
    out.amount(name, used, of.currency);
    out.text_or_null(ceiling, most == largest_balance ? "" : format_amount(most, of.currency));
  };
  out.currency(of.currency);
  row("balance", of.balance, "balance_max", of.limits.balance_max);
  row("sent_today", of.turnover.sent_in_day, "day_max", of.limits.day_max);
  row("sent_this_month", of.turnover.sent_in_month, "month_max", of.limits.month_max);
  row("received_this_month", of.turnover.received_in_month, "month_in_max", of.limits.month_in_max);
}

void customer_shape(Shape out, const CustomerView& view) {
  const Customer& customer = view.customer;
  out.named("Customer");
  out.text("id", customer.id.text());
  out.text_or_null("reference", customer.reference, {"Null: it was made anonymous."});
  out.text_or_null("name", customer.name);
  out.texts("former_names", customer.former_names, {"They are screened too."});
  out.text_or_null("birth_date", customer.born ? to_string(*customer.born) : "");
  out.number("tier", customer.tier);
  out.texts("wallets", customer.wallets);
  out.list("ceilings", view.used, ceilings_shape, {"Over all its wallets, with the payments that are open."});
  out.flag("frozen", view.frozen, {"It, or one of its wallets."});
  out.flag("waits_for_approval", view.has_proposal, {"Of the record customer_terms/{id}."});
  approval_row(out, view.has_proposal, approval_of_record(customer_terms_type.name, customer.id.text()));
  out.time("changed_at", customer.changed_at);
}

std::vector<AccountId> wallets_in_body(Body& in, const std::string_view name) {
  std::vector<AccountId> all;
  const Text allowed = say_compliance("wallets_of_customer", customer_wallets_max);
  if (const auto* ids = in.array(name, false, allowed, {"Ids of accounts."}))
    for (const JsonValue& id : *ids)
      if (!all.emplace_back(AccountId::from(id.text).value_or(AccountId{})))
        in.refuse_word(name, id.text, say_request("account_id"));
  return all;
}

ChangeCustomer customer_rows(Body& in, bool is_new, Micros now) {
  using namespace std::chrono_literals;
  ChangeCustomer change{
      .reference = std::string(
          trimmed(in.line("reference", is_new, 1, 64, {"In your own file of customers."}).value_or(""))),
      .name = in.line("name", is_new, 1, 140).value_or("")};
  const auto born =
      in.date("birth_date", false, {.says = "Null takes it out.", .more = R"({"type":["string","null"]})"});
  if (in.names("birth_date")) change.born.emplace(born);
  if (born && (*born > utc_day_of(now) || *born < Date(1900y / 1 / 1)))
    in.refuse_word("birth_date", to_string(*born), say("from_to", "1900-01-01", to_string(utc_day_of(now))));
  change.terms.tier = in.whole(
      "tier", false, 0, 9,
      {"A new customer has that of its first wallet. In production, another one waits for approval."});
  return change;
}

ChangeCustomer new_customer_body(Body& in, Micros now) {
  in.named("NewCustomer");
  auto change = customer_rows(in, true, now);
  change.terms.add_wallets = wallets_in_body(in, "wallets");
  return change;
}

ChangeCustomer customer_change_body(Body& in, Micros now) {
  in.named("CustomerChange");
  auto change = customer_rows(in, false, now);
  change.terms.add_wallets = wallets_in_body(in, "add_wallets");
  change.terms.remove_wallets = wallets_in_body(in, "remove_wallets");
  change.terms.anonymous = in.flag(
      "anonymous",
      {"After the retention: erase its name, birth date, reference and numbers. That needs dual approval."});
  return change;
}

Task ask_for_customer(auto question, int status, int if_it_waits) {
  return ask<CustomersFound>(&FrontActors::ledger, std::move(question),
                             [=](PendingRequest& asker, const CustomersFound& found) {
                               if (refused(asker, found.refusal)) return;
                               const CustomerView& one = found.customers.at(0);
                               auto response = json_response(one.has_proposal ? if_it_waits : status);
                               if (found.replayed) mark_replayed(response);
                               response.body = shaped(customer_shape, one);
                               asker.answer(std::move(response));
                             });
}

/// The id of zeros would stand for a new customer, or for all.
CustomerId customer_in_path(Call& call) {
  const auto id = id_in_path<CustomerId>(call);
  if (id && !*id)
    call.errors.push_back({Errc::not_found, "path:id", say_compliance("no_customer", id->text())});
  return id.value_or(CustomerId{});
}

Task make_customer(Call& call) {
  auto change = read_body<new_customer_body>(call, call.now);
  if (!change) return {};
  change->caller = call.acting();
  change->mark = call.mark();
  return ask_for_customer(std::move(*change), 201, 202);
}

Task change_customer(Call& call) {
  auto change = read_body<customer_change_body>(call, call.now);
  if (!change) return {};
  change->caller = call.acting();
  change->id = customer_in_path(call);
  return ask_for_customer(std::move(*change), 200, 202);
}

Task show_customer(Call& call) {
  query_of(call);
  return ask_for_customer(ReadCustomers{.id = customer_in_path(call)}, 200, 200);
}

Task list_customers(Call& call) {
  const auto query = query_of(call, {"limit", "cursor", "reference", "account"});
  if (!query) return {};
  return ask<CustomersFound>(
      &FrontActors::ledger,
      ReadCustomers{.after = {cursor_of(call, *query)},
                    .reference = (*query)["reference"],
                    .wallet = {id_in_query<AccountId>(call, *query, "account", say_request("account_id"))},
                    .limit = limit_of(call, *query)},
      [](PendingRequest& asker, const CustomersFound& found) {
        answer_page(asker, found.customers, found.next.uuid, customer_shape);
      });
}

constexpr Route::OtherAnswer terms_wait{202, "A part of the change waits for approval", "Customer"};
}  // namespace

Resource customer_resource() {
  return {
      .shapes = {described<customer_shape>, described<new_customer_body>, described<customer_change_body>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/customers",
           .summary = "Record a customer with its wallets",
           .needs = Scope::compliance_write,
           .control = Control::two_people,
           .body = "NewCustomer",
           .status = 201,
           .answer = "Customer",
           .refusals = {Errc::reference_exists, Errc::blocked_party, Errc::forbidden},
           .other_answers = {terms_wait},
           .read = make_customer,
           .reads_mark = true},
          {.method = "GET",
           .pattern = "/api/v1/customers",
           .summary = "The customers, the oldest first",
           .needs = Scope::operations_read,
           .answer = "[Customer]",
           .parameters = {"customer_reference", "account"},
           .read = list_customers},
          {.method = "GET",
           .pattern = "/api/v1/customers/{id}",
           .summary = "A customer, and how much of its limits it has used",
           .needs = Scope::operations_read,
           .answer = "Customer",
           .refusals = {Errc::not_found},
           .read = show_customer},
          {.method = "PATCH",
           .pattern = "/api/v1/customers/{id}",
           .summary = "Correct a customer, or change its tier or its wallets",
           .needs = Scope::compliance_write,
           .control = Control::two_people,
           .body = "CustomerChange",
           .answer = "Customer",
           .refusals = {Errc::not_found, Errc::reference_exists, Errc::blocked_party,
                        Errc::illegal_transition, Errc::forbidden},
           .other_answers = {terms_wait},
           .read = change_customer},
      }};
}

}  // namespace settled
