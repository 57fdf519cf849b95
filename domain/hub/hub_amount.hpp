// Amounts of a payment scheme's hub. It has four decimals in every currency, and its fees can leave a part of
// a minor unit, which no bank transfers.
#pragma once
#include "domain/money.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Exactly `money` + `rest`: 9500.25 XOF is {{9500, XOF}, 2500}, and 9500.75 XOF is {{9501, XOF}, -2500}.
struct HubAmount {
  Money money;            // the nearest amount that can be paid; a half is rounded away from zero
  std::int32_t rest = 0;  // in ten-thousandths of the currency's major unit
};

/// Reads "150000", "-12.5" and "150000.0000". Nothing: it is no such text, or it has more than four decimals.
std::optional<HubAmount> hub_amount_from(std::string_view text, Currency currency);
/// "-9500.5", without zeros after the decimals of the currency.
std::string format_exactly(const HubAmount& amount);
/// REQUIRES: both have the same currency, and their sum does not overflow.
HubAmount operator+(const HubAmount& a, const HubAmount& b);
/// In minor units: the amount that can be paid on the other side of the exact one. Without a rest, `money`.
std::int64_t other_rounding(const HubAmount& amount);

}  // namespace settled
