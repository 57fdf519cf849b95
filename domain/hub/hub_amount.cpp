#include "domain/hub/hub_amount.hpp"

#include <algorithm>
#include <cstdlib>
#include <limits>

namespace settled {
namespace {
constexpr std::size_t hub_decimals = 4;

/// How many decimals the hub has beyond those of the currency.
std::size_t decimals_beyond(Currency currency) {
  return hub_decimals - static_cast<std::size_t>(currency.exponent());
}

/// One minor unit, in ten-thousandths.
std::int32_t minor_unit_of(Currency currency) {
  std::int32_t unit = 1;
  for (auto n = decimals_beyond(currency); n > 0; --n) unit *= 10;
  return unit;
}

/// The same amount, with a rest that has the sign of the whole and is less than a minor unit.
HubAmount toward_zero(HubAmount amount) {
  const auto unit = minor_unit_of(amount.money.currency);
  auto& minor = amount.money.minor;
  minor = must_add(minor, amount.rest / unit);
  amount.rest %= unit;
  const int step = minor > 0 && amount.rest < 0 ? -1 : minor < 0 && amount.rest > 0 ? 1 : 0;
  return {{minor + step, amount.money.currency}, amount.rest - step * unit};
}

HubAmount to_nearest(const HubAmount& any) {
  const auto [money, rest] = toward_zero(any);
  const auto unit = minor_unit_of(money.currency);
  const int step = 2 * std::abs(rest) < unit ? 0 : rest > 0 ? 1 : -1;
  return {{must_add(money.minor, step), money.currency}, rest - step * unit};
}
}  // namespace

std::optional<HubAmount> hub_amount_from(std::string_view text, Currency currency) {
  const int sign = text.starts_with('-') ? -1 : 1;
  if (sign < 0) text.remove_prefix(1);
  const auto point = std::min(text.find('.'), text.size());
  std::string decimals(text.substr(std::min(point + 1, text.size())));
  decimals.erase(decimals.find_last_not_of('0') + 1);
  if (decimals.size() > hub_decimals || decimals.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  decimals.resize(hub_decimals, '0');
  const auto own = hub_decimals - decimals_beyond(currency);
  std::string payable(text.substr(0, point));
  if (own > 0) payable.append(1, '.').append(decimals, 0, own);
  const auto minor = parse_amount(payable, currency);
  // The largest amount could not be rounded up.
  if (point == 0 || !minor || *minor == std::numeric_limits<std::int64_t>::max()) return std::nullopt;
  return to_nearest({{sign * *minor, currency}, sign * std::stoi('0' + decimals.substr(own))});
}

std::string format_exactly(const HubAmount& amount) {
  const auto [money, rest] = toward_zero(amount);
  auto text = format_amount(money.minor, money.currency);
  if (rest == 0) return text;
  if (rest < 0 && money.minor == 0) text.insert(0, 1, '-');
  if (money.currency.exponent() == 0) text += '.';
  const auto digits = std::to_string(std::abs(rest));
  text.append(decimals_beyond(money.currency) - digits.size(), '0').append(digits);
  return text.erase(text.find_last_not_of('0') + 1);
}

HubAmount operator+(const HubAmount& a, const HubAmount& b) {
  return to_nearest({{must_add(a.money.minor, b.money.minor), a.money.currency}, a.rest + b.rest});
}

std::int64_t other_rounding(const HubAmount& amount) {
  return amount.money.minor + (amount.rest > 0 ? 1 : amount.rest < 0 ? -1 : 0);
}
}  // namespace settled
