// Answers that a browser saves as a file.
#pragma once
#include "formats/sheets/sheet.hpp"
#include "http/answers.hpp"

namespace settled {

/// A workbook is made in memory. CSV is streamed, and has no limit.
inline constexpr std::size_t workbook_rows_max = 50'000;
Refusal workbook_too_long();

/// REQUIRES: `name` has no text of a client.
Response file_response(const std::string& name, const char* type, std::string bytes);
/// `first`: it is the first piece of its file.
Response csv_response(const std::string& name, const CellRows& rows, Lang lang, bool first = true);
Response workbook_response(const std::string& name, const CellRows& rows);

/// Of a text with a semicolon between the titles.
std::vector<SheetCell> title_cells(const Text& titles, Lang lang);
SheetCell amount_cell(std::int64_t minor, Currency currency);

}  // namespace settled
