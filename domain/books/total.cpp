#include "domain/books/total.hpp"

#include "domain/account.hpp"

#include <algorithm>

namespace settled {

Total total_from(std::string_view digits) {
  const bool negative = digits.starts_with('-');
  Total total = 0;
  for (const char digit : digits.substr(negative ? 1 : 0)) total = 10 * total + (digit - '0');
  return negative ? -total : total;
}

std::string format_total(Total minor, Currency currency) {
  std::string text;
  Total rest = minor < 0 ? -minor : minor;
  for (int place = 0; rest != 0 || place <= currency.exponent(); ++place, rest /= 10) {
    if (place != 0 && place == currency.exponent()) text += '.';
    text += static_cast<char>('0' + rest % 10);
  }
  if (minor < 0) text += '-';
  return {text.rbegin(), text.rend()};
}

std::int64_t as_balance(Total minor) {
  return static_cast<std::int64_t>(std::clamp<Total>(minor, -largest_balance, largest_balance));
}
}  // namespace settled
