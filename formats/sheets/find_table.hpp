// Finds the table in a file: its sheet, its delimiter and the row with the titles. Each visible sheet is
// read, asked about, or named as left out.
#pragma once
#include "formats/sheets/heading.hpp"

namespace settled {

/// So many rows that are not empty may stand above the titles.
inline constexpr std::size_t rows_above_titles_max = 100;

struct FoundTable {
  Sheet sheet;
  Heading heading;
  std::vector<std::string> sheets_left_out = {};  // those of the workbook that have rows
};

/// Errors: file_refused. Its field is the choice that would help, such as "amount_column", or "file".
Result<FoundTable> find_table(const FileBytes& content, const TableForm& form, const FileChoices& choices);
/// Returns the table of each sheet that has rows; at least one. A choice of columns holds for the sheets that
/// have these columns. Errors: as above, also for a sheet without a table.
Result<std::vector<FoundTable>> find_tables(const FileBytes& content, const TableForm& form,
                                            const FileChoices& choices);

/// Asks which of two columns has the amounts, and says what each adds up to. `why` says why both can.
Refusal ask_for_amounts(const FoundTable& table, const TableForm& form, std::size_t one, std::size_t other,
                        Text why);

}  // namespace settled
