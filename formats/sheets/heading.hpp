// Finds the table in a file: its sheet, its delimiter, the row with the titles, and the column of each field.
#pragma once
#include "domain/bulk/file_choices.hpp"
#include "formats/sheets/sheet.hpp"
#include "formats/sheets/titles.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace settled {

/// So many rows that are not empty may stand above the titles.
inline constexpr std::size_t rows_above_titles_max = 100;

struct Heading {
  std::size_t last_row = 0;              // the payments follow it
  std::vector<std::string> titles = {};  // of all columns, trimmed
  /// For each column of the form: the columns of the sheet that have it.
  std::vector<std::vector<std::size_t>> places = {};
  std::string unit = {};                           // the currency in the title of the amount
  std::map<std::string, std::string> chosen = {};  // by a person, or by a known layout

  std::size_t fields_found() const;
};
std::vector<std::string> titles_in(const SheetRow& row);
/// Reads a row as titles. A field may get several columns, or none.
Heading heading_of(std::vector<std::string> titles, const TableForm& form, const FileChoices& choices);
/// True if each required field has a column.
bool is_complete(const Heading& heading, const TableForm& form);

/// A quote that was opened by mistake takes the next rows into its cell, with their delimiters.
std::optional<Refusal> hides_rows(const SheetRow& row, const Sheet& sheet, const Heading& heading);

struct FoundTable {
  Sheet sheet;
  Heading heading;  // only a name has several columns
};
/// Errors: file_refused. Its field is the choice that would help, such as "amount_column", or "file".
Result<FoundTable> find_table(const FileBytes& content, const TableForm& form, const FileChoices& choices);

}  // namespace settled
