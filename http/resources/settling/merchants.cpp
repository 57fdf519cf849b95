// A merchant's page and its settlements. A merchant sees only itself (docs/guides/merchant-settlements.md).
#include "text/catalogue/house/merchants.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/list_filter.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/settling/merchant_reports.hpp"
#include "http/sheet_answer.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
void takings_rows(Shape out, const Takings& sums, Currency currency) {
  out.number("collections", sums.collections);
  out.amount("gross", sums.gross, currency);
  out.amount("refunds", sums.refunds, currency, {"With the sales that operators have reversed."});
  out.amount("fee", sums.fee, currency, {"Without its tax, and less what refunds have given back."});
  out.amount("tax", sums.tax, currency);
  out.amount("net", sums.net(), currency);
}

void merchant_plan_rows(Shape out, const MerchantPlan& plan) {
  out.text("holder", plan.payee.name);
  out.text("account_number", plan.payee.id.id);
  out.text("bank", plan.payee.bank);
  out.text("at", rfc3339(one_day + micros(std::chrono::minutes(plan.minute))).substr(11, 5), {"In UTC."});
  out.json("weekdays", json_array(plan.weekdays, [](int day) { return std::to_string(day); }),
           {.says = "Empty: all.", .more = R"({"type":"array","items":{"type":"integer"}})"});
  out.number("delay_days", plan.delay_days);
  out.amount("minimum", plan.minimum, plan.currency);
  out.amount("reserve", plan.reserve, plan.currency);
  out.time("pays_from", plan.pays_from, {"A changed bank account gets nothing before this time."});
}

void next_settlement_rows(Shape out, const MerchantFound::Wallet& wallet, Lang lang) {
  const NextSettlement next = wallet.next.value_or(NextSettlement{});
  out.time("at", next.turn.waits_for.empty() ? next.pays_at : 0,
           {"Null: a person of the institution must start it."});
  out.amount("amount", next.draft.amount.minor, wallet.account.currency, {"With the takings so far."});
  out.text_or_null("overdue_because", wallet.overdue_because.in(lang), {"Only for the institution."});
}

void merchant_shape(Shape out, const MerchantFound& merchant, Lang lang) {
  out.named("Merchant");
  out.text("id", merchant.id);
  out.text("name", merchant.name);
  out.list("wallets", merchant.wallets,
           [&](const MerchantFound::Wallet& wallet) {
             const Account& account = wallet.account;
             out.text("id", account.id.text());
             out.text("name", account.name);
             out.currency(account.currency);
             out.amount("balance", account.balance, account.currency);
             out.time("volume_since", wallet.volume_since,
                      {"30 days ago, or later if there are more than 50,000 entries."});
             out.object("volume", with(takings_rows, wallet.volume, account.currency));
             out.object_or_null("plan", wallet.plan.has_value(),
                                with(merchant_plan_rows, wallet.plan.value_or(MerchantPlan{})));
             out.object_or_null("next_settlement", wallet.next.has_value(),
                                with(next_settlement_rows, wallet, lang));
             out.amount("debt", wallet.debt, account.currency,
                        {"What reversed sales have taken beyond its balance."});
             out.time("debt_since", wallet.debt_since);
           },
           {"The first 50."});
  out.list("people", merchant.people, [&](const Record& client) {
    const auto value = json_value_from(client.value).value_or(JsonValue{});
    out.text("id", client.name);
    out.text_or_null("name", text_of(value, "name"));
    out.text("role", text_of(value, "role"));
    out.flag("person", is_person(client));
  });
  out.list("prices", merchant.prices, [&](const Record& price) {
    out.text("kind", price.kind, {.one_of = "fee_schedule|fee_tax"});
    out.text("name", price.name);
    out.json("value", price.value, {.more = R"({"type": null, "anyOf": [
        {"$ref": "#/components/schemas/FeeScheduleValue"}, {"$ref": "#/components/schemas/FeeTaxValue"}]})"});
    out.time("valid_from", price.valid_from);
  });
}

void merchant_settlement_shape(Shape out, const MerchantSettlementView& view) {
  const MerchantSettlement& one = view.settlement;
  const Currency currency = one.amount.currency;
  out.named("MerchantSettlement");
  out.text("id", one.payout.text(), {"That of its payout."});
  out.text("merchant", one.merchant);
  out.text("account", one.wallet.text());
  out.number("number", one.number);
  out.time("at", one.at);
  out.text_or_null("status", view.payout.empty() ? "" : to_string(payout_state(view.payout)),
                   {"Of its payout. Null: that is archived."});
  stage_row(out.only_if(!view.payout.empty()), view.payout.empty() ? "" : stage_of_payout(view.payout));
  out.amount("opening_balance", one.opening(), currency);
  takings_rows(out, one.takings, currency);
  out.amount("other", one.takings.other, currency,
             {"Payouts, returns, deposits, debts and journal entries."});
  out.amount("closing_balance", one.closing, currency);
  out.amount("kept", one.closing - one.amount.minor, currency,
             {"For the reserve, later debits, payouts in doubt, and this payout's fee."});
  out.amount("reserve", one.reserve, currency, {"A part of `kept`."});
  out.amount("payout_fee", one.payout_fee, currency, {"A part of `kept`, with its tax."});
  out.money(one.amount, {"What is paid out."});
  out.texts("carries", one.carries, {"Slices of earlier payouts whose money has come back."});
}

void merchant_line_shape(Shape out, const MerchantLine& line, Currency currency) {
  out.named("MerchantLine");
  out.time("at", line.at);
  out.text("kind", line.kind, {.one_of = "collection|refund|reversal|payout|debt|other"});
  out.text("id", line.id);
  out.text_or_null("reference", line.reference);
  for (const auto& [name, minor] :
       {std::pair("gross", line.gross()), {"fee", line.fee}, {"tax", line.tax}, {"net", line.net}})
    out.amount(name, minor, currency);
}

void merchant_fees_shape(Shape out, const MerchantFees& fees, const std::string& month) {
  out.named("MerchantFees");
  out.text("merchant", fees.id);
  out.text("month", month);
  out.list("rows", fees.rows, [&](const MerchantFees::Row& row) {
    out.text("kind", row.kind.empty() ? "total" : row.kind,
             {.one_of = "collection|refund|reversal|payout|other|total"});
    out.currency(row.currency);
    out.number("count", row.count);
    out.amount("gross", row.gross, row.currency, {"Below zero if it has left the wallets."});
    out.amount("fee", row.fee, row.currency, {"Without its tax. Below zero if it was given back."});
    out.amount("tax", row.tax, row.currency);
  });
}

void merchants_settled_shape(Shape out, const MerchantsSettled& done, Lang lang) {
  out.named("MerchantSettled");
  out.texts("settlements", done.payouts, {"None for a wallet that has less than its minimum to pay."});
  out.list("held_back", done.refusals, [&](const Refusal& why) {
    out.text("code", to_string(why.code));
    out.text("detail", why.detail.in(lang));
  });
}

std::string merchant_in_path(Call& call) {
  auto name = name_in_path(call);
  if (const auto& own = call.acting().participant; !own.empty() && own != name)
    call.errors.push_back({Errc::not_found, "path:name", say_merchant("no_such_merchant")});
  return name;
}

void listed_merchant_shape(Shape out, const std::string& id, const std::string& name) {
  out.named("ListedMerchant");
  out.text("id", id);
  out.text("name", name);
}

Task list_merchants(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const auto field_of = [](const Record* one, std::string_view name) {
    return text_of(json_value_from(one->value).value(), name);
  };
  return ask<RecordsFound>(
      &FrontActors::ledger, ReadRecords{std::string(participant_type.name), call.acting().participant},
      [=, now = call.now, cursor = number_cursor_of(call, *query), limit = limit_of(call, *query)](
          PendingRequest& asker, const RecordsFound& found) {
        auto all = found.records.in_force(participant_type.name, now);
        std::erase_if(all, [&](const Record* one) { return field_of(one, "kind") != "merchant"; });
        const auto shape = [&](Shape out, const Record* one) {
          listed_merchant_shape(out, one->name, field_of(one, "name"));
        };
        answer_part(asker, all, cursor, limit, shape, &Record::name);
      });
}

Task show_merchant(Call& call) {
  query_of(call);
  return ask<MerchantFound>(
      &FrontActors::settler_reader, ReadMerchant{merchant_in_path(call)},
      [](PendingRequest& asker, MerchantFound& found) {
        if (found.id.empty()) return asker.refuse(nothing_here(say_merchant("no_such_merchant")));
        if (asker.viewer.of_the_house() && !asker.viewer.scopes.has(Scope::settings_read))
          found.people.clear();
        // A cause may name a freeze, or the institution's own balances.
        if (!asker.viewer.sees_freezes())
          for (MerchantFound::Wallet& wallet : found.wallets) wallet.overdue_because = {};
        answer_with(asker, 200, merchant_shape, found, asker.lang);
      });
}

Task settle_merchant_now(Call& call) {
  expect_no_body(call);
  const auto show = [](PendingRequest& asker, const MerchantsSettled& done) {
    if (done.merchant_is_unknown) return asker.refuse(nothing_here(say_merchant("no_such_merchant")));
    answer_with(asker, 200, merchants_settled_shape, done, asker.lang);
  };
  return ask<MerchantsSettled>(&FrontActors::settler, SettleMerchantNow{merchant_in_path(call)}, show,
                               &FrontLimits::job_max);
}

Task list_settlements_of(const std::string& merchant, Call& call) {
  const auto query = query_of(call, {"created_from", "created_to", "limit", "cursor"});
  if (!query) return {};
  const ListMerchantSettlements question{
      .merchant = merchant,
      .before = cursor_of(call, *query),
      .limit = limit_of(call, *query),
      .made = {time_filter(call, *query, "created_from"), time_filter(call, *query, "created_to", true)}};
  return ask<MerchantSettlementPage>(&FrontActors::settler_reader, question,
                                     [](PendingRequest& asker, const MerchantSettlementPage& page) {
                                       if (page.merchant_is_unknown)
                                         return asker.refuse(nothing_here(say_merchant("no_such_merchant")));
                                       answer_page(asker, page.items, page.next, merchant_settlement_shape);
                                     });
}
Task list_settlements_of_merchant(Call& call) { return list_settlements_of(merchant_in_path(call), call); }
Task list_merchant_settlements(Call& call) { return list_settlements_of(call.acting().participant, call); }

Task show_merchant_fees(Call& call) {
  const auto query = query_of(call, {"month", "format", "lang"});
  if (!query) return {};
  const auto month = (*query)["month"].empty() ? rfc3339(call.now).substr(0, 7) : (*query)["month"];
  const auto first = month.size() == 7 && month >= "2000" ? date_from(month + "-01") : std::nullopt;
  if (!first || utc_start_of(*first) > call.now) {
    call.errors.push_back(not_allowed("month", month, say_merchant("fees_month_form")));
    return {};
  }
  const TimeRange period{utc_start_of(*first),
                         utc_start_of(std::chrono::year_month_day(*first) + std::chrono::months(1))};
  return ask<MerchantFees>(
      &FrontActors::settler_reader, ReadMerchantFees{merchant_in_path(call), period},
      [month, form = report_form_of(call, *query), has_ended = period.to <= call.now](
          PendingRequest& asker, const MerchantFees& fees) {
        if (fees.id.empty()) return asker.refuse(nothing_here(say_merchant("no_such_merchant")));
        if (form.format == ReportForm::Format::json)
          return answer_with(asker, 200, merchant_fees_shape, fees, month);
        answer_report(asker, form, "fees-" + month, merchant_fees_report(fees, month, has_ended, form));
      },
      &FrontLimits::job_max);
}

/// Finds the settlement of the path, and runs the task that `next` makes of it.
Task with_merchant_settlement(Call& call, const std::function<Task(const MerchantSettlementView&)>& next) {
  const ListMerchantSettlements question{call.acting().participant,
                                         id_in_path<PayoutId>(call).value_or(PayoutId{})};
  return [=](FrontContext context, const PendingPtr& asker) {
    context.ask<MerchantSettlementPage>(
        &FrontActors::settler_reader, question, asker,
        [=](PendingRequest& one, const MerchantSettlementPage& page) {
          if (!question.id || page.items.empty())
            return one.refuse(nothing_here(say_merchant("no_merchant_settlement")));
          next(page.items.front())(context, asker);
        });
  };
}

Task show_merchant_settlement(Call& call) {
  query_of(call);
  return with_merchant_settlement(call, [](const MerchantSettlementView& view) {
    return [view](FrontContext, const PendingPtr& asker) {
      answer_with(*asker, 200, merchant_settlement_shape, view);
    };
  });
}

Task list_merchant_lines(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return with_merchant_settlement(call, [after = number_cursor_of(call, *query),
                                         limit = limit_of(call, *query)](const MerchantSettlementView& view) {
    const MerchantSettlement& one = view.settlement;
    return ask<MerchantLinePage>(
        &FrontActors::settler_reader,
        ReadSettlementLines{one.wallet, std::max(after, one.after_version), one.last_version, limit},
        [currency = one.amount.currency](PendingRequest& asker, const MerchantLinePage& page) {
          answer_page(asker, page.items, page.next, with(merchant_line_shape, currency));
        });
  });
}

Task write_merchant_statement(const MerchantSettlement& one, std::int64_t after, Lang lang) {
  return [=](FrontContext context, const PendingPtr& asker) {
    const auto write = [=](PendingRequest& reader, const MerchantLinePage& page) {
      auto response =
          csv_response("settlement-" + std::to_string(one.number) + '-' + rfc3339(one.at).substr(0, 10),
                       merchant_statement_rows(one, page, after == one.after_version, lang), lang,
                       after == one.after_version);
      if (page.next != 0)
        response.rest = reader.continued(context, write_merchant_statement(one, page.next, lang));
      reader.answer(std::move(response));
    };
    context.ask<MerchantLinePage>(&FrontActors::settler_reader,
                                  ReadSettlementLines{one.wallet, after, one.last_version, 1'000}, asker,
                                  write);
  };
}

Task export_merchant_statement(Call& call) {
  const auto query = query_of(call, {"lang"});
  if (!query) return {};
  return with_merchant_settlement(call, [lang = lang_of(call, *query)](const MerchantSettlementView& view) {
    return write_merchant_statement(view.settlement, view.settlement.after_version, lang);
  });
}

Route merchant_question(std::string_view pattern, std::string_view summary, std::string_view answer,
                        Task (*read)(Call&), std::vector<std::string_view> parameters = {}) {
  return {.method = "GET",
          .pattern = pattern,
          .summary = summary,
          .needs = Scope::accounts_read,
          .answer = answer,
          .parameters = std::move(parameters),
          .refusals = {Errc::not_found},
          .read = read};
}
}  // namespace

Resource merchant_resource() {
  return {
      .shapes = {described<merchant_shape>, described<listed_merchant_shape>,
                 described<merchant_settlement_shape>, described<merchant_line_shape>,
                 described<merchant_fees_shape>, described<merchants_settled_shape>},
      .routes = {
          merchant_question("/api/v1/merchants", "The merchants, in the order of their ids",
                            "[ListedMerchant]", list_merchants),
          merchant_question("/api/v1/merchants/{name}", "A merchant's wallets, people, prices and volume",
                            "Merchant", show_merchant),
          merchant_question("/api/v1/merchants/{name}/settlements", "Its settlements, newest first",
                            "[MerchantSettlement]", list_settlements_of_merchant,
                            {"created_from", "created_to"}),
          merchant_question(
              "/api/v1/merchants/{name}/fees", "Its fees and their tax in a month, also as a page to print",
              "MerchantFees|text/csv|text/html", show_merchant_fees, {"fee_month", "report_format", "lang"}),
          merchant_question("/api/v1/merchant-settlements", "The settlements of all merchants, newest first",
                            "[MerchantSettlement]", list_merchant_settlements,
                            {"created_from", "created_to"}),
          merchant_question("/api/v1/merchant-settlements/{id}", "One settlement of a merchant",
                            "MerchantSettlement", show_merchant_settlement),
          merchant_question("/api/v1/merchant-settlements/{id}/lines", "The entries that it covers",
                            "[MerchantLine]", list_merchant_lines),
          merchant_question("/api/v1/merchant-settlements/{id}/statement", "The same as CSV", "text/csv",
                            export_merchant_statement, {"lang"}),
          {.method = "POST",
           .pattern = "/api/v1/merchants/{name}/settle",
           .summary = "Settle a merchant now, by its approved plans",
           .needs = Scope::operations_write,
           .control = Control::two_people,
           .body = Route::no_body,
           .answer = "MerchantSettled",
           .refusals = {Errc::not_found},
           .read = settle_merchant_now},
      }};
}

}  // namespace settled
