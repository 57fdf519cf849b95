// The report of a day: payments by operator, state and currency, and what the ledger has booked there. As
// JSON, as a file for spreadsheets, or as a page to print.
#include "http/call.hpp"
#include "http/report_page.hpp"
#include "http/resources/operating/daily_page.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/windows.hpp"

namespace settled {
namespace {
struct Asked {
  ReadDay day;
  ReportForm form = {};
  Micros now = 0;
};

void daily_report_shape(Shape out, const ReadDay& day, const DayReport& report) {
  out.named("DailyReport");
  out.text("date", day.date, {.format = "date"});
  out.text("zone", day.zone);
  out.time("from", report.from);
  out.time("to", report.to);
  out.time("kept_at", report.kept_at, {"When the report was kept; null: it was made for this answer."});
  out.list("payments", report.payments, [&](const auto& one) {
    out.text_or_null("operator", one.at,
                     {"The operator or bank that has our money; null: the money stayed in our ledger."});
    out.text("kind", one.kind,
             {.one_of = "settlement|transfer|refund|collection|payout|reversal|repayment|own_transfer"});
    out.text(
        "state", one.state,
        {.says = "RETURNED and COMPENSATED: what payers got back on this day; a compensation has negative "
                 "fees. The last three were open when the report was made.",
         .one_of = "CONFIRMED|FAILED|EXPIRED|CANCELLED|RETURNED|COMPENSATED|IN_DOUBT|PROCESSING|PENDING"});
    out.currency(one.currency);
    out.number("count", one.count);
    out.text("amount", one.amount, {.as = "AmountText"});
    out.text("fees", one.fees, {.as = "AmountText"});
  });
  out.list("accounts", report.accounts, [&](const auto& one) {
    out.text("operator", one.at);
    out.currency(one.currency);
    out.text("opening_balance", one.opening, {.as = "AmountText"});
    out.text("came_in", one.came_in, {.as = "AmountText"});
    out.text("went_out", one.went_out, {.as = "AmountText"});
    out.text("other", one.other, {.as = "AmountText"});
    out.text("closing_balance", one.closing, {.as = "AmountText"});
    out.flag("agrees", one.agrees, {"The confirmed payments add up to what the ledger has booked."});
  });
}

void answer(PendingRequest& asker, const Asked& asked, const DayReport& report) {
  if (!report.known_zone) {
    refused(asker, {Errc::invalid_value, "?zone", say_window("unknown_zone", asked.day.zone),
                    say_window("zone_form")});
    return;
  }
  if (report.from > asked.now) {
    refused(asker,
            {Errc::invalid_value, "path:date", say_payment("day_to_come", asked.day.date, asked.day.zone),
             say_payment("a_day_until_today")});
    return;
  }
  const auto [format, lang] = asked.form;
  if (format == ReportForm::Format::json)
    return answer_with(asker, 200, daily_report_shape, asked.day, report);
  answer_report(asker, asked.form, "payments-" + asked.day.date,
                format == ReportForm::Format::csv ? daily_csv(asked.day, report, lang)
                                                  : daily_html(asked.day, report, lang, asked.now));
}

Task report(Call& call) {
  const auto query = query_of(call, {"zone", "format", "lang"});
  if (!query) return {};
  Asked asked{.day = {std::string(call.slot()), (*query)["zone"]}, .now = call.now};
  if (!date_from(asked.day.date))
    call.errors.push_back({Errc::invalid_value, "path:date", say_order("not_a_day", excerpt(asked.day.date)),
                           say_order("day_form")});
  if (asked.day.zone.empty()) asked.day.zone = "UTC";
  asked.form = report_form_of(call, *query);
  return search<DayReport>(
      asked.day, [asked](PendingRequest& asker, const DayReport& found) { answer(asker, asked, found); },
      say_payment("a_kept_day"));
}
}  // namespace

Resource daily_report_resource() {
  return {.shapes = {described<daily_report_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/reports/daily/{date}",
               .summary = "The payments of a day by operator, state and currency, compared with the ledger",
               .needs = Scope::operations_read,
               .answer = "DailyReport|text/csv|text/html",
               .parameters = {"zone", "report_format", "lang"},
               .refusals = {Errc::search_too_long},
               .read = report,
               .answered_by = AnsweredBy::any_node}}};
}
}  // namespace settled
