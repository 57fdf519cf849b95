// Dates as spreadsheets write them. Whether "1/5/2027" is in May or in January is decided for its whole
// column.
#pragma once
#include "domain/written/notation.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Each reading is YYYY-MM-DD, or empty if the text is no calendar day in that order. Both are the same if
/// the order does not matter: "2027-01-05", "5 janvier 2027", "5/5/2027".
struct WrittenDate {
  std::string day_first, month_first;

  /// The order that this date proves.
  DateOrder proves() const;
  bool has_two_meanings() const {
    return !day_first.empty() && !month_first.empty() && day_first != month_first;
  }
};
/// A time after the date is left out. A year of two digits is one from 2000 on.
WrittenDate written_date(std::string_view text);

/// "21:05" for a text with "9:05:11 PM". Empty: it has no time of day.
std::string written_time(std::string_view text);

/// 1 for "january", "janv" and "jan". REQUIRES: the word has small letters and no accents.
std::optional<int> month_named(std::string_view word);

}  // namespace settled
