// Figures in the course of time: those of a day, and the balance of an account.
#include "api/accounts.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/office.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
JsonObject json_of_sums(const Overview::Sums& sums, Currency currency) {
  const auto or_zero = [&](const std::string& amount) {
    return amount.empty() ? format_amount(0, currency) : amount;
  };
  return JsonObject()
      .number("succeeded", sums.succeeded)
      .number("failed", sums.failed)
      .number("open", sums.open)
      .text("amount", or_zero(sums.amount))
      .text("fees", or_zero(sums.fees));
}

std::string json_of_balance(const std::pair<const Micros, std::string>& point) {
  return JsonObject().text("at", rfc3339(point.first)).text("balance", point.second).done();
}

void append_day(std::string& out, const std::pair<const Currency, Overview::OfCurrency>& one) {
  const auto hour = [&](const auto& sums) {
    return json_of_sums(sums.second, one.first).text("at", rfc3339(sums.first)).done();
  };
  out += json_of_sums(one.second.day, one.first)
             .text("currency", one.first.code())
             .raw("hours", json_array(one.second.hours, hour))
             .raw("balances", json_array(one.second.balances, json_of_balance))
             .done();
}

Task show_overview(Call& call) {
  const auto query = query_of(call, {"date"});
  if (!query) return {};
  const Micros date = time_filter(call, *query, "date");
  ReadOverview question{.day = (date != 0 ? date : call.now) / one_day * one_day,
                        .visible = {},
                        .with_balances = call.client().scopes.has(Scope::accounts_read)};
  only_activity_of(call.viewer(), question.visible);
  return search<Overview>(
      std::move(question),
      [](PendingRequest& asker, const Overview& found) {
        answer_list(asker, "data", found.currencies, append_day);
      },
      Text());
}

Task show_balances(Call& call) {
  const auto query = query_of(call, {"days"});
  const auto id = id_in_path<AccountId>(call);
  if (!query || !id) return {};
  const auto& text = (*query)["days"];
  const int days = text.empty() ? 30 : whole_number_in<int>(text).value_or(0);
  if (days < 1 || days > 366) {
    call.errors.push_back(not_allowed("days", text, verbatim("1 … 366")));
    return {};
  }
  const Task read = search<BalanceCourse>(
      ReadBalances{*id, {call.now - days * one_day, call.now}},
      [](PendingRequest& asker, const BalanceCourse& found) {
        answer_list(asker, "data", found.balances,
                    [](std::string& out, const auto& point) { out += json_of_balance(point); });
      },
      say_office("fewer_days"));
  return [read, id = *id](FrontContext context, const PendingPtr& asker) {
    find_account(context, asker, id, [=](const Account&) { read(context, asker); });
  };
}
}  // namespace

Resource overview_resource() {
  return {.schemas = R"json({
"BalanceAt": {"type": "object", "required": ["at", "balance"], "properties": {"at": {"type": "string", "format": "date-time"}, "balance": {"$ref": "#/components/schemas/AmountText"}}},
"Balances": {"type": "object", "required": ["data"], "properties": {"data": {"type": "array", "items": {"$ref": "#/components/schemas/BalanceAt"}}}},
"OverviewHour": {"type": "object", "required": ["at", "succeeded", "failed", "open", "amount", "fees"], "properties": {"at": {"type": "string", "format": "date-time"},
  "succeeded": {"type": "integer"}, "failed": {"type": "integer"}, "open": {"type": "integer"}, "amount": {"$ref": "#/components/schemas/AmountText"}, "fees": {"$ref": "#/components/schemas/AmountText"}}},
"OverviewDay": {"type": "object", "required": ["currency", "succeeded", "failed", "open", "amount", "fees", "hours", "balances"], "properties": {"currency": {"$ref": "#/components/schemas/Currency"},
  "succeeded": {"type": "integer"}, "failed": {"type": "integer", "description": "Each try that was refused or has expired."}, "open": {"type": "integer"},
  "amount": {"$ref": "#/components/schemas/AmountText", "description": "Of those that succeeded, before refunds."}, "fees": {"$ref": "#/components/schemas/AmountText"},
  "hours": {"type": "array", "items": {"$ref": "#/components/schemas/OverviewHour"}},
  "balances": {"type": "array", "items": {"$ref": "#/components/schemas/BalanceAt"},
    "description": "The house's money at banks and operators, or a participant's own, at each hour. Above 100 accounts only at both ends of the day; above 1,250 none."}}},
"Overview": {"type": "object", "required": ["data"], "properties": {"data": {"type": "array", "items": {"$ref": "#/components/schemas/OverviewDay"}}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/overview",
               .summary = "Volume, successes, fees and balances of a day, by currency and hour",
               .needs = Scope::transfers_read,
               .answer = "Overview",
               .parameters = {"day"},
               .refusals = {Errc::search_too_long, Errc::archived},
               .read = show_overview,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/accounts/{id}/balances",
               .summary = "The balance of an account over the last days",
               .needs = Scope::accounts_read,
               .answer = "Balances",
               .parameters = {"days"},
               .refusals = {Errc::not_found, Errc::search_too_long, Errc::archived},
               .read = show_balances,
               .answered_by = AnsweredBy::any_node},
          }};
}
}  // namespace settled
