// Account numbers that prove themselves: the IBAN (ISO 13616), and the UEMOA's number of 24 characters (RIB).
#pragma once
#include "domain/refusal.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// In capitals, without blanks. It was checked.
struct Iban {
  std::string text;

  std::string country() const { return text.substr(0, 2); }
  /// The national number, from its bank's code on.
  std::string_view from_bank_code() const;
};

/// Without blanks, hyphens and points, and in capitals.
std::string compact_number(std::string_view written);

/// True for the eight countries of the West African monetary union.
bool in_uemoa(std::string_view country);
/// True for the countries whose IBANs SEPA reaches.
bool in_sepa(std::string_view country);
/// True if this is the country's own money.
bool is_local(std::string_view currency, std::string_view country);

/// True if it begins like an IBAN or a RIB. Other account numbers cannot be checked.
bool looks_like_iban(std::string_view written);

/// Checks length, check digits, and the key of a RIB. A RIB gives its IBAN. Errors: invalid_value.
Result<Iban> iban_from(std::string_view written);

/// Refuses a bank that keeps no accounts of this country. REQUIRES: `bic` is one.
std::optional<Refusal> check_country(std::string_view country, std::string_view bic);
/// Refuses what is meant as a whole account number of CEMAC, and has a wrong length or key.
std::optional<Refusal> check_cemac_number(std::string_view country, std::string_view number);

}  // namespace settled
