#include "http/report_page.hpp"

#include "formats/sheets/csv.hpp"
#include "text/encoding/markup.hpp"

#include <sstream>

namespace settled {
namespace {
void write_csv(CsvWriter& csv, const ReportTable& table, Lang lang) {
  for (const Text& title : table.titles) csv.text(title.in(lang));
  csv.end_row();
  for (const auto& row : table.rows) {
    for (std::size_t i = 0; i < row.size(); ++i) i < table.texts ? csv.text(row[i]) : csv.number(row[i]);
    csv.end_row();
  }
}

/// "1234567.50" is "1 234 567.50", with blanks at which no line ends.
std::string grouped(std::string number, Lang lang) {
  const std::size_t first = number.starts_with('-') ? 1 : 0;
  for (auto at = std::min(number.find('.'), number.size()); at > first + 3;) {
    at -= 3;
    number.insert(at, "\u202f");
  }
  if (lang == Lang::fr) std::ranges::replace(number, '.', ',');
  return number;
}

std::string html_of(const ReportTable& table, Lang lang) {
  std::string out = "<table><thead><tr>";
  const auto cell = [&](const char* name, std::size_t column, const std::string& words) {
    out.append("<").append(name).append(column < table.texts ? ">" : " class=\"n\">");
    out.append(markup_escaped(words)).append("</").append(name).append(">");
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

constexpr const char* page_style = R"(<style>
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

ReportForm::Format format_of(Call& call, const std::string& text) {
  using enum ReportForm::Format;
  if (text == "json") return json;
  if (text == "csv") return csv;
  if (text == "html") return html;
  if (!text.empty()) call.errors.push_back(not_allowed("format", text, verbatim("json, csv, html")));
  const auto* accept = call.request.header("accept");
  const auto wants = [&](const char* type) { return accept && accept->find(type) != std::string::npos; };
  return wants("text/csv") ? csv : wants("text/html") ? html : json;
}
}  // namespace

ReportForm report_form_of(Call& call, const Query& query) {
  return {format_of(call, query["format"]), lang_of(call, query)};
}

std::string report_csv(const std::vector<std::string>& heading, std::span<const ReportTable> tables,
                       Lang lang) {
  std::ostringstream text;
  text << "\xEF\xBB\xBF";  // so that spreadsheets read it as UTF-8
  CsvWriter csv(text, lang);
  for (const std::string& cell : heading) csv.text(cell);
  csv.end_row();
  for (const ReportTable& table : tables) write_csv(csv, table, lang);
  return std::move(text).str();
}

ReportPage::ReportPage(const Text& title, Lang lang) : lang_(lang) {
  const auto words = markup_escaped(title.in(lang));
  html_ = "<!doctype html>\n<html lang=\"" + std::string(to_string(lang)) +
          "\">\n<meta charset=\"utf-8\">\n"
          "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" +
          words + "</title>\n" + page_style + "<h1>" + words + "</h1>\n";
}

void ReportPage::heading(const Text& text) { html_ += "<h2>" + markup_escaped(text.in(lang_)) + "</h2>\n"; }
void ReportPage::paragraph(const Text& text) { html_ += "<p>" + markup_escaped(text.in(lang_)) + "</p>\n"; }
void ReportPage::table(const ReportTable& table) { html_ += html_of(table, lang_); }

void answer_report(PendingRequest& asker, const ReportForm& form, const std::string& file_name,
                   std::string body) {
  Response response;
  response.headers.emplace_back("Content-Language", to_string(form.lang));
  if (form.format == ReportForm::Format::csv) {
    response.content_type = "text/csv; charset=utf-8";
    response.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + file_name + ".csv\"");
  } else {
    response.content_type = "text/html; charset=utf-8";
    // The page has its own style, and nothing else.
    response.headers.emplace_back("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'");
  }
  response.body = std::move(body);
  asker.answer(std::move(response));
}

}  // namespace settled
