// Exact money: an int64 of minor units, and an ISO 4217 currency.
#pragma once
#include "domain/refusal.hpp"

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// An ISO 4217 currency, stored as its index in the table of money.cpp. It always exists, because only
/// `currency_from` and `from_index` make one. The default is XOF, the currency of our first market.
class Currency {
 public:
  constexpr Currency() = default;
  /// The alphabetic code: three capital letters.
  std::string_view code() const;
  /// The number of decimals: XOF 0, GHS 2, TND 3.
  int exponent() const;
  constexpr std::uint8_t index() const { return index_; }
  /// Reverses `index()`. REQUIRES: the index comes from the same build.
  static Currency from_index(std::uint8_t index);
  /// The number of currencies. Every index is smaller.
  static std::uint8_t count();
  friend constexpr auto operator<=>(Currency, Currency) = default;

 private:
  constexpr explicit Currency(std::uint8_t index) : index_(index) {}
  friend Result<Currency> currency_from(std::string_view code);
  std::uint8_t index_ = 0;
};

/// Errors: unknown_currency. Lower case is unknown, and so are precious metals, which have no minor unit.
Result<Currency> currency_from(std::string_view code);

/// An exact amount in minor units: {1234, EUR} is 12.34 EUR, {500, XOF} is 500 XOF.
struct Money {
  std::int64_t minor = 0;
  Currency currency;
  friend bool operator==(const Money&, const Money&) = default;
};

/// Reads a decimal text such as "150.25" into minor units. The text has digits and at most one point, nothing
/// else. Errors: invalid_value (sign, exponent, blanks, other digits), amount_decimals, amount_overflow. Zero
/// is allowed, and so are zeros that change nothing: "5000.00" francs, but not "150.000", which may be
/// thousands.
Result<std::int64_t> parse_amount(std::string_view text, Currency currency);
/// As parse_amount, with an optional '-' at the beginning. For limits such as an account's floor.
Result<std::int64_t> parse_signed_amount(std::string_view text, Currency currency);

/// Decimal text with all decimals of the currency: 1234 EUR is "12.34", -5 GHS is "-0.05".
std::string format_amount(std::int64_t minor, Currency currency);
/// For people: "50 000 XOF", "1 250.50 GHS".
std::string format_for_people(std::int64_t minor, Currency currency);

/// Errors: amount_overflow.
Result<std::int64_t> checked_add(std::int64_t a, std::int64_t b);
/// Adds amounts whose sum has been checked before. An overflow is a bug in our code, and throws.
std::int64_t must_add(std::int64_t a, std::int64_t b);

}  // namespace settled
