// A filter for amounts, such as "1250.50" or "at least 100". It fits every currency.
#pragma once
#include "domain/money.hpp"

#include <array>
#include <cstdint>
#include <limits>
#include <string_view>

namespace settled {

/// In minor units. Both limits match.
struct MinorRange {
  std::int64_t least = 0, most = std::numeric_limits<std::int64_t>::max();
};

class AmountRange {
 public:
  enum class Bound : std::uint8_t { exactly, at_least, at_most };
  /// Narrows the range by a decimal text. Returns false if the text is not an amount.
  bool narrow(std::string_view text, Bound bound);

  /// For currencies with this number of decimals. Without enough decimals for an exact amount there is no
  /// such amount: then `least` is more than `most`.
  const MinorRange& of(int exponent) const { return by_exponent_.at(static_cast<std::size_t>(exponent)); }
  bool narrowed() const { return narrowed_; }

  static constexpr int exponents = 5;  // ISO 4217 has 0 to 4 decimals

 private:
  std::array<MinorRange, exponents> by_exponent_{};
  bool narrowed_ = false;
};

}  // namespace settled
