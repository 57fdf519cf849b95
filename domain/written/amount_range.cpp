#include "domain/written/amount_range.hpp"

#include <algorithm>

namespace settled {
namespace {
struct Scaled {
  std::int64_t minor = 0;  // rounded down
  bool exact = true;
};

/// REQUIRES: only digits in both.
Scaled scaled(std::string_view whole, std::string_view fraction, std::size_t decimals) {
  Scaled value;
  const auto push = [&](char digit) {
    if (__builtin_mul_overflow(value.minor, 10, &value.minor) ||
        __builtin_add_overflow(value.minor, digit - '0', &value.minor))
      value = {std::numeric_limits<std::int64_t>::max() - 1, false};
  };
  for (const char c : whole) push(c);
  for (std::size_t i = 0; i < decimals; ++i) push(i < fraction.size() ? fraction[i] : '0');
  const auto rest = fraction.substr(std::min(decimals, fraction.size()));
  value.exact = value.exact && rest.find_first_not_of('0') == rest.npos;
  return value;
}
}  // namespace

bool AmountRange::narrow(std::string_view text, Bound bound) {
  constexpr std::size_t longest = 30;
  const auto point = text.find('.');
  const auto whole = text.substr(0, point);
  const auto fraction = point == text.npos ? std::string_view() : text.substr(point + 1);
  const auto digits = [](std::string_view part) {
    return !part.empty() && part.find_first_not_of("0123456789") == part.npos;
  };
  if (text.size() > longest || !digits(whole) || (point != text.npos && !digits(fraction))) return false;
  narrowed_ = true;
  for (std::size_t exponent = 0; exponent < by_exponent_.size(); ++exponent) {
    MinorRange& limits = by_exponent_[exponent];
    const Scaled value = scaled(whole, fraction, exponent);
    if (bound != Bound::at_most) limits.least = std::max(limits.least, value.minor + (value.exact ? 0 : 1));
    if (bound != Bound::at_least) limits.most = std::min(limits.most, value.minor);
  }
  return true;
}
}  // namespace settled
