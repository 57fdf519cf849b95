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

void append_report(std::string& out, const ReadDay& day, const DayReport& report) {
  out += '{';
  append_json_member(out, "date", day.date);
  append_json_member(out, "zone", day.zone);
  append_json_time(out, "from", report.from);
  append_json_time(out, "to", report.to);
  append_json_time(out, "kept_at", report.kept_at);
  append_json_name(out, "payments");
  out += '[';
  for (const auto& one : report.payments) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_nullable(out, "operator", one.at);
    append_json_member(out, "kind", one.kind);
    append_json_member(out, "state", one.state);
    append_json_member(out, "currency", one.currency.code());
    append_json_number(out, "count", one.count);
    append_json_member(out, "amount", one.amount);
    append_json_member(out, "fees", one.fees);
    out += '}';
  }
  out += ']';
  append_json_name(out, "accounts");
  out += '[';
  for (const auto& one : report.accounts) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "operator", one.at);
    append_json_member(out, "currency", one.currency.code());
    append_json_member(out, "opening_balance", one.opening);
    append_json_member(out, "came_in", one.came_in);
    append_json_member(out, "went_out", one.went_out);
    append_json_member(out, "other", one.other);
    append_json_member(out, "closing_balance", one.closing);
    append_json_bool(out, "agrees", one.agrees);
    out += '}';
  }
  out += "]}";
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
    return answer_json(asker, 200, [&](std::string& out) { append_report(out, asked.day, report); });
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
  return {.schemas = R"json({
"DailyReport": {"type": "object", "required": ["date", "zone", "from", "to", "kept_at", "payments", "accounts"], "properties": {
  "date": {"type": "string", "format": "date"}, "zone": {"type": "string"},
  "from": {"$ref": "#/components/schemas/Time"}, "to": {"$ref": "#/components/schemas/Time"},
  "kept_at": {"$ref": "#/components/schemas/Time", "description": "When the report was kept; null: it was made for this answer."},
  "payments": {"type": "array", "items": {"type": "object", "required": ["operator", "kind", "state", "currency", "count", "amount", "fees"], "properties": {
    "operator": {"type": ["string", "null"], "description": "The operator or bank that has our money; null: the money stayed in our ledger."},
    "kind": {"enum": ["settlement", "transfer", "refund", "collection", "payout", "reversal", "repayment"]},
    "state": {"enum": ["CONFIRMED", "FAILED", "EXPIRED", "CANCELLED", "RETURNED", "COMPENSATED", "IN_DOUBT", "PROCESSING", "PENDING"], "description": "RETURNED and COMPENSATED: what payers got back on this day; a compensation has negative fees. The last three were open when the report was made."},
    "currency": {"$ref": "#/components/schemas/Currency"}, "count": {"type": "integer"},
    "amount": {"$ref": "#/components/schemas/AmountText"}, "fees": {"$ref": "#/components/schemas/AmountText"}}}},
  "accounts": {"type": "array", "items": {"type": "object", "required": ["operator", "currency", "opening_balance", "came_in", "went_out", "other", "closing_balance", "agrees"], "properties": {
    "operator": {"type": "string"}, "currency": {"$ref": "#/components/schemas/Currency"},
    "opening_balance": {"$ref": "#/components/schemas/AmountText"}, "came_in": {"$ref": "#/components/schemas/AmountText"}, "went_out": {"$ref": "#/components/schemas/AmountText"},
    "other": {"$ref": "#/components/schemas/AmountText"}, "closing_balance": {"$ref": "#/components/schemas/AmountText"},
    "agrees": {"type": "boolean", "description": "The confirmed payments add up to what the ledger has booked."}}}}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/reports/daily/{date}",
               .summary = "The payments of a day by operator, state and currency, compared with the ledger",
               .needs = Scope::operations_read,
               .answer = "DailyReport",
               .parameters = {"zone", "report_format", "lang"},
               .refusals = {Errc::search_too_long},
               .read = report,
               .answered_by = AnsweredBy::any_node}}};
}
}  // namespace settled
