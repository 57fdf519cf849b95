// Figures in the course of time: those of a day, and the balance of an account.
#include "api/accounts.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/office.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
void overview_sums_rows(Shape out, const Overview::Sums& sums, Currency currency) {
  const auto or_zero = [&](const std::string& amount) {
    return amount.empty() ? format_amount(0, currency) : amount;
  };
  out.number("succeeded", sums.succeeded);
  out.number("failed", sums.failed, {"Each try that was refused or has expired."});
  out.number("open", sums.open);
  out.text("amount", or_zero(sums.amount),
           {.says = "Of those that succeeded, before refunds. Merchants' settlements are not counted.",
            .as = "AmountText"});
  out.text("fees", or_zero(sums.fees), {.as = "AmountText"});
}

void balance_shape(Shape out, const std::pair<const Micros, std::string>& point) {
  out.named("BalanceAt");
  out.text("at", rfc3339(point.first), {.format = "date-time"});
  out.text("balance", point.second, {.as = "AmountText"});
}

void day_shape(Shape out, const std::pair<const Currency, Overview::OfCurrency>& one) {
  out.named("OverviewDay");
  overview_sums_rows(out, one.second.day, one.first);
  out.currency(one.first);
  out.only_if(!one.second.money_in.empty())
      .text("money_in", one.second.money_in,
            {.says = "Only for a participant: what its wallets have received, before fees.",
             .as = "AmountText"});
  out.only_if(!one.second.money_out.empty())
      .text("money_out", one.second.money_out,
            {.says =
                 "Only for a participant: its payments, refunds and reversed sales, without its settlements.",
             .as = "AmountText"});
  out.list("hours", one.second.hours, [&](const auto& hour) {
    out.named("OverviewHour");
    overview_sums_rows(out, hour.second, one.first);
    out.text("at", rfc3339(hour.first), {.format = "date-time"});
  });
  out.list("balances", one.second.balances, balance_shape,
           {"The institution's money at banks and operators, or a participant's own, at each hour. Above 100 "
            "accounts only at both ends of the day; above 1,250 none."});
}

void volume_shape(Shape out, const Volumes::Row& row) {
  out.named("Volume");
  out.text("of", row.of,
           {"A day, a participant, or the bank of a nostro. Without a nostro: the connector, or nothing."});
  overview_sums_rows(out, row.sums, row.currency);
  out.currency(row.currency);
}

Micros midnight_of(Call& call, const Query& query) {
  const Micros date = time_filter(call, query, "date");
  if (date != 0 && !is_book_day(utc_day_of(date)))
    call.errors.push_back(not_allowed("date", query["date"], say_books("a_book_day")));
  return (date != 0 ? date : call.now) / one_day * one_day;
}

int days_of(Call& call, const Query& query) {
  const auto& text = query["days"];
  const int days = text.empty() ? 30 : whole_number_in<int>(text).value_or(0);
  if (days >= 1 && days <= 366) return days;
  call.errors.push_back(not_allowed("days", text, verbatim("1 … 366")));
  return 0;
}

Task show_volumes(Call& call) {
  const auto query = query_of(call, {"date", "days", "by"});
  if (!query) return {};
  const Micros end = midnight_of(call, *query) + one_day;
  ReadVolumes question{.days = {end - days_of(call, *query) * one_day, end}, .visible = {}};
  only_activity_of(call.viewer(), question.visible);
  const auto& by = (*query)["by"];
  const bool sees_all = call.viewer().of_the_house();
  if (sees_all && (by == "bank" || by == "participant"))
    question.by = by == "bank" ? ReadVolumes::By::bank : ReadVolumes::By::participant;
  else if (!by.empty() && by != "day")
    call.errors.push_back(not_allowed("by", by, verbatim(sees_all ? "day, bank, participant" : "day")));
  return search<Volumes>(
      std::move(question),
      [](PendingRequest& asker, const Volumes& found) { answer_list(asker, found.rows, volume_shape); },
      say_office("fewer_days"));
}

Task show_overview(Call& call) {
  const auto query = query_of(call, {"date"});
  if (!query) return {};
  ReadOverview question{.day = midnight_of(call, *query),
                        .visible = {},
                        .with_balances = call.client().scopes.has(Scope::accounts_read)};
  only_activity_of(call.viewer(), question.visible);
  return search<Overview>(
      std::move(question),
      [](PendingRequest& asker, const Overview& found) { answer_list(asker, found.currencies, day_shape); },
      Text());
}

Task show_balances(Call& call) {
  const auto query = query_of(call, {"days"});
  const auto id = id_in_path<AccountId>(call);
  if (!query || !id) return {};
  const int days = days_of(call, *query);
  const Task read = search<BalanceCourse>(
      ReadBalances{*id, {call.now - days * one_day, call.now}},
      [](PendingRequest& asker, const BalanceCourse& found) {
        answer_list(asker, found.balances, balance_shape);
      },
      say_office("fewer_days"));
  return [read, id = *id](FrontContext context, const PendingPtr& asker) {
    find_account(context, asker, id, [=](const Account&) { read(context, asker); });
  };
}
}  // namespace

Resource overview_resource() {
  return {.shapes = {described<balance_shape>, described<day_shape>, described<volume_shape>},
          .lists = {{"Balances", "BalanceAt"}, {"Overview", "OverviewDay"}, {"Volumes", "Volume"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/overview",
               .summary = "Volume, successes, fees and balances of a day, by currency and hour",
               .needs = Scope::transfers_read,
               .answer = "Overview",
               .parameters = {"day"},
               .refusals = {Errc::search_too_long, Errc::archived},
               .read = show_overview,
               .whole_list = true,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/volumes",
               .summary = "Volume, successes and fees of several days: by day, by bank or by participant",
               .needs = Scope::transfers_read,
               .answer = "Volumes",
               .parameters = {"day", "days", "volumes_by"},
               .refusals = {Errc::search_too_long, Errc::archived},
               .read = show_volumes,
               .whole_list = true,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/accounts/{id}/balances",
               .summary = "The balance of an account over the last days",
               .needs = Scope::accounts_read,
               .answer = "Balances",
               .parameters = {"days"},
               .refusals = {Errc::not_found, Errc::search_too_long, Errc::archived},
               .read = show_balances,
               .whole_list = true,
               .answered_by = AnsweredBy::any_node},
          }};
}
}  // namespace settled
