// The flags that say how a statement's sheet is read, and the account of how it was read.
#pragma once
#include "apps/settlectl/input_file.hpp"
#include "domain/statements/sheet_reading.hpp"

namespace settled::ctl {

struct SheetFlags {
  ReadingFlags table;
  std::map<std::string, std::vector<std::string>> choices;  // by name; each flag may be given several times
};
void add_sheet_flags(CLI::App& command, SheetFlags& flags);
/// Throws Stop for a value that is not allowed.
SheetMapping mapping_of(const SheetFlags& flags);

/// Nothing for a file that is no sheet.
void print_reading(const SheetReading& reading);

}  // namespace settled::ctl
