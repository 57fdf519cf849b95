// Phone numbers with their country code (MSISDN), as people write them.
#pragma once
#include "domain/refusal.hpp"

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// 221771234567 stands for +221 77 123 45 67. Only `phone_from` makes one from a text.
class PhoneNumber {
 public:
  constexpr PhoneNumber() = default;
  constexpr explicit PhoneNumber(std::uint64_t digits) : digits_(digits) {}
  constexpr std::uint64_t digits() const { return digits_; }
  explicit operator bool() const { return digits_ != 0; }
  /// "+221771234567"
  std::string text() const;
  /// "+221*****4567", for events and logs, which are never erased.
  std::string masked() const;
  friend constexpr auto operator<=>(PhoneNumber, PhoneNumber) = default;

 private:
  std::uint64_t digits_ = 0;
};

/// Reads "+221 77 123 45 67", "00221771234567", "221-77-123-45-67" and the like. The country code is needed:
/// the same digits are a number in several countries. Errors: invalid_value (not a number, a country that we
/// do not serve, a wrong length).
Result<PhoneNumber> phone_from(std::string_view text);
/// Also reads "024 123 4567" and "24 123 4567" if only one country has this currency.
Result<PhoneNumber> phone_from(std::string_view text, std::string_view currency);

}  // namespace settled
