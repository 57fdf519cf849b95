// Texts, amounts and dates as banks write them into the fields of a statement.
#pragma once
#include "domain/statements/bank_amount.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// UTF-8 on one line, with single blanks and no control characters. Other bytes are read as Windows-1252.
std::string tidy_text(std::string_view bytes);
/// The same, but empty for NONREF and the other words that say that there is no reference.
std::string tidy_reference(std::string_view bytes);
/// Puts a blank between the two, if neither is empty.
void append_words(std::string& text, std::string_view more);

/// An amount without a sign. `decimal` is the sign that the format prescribes. The other one, and groups of
/// thousands, are taken where they have one meaning.
std::optional<BankAmount> amount_in_field(std::string_view text, char decimal);

/// Of a date that begins with YYYY-MM-DD. Empty: there is no such day.
std::string iso_day(std::string_view text);
/// Of YYMMDD or YYYYMMDD. Two digits are a year from 1980 to 2079. Empty: there is no such day.
std::string compact_day(std::string_view digits);
/// Of MMDD, in the year that brings it nearest to that compact date. Empty: there is no such day.
std::string day_near(std::string_view month_and_day, std::string_view compact);

}  // namespace settled
