#include "http/resources/operating/daily_page.hpp"

#include "formats/csv.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/payment_words.hpp"

#include <algorithm>
#include <sstream>
#include <vector>

namespace settled {
namespace {
/// A table of the report: the titles, and how many columns at the begin are text. The others are numbers.
struct Table {
  std::vector<Text> titles;
  std::size_t texts = 0;
  std::vector<std::vector<std::string>> rows;
};

std::string place(const std::string& at, Lang lang) {
  return at.empty() ? say_payment("day_house").in(lang) : at;
}

Table payments_of(const DayReport& report, Lang lang) {
  Table table{.titles = {say_payment("head_operator"), say_payment("head_kind"), say_payment("head_state"),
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

Table accounts_of(const DayReport& report, Lang lang) {
  Table table{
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

std::string in_own_decimals(std::string number, Lang lang) {
  if (lang == Lang::fr) std::replace(number.begin(), number.end(), '.', ',');
  return number;
}

void write_csv(CsvWriter& csv, const Table& table, Lang lang) {
  for (const Text& title : table.titles) csv.text(title.in(lang));
  csv.end_row();
  for (const auto& row : table.rows) {
    for (std::size_t i = 0; i < row.size(); ++i)
      i < table.texts ? csv.text(row[i]) : csv.number(in_own_decimals(row[i], lang));
    csv.end_row();
  }
}

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text) switch (c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      default:
        out += c;
    }
  return out;
}

/// "1234567.50" is "1 234 567.50", with blanks at which no line ends.
std::string grouped(std::string number, Lang lang) {
  const std::size_t first = number.starts_with('-') ? 1 : 0;
  for (auto at = std::min(number.find('.'), number.size()); at > first + 3;) {
    at -= 3;
    number.insert(at, "\u202f");
  }
  return in_own_decimals(std::move(number), lang);
}

std::string html_of(const Table& table, Lang lang) {
  std::string out = "<table><thead><tr>";
  const auto cell = [&](const char* name, std::size_t column, const std::string& words) {
    out.append("<").append(name).append(column < table.texts ? ">" : " class=\"n\">");
    out.append(escaped(words)).append("</").append(name).append(">");
  };
  for (std::size_t i = 0; i < table.titles.size(); ++i) cell("th", i, table.titles[i].in(lang));
  out += "</tr></thead><tbody>";
  for (const auto& row : table.rows) {
    out += "<tr>";
    for (std::size_t i = 0; i < row.size(); ++i)
      cell("td", i, i < table.texts ? row[i] : grouped(row[i], lang));
    out += "</tr>\n";
  }
  return out + "</tbody></table>\n";
}

constexpr const char* style = R"(<style>
body { font: 15px/1.45 system-ui, sans-serif; color: #191d1b; margin: 2rem auto; max-width: 70rem; padding: 0 1rem; }
h1 { font-size: 1.6rem; font-weight: 600; margin: 0; }
h2 { font-size: 1rem; margin: 2rem 0 .5rem; }
p { margin: .3rem 0; color: #4d5551; }
table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
th { font-weight: 400; font-size: .86rem; color: #4d5551; }
th, td { text-align: left; padding: .35rem 1rem .35rem 0; border-bottom: 1px solid #dcdfda; vertical-align: baseline; }
.n { text-align: right; white-space: nowrap; }
tr { break-inside: avoid; }
@media print { body { margin: 0; max-width: none; font-size: 11px; } }
</style>
)";
}  // namespace

std::string daily_csv(const ReadDay& day, const DayReport& report, Lang lang) {
  std::ostringstream text;
  text << "\xEF\xBB\xBF";  // so that spreadsheets read it as UTF-8
  CsvWriter csv(text, lang == Lang::fr ? ';' : ',');
  csv.text(say_payment("day_title", day.date).in(lang)).text(day.zone);
  csv.end_row();
  write_csv(csv, payments_of(report, lang), lang);
  write_csv(csv, accounts_of(report, lang), lang);
  return std::move(text).str();
}

std::string daily_html(const ReadDay& day, const DayReport& report, Lang lang, Micros now) {
  const auto heading = escaped(say_payment("day_title", day.date).in(lang));
  const auto said = [&](const Text& text) { return "<p>" + escaped(text.in(lang)) + "</p>\n"; };
  std::string page = "<!doctype html>\n<html lang=\"" + std::string(to_string(lang)) +
                     "\">\n<meta charset=\"utf-8\">\n"
                     "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" +
                     heading + "</title>\n" + style + "<h1>" + heading + "</h1>\n";
  page += said(say_payment("day_period", rfc3339(report.from), rfc3339(report.to), day.zone));
  page += said(report.kept_at != 0 ? say_payment("day_kept", rfc3339(report.kept_at))
                                   : say_payment("day_now", rfc3339(now)));
  page += "<h2>" + escaped(say_payment("day_payments").in(lang)) + "</h2>\n";
  page += report.payments.empty() ? said(say_payment("day_empty")) : html_of(payments_of(report, lang), lang);
  if (!report.accounts.empty())
    page += "<h2>" + escaped(say_payment("day_accounts").in(lang)) + "</h2>\n" +
            html_of(accounts_of(report, lang), lang);
  return page + "</html>\n";
}
}  // namespace settled
