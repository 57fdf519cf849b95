#include "domain/phone.hpp"

#include "text/catalogue.hpp"
#include "text/utf8.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
struct Country {
  std::string_view code;
  std::string_view name;
  std::size_t digits;  // after the country code
  /// Of a country that has a currency of its own, and writes a 0 before its numbers at home.
  std::string_view currency = {};
};
// The franc zone and its neighbours. No library: the one in Debian 12 does not know the 10 digits that Benin
// has since November 2024 (docs/decisions/0028-phone-numbers.md).
constexpr auto countries = std::to_array<Country>({
    {"220", "Gambia", 7},
    {"221", "Senegal", 9},
    {"222", "Mauritania", 8},
    {"223", "Mali", 8},
    {"224", "Guinea", 9},
    {"225", "Côte d'Ivoire", 10},
    {"226", "Burkina Faso", 8},
    {"227", "Niger", 8},
    {"228", "Togo", 8},
    {"229", "Benin", 10},
    {"231", "Liberia", 9, "LRD"},
    {"232", "Sierra Leone", 8, "SLE"},
    {"233", "Ghana", 9, "GHS"},
    {"234", "Nigeria", 10, "NGN"},
    {"235", "Chad", 8},
    {"236", "Central Africa", 8},
    {"237", "Cameroon", 9},
    {"238", "Cape Verde", 7},
    {"240", "Equatorial Guinea", 9},
    {"241", "Gabon", 8},
    {"242", "Congo", 9},
    {"245", "Guinea-Bissau", 9},
});

/// MTN's sandbox chooses its failures by these Swedish numbers. No operator that the program knows serves
/// them, so a payment reaches them only over an operator that two people have recorded for this purpose.
bool is_test_number(std::string_view digits) {
  constexpr std::string_view first = "46733123450", last = "46733123464";
  return digits.size() == first.size() && digits >= first && digits <= last;
}

/// French typography and phones put no-break spaces between the digits.
std::string with_plain_spaces(std::string_view text) {
  std::string plain(text);
  for (const std::string_view space : {"\u00a0", "\u202f"})
    for (std::size_t at = 0; (at = plain.find(space, at)) != std::string::npos;)
      plain.replace(at, space.size(), " ");
  return plain;
}

Refusal wrong(Text detail) { return {Errc::invalid_value, "", std::move(detail), say("phone_form")}; }
}  // namespace

std::string PhoneNumber::text() const { return '+' + std::to_string(digits_); }

std::string PhoneNumber::masked() const {
  auto all = text();
  // The country code and the last four digits stay.
  for (std::size_t i = 4; i + 4 < all.size(); ++i) all[i] = '*';
  return all;
}

Result<PhoneNumber> phone_from(std::string_view text) {
  std::string digits;
  for (const char c : with_plain_spaces(text)) {
    if (c >= '0' && c <= '9')
      digits += c;
    else if (!(c == '+' && digits.empty()) && std::string_view(" -.()/").find(c) == std::string_view::npos)
      return wrong(say("not_a_phone", excerpt(text)));
  }
  if (digits.starts_with("00")) digits.erase(0, 2);
  if (is_test_number(digits)) return PhoneNumber(std::stoull(digits));
  const auto country = std::find_if(countries.begin(), countries.end(),
                                    [&](const Country& c) { return digits.starts_with(c.code); });
  if (country == countries.end()) return wrong(say("phone_country", excerpt(text)));
  if (!country->currency.empty() && digits[country->code.size()] == '0')
    digits.erase(country->code.size(), 1);
  const auto length = digits.size() - country->code.size();
  if (length != country->digits)
    return wrong(say("phone_length", excerpt(text), length, country->name, country->digits));
  return PhoneNumber(std::stoull(digits));
}

Result<PhoneNumber> phone_from(std::string_view text, std::string_view currency) {
  auto international = phone_from(text);
  const auto home = std::find_if(countries.begin(), countries.end(),
                                 [&](const Country& c) { return c.currency == currency; });
  if (international || currency.empty() || home == countries.end()) return international;
  // With a few digits missing, an international number must not become another person's national one.
  if (text.starts_with('+') || text.starts_with("00") || text.starts_with(home->code)) return international;
  auto national = phone_from('+' + std::string(home->code) + ' ' + std::string(text));
  // The error is about the form that the client has meant.
  return national || text.starts_with('0') ? national : international;
}
}  // namespace settled
