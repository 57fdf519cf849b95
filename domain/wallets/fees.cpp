#include "domain/wallets/fees.hpp"

#include <algorithm>

namespace settled {
namespace {
/// amount × numerator / denominator, rounded to the nearest, a half up, or else up. No intermediate value
/// overflows.
/// REQUIRES: all are at least 0, and the result fits.
std::int64_t share(std::int64_t amount, std::int64_t numerator, std::int64_t denominator,
                   bool rounds_up = false) {
  __extension__ using Wide = __int128;
  const Wide exact = Wide{amount} * numerator;
  return static_cast<std::int64_t>((exact + (rounds_up ? denominator - 1 : denominator / 2)) / denominator);
}
}  // namespace

Fee fee_and_tax_of(const FeeSchedule& schedule, std::int64_t amount) {
  const auto band = std::find_if(schedule.bands.begin(), schedule.bands.end(),
                                 [&](const FeeBand& b) { return !b.up_to || amount <= *b.up_to; });
  if (band == schedule.bands.end()) return {.payee_pays = schedule.payee_pays};
  auto fee = must_add(band->flat, share(amount, band->per_million, 1'000'000, schedule.rounds_up));
  fee = std::max(fee, band->min);
  if (band->max) fee = std::min(fee, *band->max);
  const auto rate = schedule.tax_per_million;
  const auto tax = share(fee, rate, 1'000'000 + (schedule.tax_included ? rate : 0));
  return {schedule.tax_included ? fee : must_add(fee, tax), schedule.payee_pays, tax};
}

std::int64_t refunded_fee(std::int64_t fee, std::int64_t amount, std::int64_t before, std::int64_t now) {
  return share(fee, now, amount) - share(fee, before, amount);
}
}  // namespace settled
