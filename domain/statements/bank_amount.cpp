#include "domain/statements/bank_amount.hpp"

#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr int kept_decimals = 5;
constexpr std::size_t whole_digits_max = 18;
}  // namespace

std::optional<BankAmount> BankAmount::from(std::string_view text) {
  const auto point = std::min(text.find('.'), text.size());
  auto whole = text.substr(0, point), fraction = text.substr(std::min(point + 1, text.size()));
  if ((whole.empty() && fraction.empty()) || (!whole.empty() && !all_digits(whole)) ||
      (!fraction.empty() && !all_digits(fraction)))
    return std::nullopt;
  while (whole.starts_with('0')) whole.remove_prefix(1);
  while (fraction.ends_with('0')) fraction.remove_suffix(1);
  if (whole.size() > whole_digits_max || fraction.size() > kept_decimals) return std::nullopt;
  Units units = 0;
  for (const char digit : whole) units = units * 10 + (digit - '0');
  for (std::size_t i = 0; i < kept_decimals; ++i)
    units = units * 10 + (i < fraction.size() ? fraction[i] - '0' : 0);
  return BankAmount(units);
}

std::string BankAmount::text(int decimals_min) const {
  std::string reversed;
  auto rest = magnitude().units_;
  for (int place = kept_decimals; place > 0; --place, rest /= 10)
    if (rest % 10 != 0 || !reversed.empty() || place <= decimals_min)
      reversed += static_cast<char>('0' + rest % 10);
  if (!reversed.empty()) reversed += '.';
  do reversed += static_cast<char>('0' + rest % 10);
  while ((rest /= 10) != 0);
  if (is_negative()) reversed += '-';
  return {reversed.rbegin(), reversed.rend()};
}

bool BankAmount::fits(int decimals) const { return rounded_down(decimals) == *this; }

BankAmount BankAmount::rounded_down(int decimals) const {
  int step = 1;
  for (int place = decimals; place < kept_decimals; ++place) step *= 10;
  const Units rest = units_ % step;
  return BankAmount(units_ - (rest < 0 ? rest + step : rest));
}

}  // namespace settled
