// A sum of many amounts, in minor units. The turnover of a year may be larger than an int64.
#pragma once
#include "domain/money.hpp"

#include <string>
#include <string_view>

namespace settled {

__extension__ using Total = __int128;

/// REQUIRES: `digits` is a whole number as the database writes it, or empty.
Total total_from(std::string_view digits);
/// As format_amount.
std::string format_total(Total minor, Currency currency);
/// The nearest amount that an account can have.
std::int64_t as_balance(Total minor);

}  // namespace settled
