// The smallest and the largest amount of one order, per currency.
#pragma once
#include "domain/money.hpp"

#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// In minor units. `min` and `max` themselves are allowed.
struct AmountLimit {
  std::int64_t min = 1;
  std::int64_t max = std::numeric_limits<std::int64_t>::max();
  friend bool operator==(const AmountLimit&, const AmountLimit&) = default;
};

/// A setting as it was given: "MIN_TRANSACTION_AMOUNT", "1.0".
struct LimitSetting {
  std::string name;
  std::string value;
};

struct LimitBreach {
  enum class Side : std::uint8_t { below_min, above_max } side = Side::below_min;
  Money asked;
  std::int64_t limit = 0;
  Text detail;  // "12.00 GHS is below the minimum of 15.00 GHS"
};

class AmountLimits {
 public:
  /// Reads MIN_TRANSACTION_AMOUNT and MAX_TRANSACTION_AMOUNT. They apply to every currency. If a currency has
  /// fewer decimals than the value, the value is rounded to the stricter side: for XOF, which has no
  /// decimals, "1.5" is a minimum of 2 or a maximum of 1.
  /// With _XOF, _GHS … at its end, a setting applies to one currency only. It then takes precedence, and it
  /// must not have more decimals than the currency.
  /// Returns all errors. `field` names the setting. If there is an error, nothing changes.
  std::vector<Refusal> set(const std::vector<LimitSetting>& settings);
  /// True if `set` takes this name. Does not check that the currency exists.
  static bool is_setting(std::string_view name);

  AmountLimit of(Currency currency) const;
  std::optional<LimitBreach> check(Money amount) const;

 private:
  struct OneCurrency {
    std::optional<std::int64_t> min, max;
  };
  std::vector<Refusal> read(const LimitSetting& setting);
  std::vector<Refusal> contradictions() const;

  std::array<AmountLimit, 5> by_exponent_;  // by number of decimals; ISO 4217 has at most 4
  std::map<Currency, OneCurrency> by_currency_;
};

/// The largest deposit that one person may record: a sum for each currency, in minor units.
using FundingLimits = std::map<Currency, std::int64_t>;

}  // namespace settled
