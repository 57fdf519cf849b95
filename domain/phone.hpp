// Phone numbers with their country code (MSISDN). domain/written/written_phone.hpp reads what people write.
#pragma once
#include "domain/refusal.hpp"

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// 221771234567 stands for +221 77 123 45 67.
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

/// Reverses `PhoneNumber::text`, whatever the number plans say today. None: the text has another form.
PhoneNumber recorded_phone(std::string_view text);

}  // namespace settled
