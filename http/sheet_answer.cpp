#include "http/sheet_answer.hpp"

#include "formats/sheets/csv.hpp"
#include "formats/sheets/workbook.hpp"
#include "text/catalogue/office.hpp"

#include <sstream>

namespace settled {

Refusal workbook_too_long() {
  return {Errc::invalid_value, "?format", say_office("workbook_too_long", workbook_rows_max),
          say_office("csv_or_fewer")};
}

Response file_response(const std::string& name, const char* type, std::string bytes) {
  Response response;
  response.content_type = type;
  response.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + name + '"');
  response.body = std::move(bytes);
  return response;
}

Response csv_response(const std::string& name, const CellRows& rows, Lang lang, bool first) {
  std::ostringstream text;
  if (first) text << "\xEF\xBB\xBF";
  CsvWriter csv(text, lang);
  for (const auto& row : rows) {
    for (const SheetCell& cell : row)
      cell.kind == SheetCell::Kind::number ? csv.number(cell.text) : csv.text(cell.text);
    csv.end_row();
  }
  return file_response(name + ".csv", "text/csv; charset=utf-8", std::move(text).str());
}

Response workbook_response(const std::string& name, const CellRows& rows) {
  return file_response(name + ".xlsx", workbook_type, write_workbook(name, rows));
}
std::vector<SheetCell> title_cells(const Text& titles, Lang lang) {
  std::vector<SheetCell> cells;
  std::istringstream all(titles.in(lang));
  for (std::string title; std::getline(all, title, ';');) cells.push_back({title});
  return cells;
}

SheetCell amount_cell(std::int64_t minor, Currency currency) {
  return {format_amount(minor, currency), SheetCell::Kind::number};
}

}  // namespace settled
