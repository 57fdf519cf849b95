// An amount of a bank statement, exact and with its sign. It has no currency: a file may name that only after
// its amounts, or name one that was withdrawn.
#pragma once
#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

class BankAmount {
 public:
  BankAmount() = default;
  /// Reads digits with at most one point: "12.5", "12." or ".5". As in ISO 20022, up to 18 digits may stand
  /// before the point and 5 after it, not counting zeros that change nothing.
  static std::optional<BankAmount> from(std::string_view text);

  /// "-12.50" for two decimals. It has more decimals if it needs them.
  std::string text(int decimals_min = 0) const;
  /// True if so many decimals are enough.
  bool fits(int decimals) const;
  /// The nearest amount with so many decimals that is not above this one.
  BankAmount rounded_down(int decimals) const;
  bool is_negative() const { return units_ < 0; }
  BankAmount magnitude() const { return is_negative() ? -*this : *this; }

  // 128 bits hold the sum of 10^15 such amounts.
  BankAmount operator-() const { return BankAmount(-units_); }
  BankAmount& operator+=(BankAmount other) { return *this = *this + other; }
  friend BankAmount operator+(BankAmount a, BankAmount b) { return BankAmount(a.units_ + b.units_); }
  friend BankAmount operator-(BankAmount a, BankAmount b) { return a + -b; }
  friend auto operator<=>(BankAmount, BankAmount) = default;

 private:
  __extension__ using Units = __int128;  // of 10^-5
  explicit BankAmount(Units units) : units_(units) {}
  Units units_ = 0;
};

}  // namespace settled
