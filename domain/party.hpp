// A party of a payment that is named by an id, as the schemes of Mojaloop name it (FSPIOP, PartyIdType).
#pragma once
#include "domain/refusal.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

enum class IdType : std::uint8_t { MSISDN, EMAIL, PERSONAL_ID, BUSINESS, DEVICE, ACCOUNT_ID, IBAN, ALIAS };
std::string_view to_string(IdType type);
/// Capitals and blanks make no difference. "PHONE" and "Téléphone" are MSISDN. Errors: invalid_value.
Result<IdType> id_type_from(std::string_view text);

/// A phone number is a PhoneNumber, and never a Party.
struct Party {
  IdType type = IdType::MSISDN;
  std::string id = {};  // empty: there is none

  explicit operator bool() const { return !id.empty(); }
  /// "PERSONAL_ID/0505000003", as it is stored and shown; empty if there is none.
  std::string text() const;
  /// "PERSONAL_ID/******0003", for events and logs, which are never erased.
  std::string masked() const;
  /// Stands for the party where payments are counted by phone number. No phone number is so large.
  std::uint64_t number() const;
  friend bool operator==(const Party&, const Party&) = default;
};

/// Reverses `Party::text`. None: the text does not begin with a type.
Party recorded_party(std::string_view text);
/// Checks an id that a person has written. REQUIRES: the type is not MSISDN. Errors: invalid_value.
Result<Party> party_from(IdType type, std::string_view id);

}  // namespace settled
