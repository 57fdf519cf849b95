// How a workbook keeps numbers, dates and texts, and what they are as text.
#pragma once
#include "formats/sheets/sheet.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// What a number format changes about a number. Signs for thousands change nothing.
struct NumberFormat {
  bool date = false;
  std::uint8_t digits = 0;  // "0000000000" shows zeros in front, up to so many digits
  bool time = false;        // of a date: it shows the hour
  std::string unit = {};    // a currency, as it is shown
};
NumberFormat built_in_format(int id);
NumberFormat format_with_code(std::string_view code);

/// A number is a binary fraction. It gets the 15 digits that a spreadsheet has, so 0.30000000000000004 is
/// "0.3". One that would need more comes as "1.2e+17", which no reader takes. A date comes as YYYY-MM-DD.
SheetCell number_cell(std::string_view value, const NumberFormat& format, bool dates_from_1904);

/// A text has "_x000D_" for a character that XML cannot have.
std::string unescaped_cell_text(std::string text);

}  // namespace settled
