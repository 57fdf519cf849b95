#include "http/resources/operating/daily_page.hpp"

#include "http/report_page.hpp"
#include "text/catalogue/payments.hpp"
#include "text/payment_words.hpp"

#include <vector>

namespace settled {
namespace {
std::string place(const std::string& at, Lang lang) {
  return at.empty() ? say_payment("day_house").in(lang) : at;
}

ReportTable payments_of(const DayReport& report, Lang lang) {
  ReportTable table{
      .titles = {say_payment("head_operator"), say_payment("head_kind"), say_payment("head_state"),
                 say_payment("head_currency"), say_payment("head_count"), say_payment("head_amount"),
                 say_payment("head_fees")},
      .texts = 4,
      .rows = {}};
  for (const auto& one : report.payments)
    table.rows.push_back({place(one.at, lang), kind_in_words(one.kind).in(lang),
                          state_in_words(one.state).in(lang), std::string(one.currency.code()),
                          std::to_string(one.count), one.amount, one.fees});
  return table;
}

ReportTable accounts_of(const DayReport& report, Lang lang) {
  ReportTable table{
      .titles = {say_payment("head_operator"), say_payment("head_currency"), say_payment("head_agrees"),
                 say_payment("head_opening"), say_payment("head_came_in"), say_payment("head_went_out"),
                 say_payment("head_other"), say_payment("head_closing")},
      .texts = 3,
      .rows = {}};
  for (const auto& one : report.accounts)
    table.rows.push_back({one.at, std::string(one.currency.code()),
                          (one.agrees ? say_payment("day_agrees") : say_payment("day_differs")).in(lang),
                          one.opening, one.came_in, one.went_out, one.other, one.closing});
  return table;
}

}  // namespace

std::string daily_csv(const ReadDay& day, const DayReport& report, Lang lang) {
  return report_csv({say_payment("day_title", day.date).in(lang), day.zone},
                    std::array{payments_of(report, lang), accounts_of(report, lang)}, lang);
}

std::string daily_html(const ReadDay& day, const DayReport& report, Lang lang, Micros now) {
  ReportPage page(say_payment("day_title", day.date), lang);
  page.paragraph(say_payment("day_period", rfc3339(report.from), rfc3339(report.to), day.zone));
  page.paragraph(report.kept_at != 0 ? say_payment("day_kept", rfc3339(report.kept_at))
                                     : say_payment("day_now", rfc3339(now)));
  page.heading(say_payment("day_payments"));
  if (report.payments.empty())
    page.paragraph(say_payment("day_empty"));
  else
    page.table(payments_of(report, lang));
  if (!report.accounts.empty()) {
    page.heading(say_payment("day_accounts"));
    page.table(accounts_of(report, lang));
  }
  return page.done();
}

}  // namespace settled
