// Reads a row as the titles of a table, and finds the column of each field.
#pragma once
#include "domain/bulk/file_choices.hpp"
#include "formats/sheets/sheet.hpp"
#include "formats/sheets/titles.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace settled {

struct Heading {
  std::size_t last_row = 0;              // the payments follow it
  std::vector<std::string> titles = {};  // of all columns, trimmed
  /// For each column of the form: the columns of the sheet that have it.
  std::vector<std::vector<std::size_t>> places = {};
  std::string unit = {};                           // the currency in the title of the amount
  std::map<std::string, std::string> chosen = {};  // by a person, or by a known layout

  std::size_t fields_found() const;
  bool is_read(std::size_t column_of_sheet) const;
};
std::vector<std::string> titles_in(const SheetRow& row);
/// Reads a row as titles. A field may get several columns, or none.
Heading heading_of(std::vector<std::string> titles, const TableForm& form, const FileChoices& choices);
/// True if each required field has a column.
bool is_complete(const Heading& heading, const TableForm& form);

/// Returns the sheet's column for this field, or for the first field that stands for it.
std::optional<std::size_t> place_of(const TableColumn& column, const Heading& heading, const TableForm& form);
/// Returns nothing also if the form has no such column.
std::optional<std::size_t> place_of(TableColumn::Holds holds, const Heading& heading, const TableForm& form);
/// Names a column in a message, by its title and its letter.
Text column_named(const Heading& heading, std::size_t place);
/// Returns what chooses this column in FileChoices: its title, or its letter if the title would not do.
std::string choice_for(std::size_t place, const Heading& heading);

/// A quote that was opened by mistake takes the next rows into its cell, with their delimiters.
std::optional<Refusal> hides_rows(const SheetRow& row, const Sheet& sheet, const Heading& heading);

}  // namespace settled
