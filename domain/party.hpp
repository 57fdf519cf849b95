// The payer or the payee of an order.
#pragma once
#include "domain/ids.hpp"
#include "domain/phone.hpp"
#include "domain/refusal.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// As the schemes of Mojaloop name them (FSPIOP, PartyIdType).
enum class IdType : std::uint8_t { MSISDN, EMAIL, PERSONAL_ID, BUSINESS, DEVICE, ACCOUNT_ID, IBAN, ALIAS };
std::string_view to_string(IdType type);
/// Capitals and blanks make no difference. "PHONE" and "Téléphone" are MSISDN. Errors: invalid_value.
Result<IdType> id_type_from(std::string_view text);

/// An id that is no phone number.
struct PartyId {
  IdType type = IdType::MSISDN;
  std::string id = {};  // empty: there is none

  explicit operator bool() const { return !id.empty(); }
  /// "PERSONAL_ID/0505000003", as it is stored and shown; empty if there is none.
  std::string text() const;
  /// "PERSONAL_ID/******0003", for events and logs, which are never erased.
  std::string masked() const;
  /// Stands for the party where payments are counted by phone number. No phone number is so large.
  std::uint64_t number() const;
  friend bool operator==(const PartyId&, const PartyId&) = default;
};

/// Reverses `PartyId::text`. None: the text does not begin with a type.
PartyId recorded_party_id(std::string_view text);
/// Checks an id that a person has written. REQUIRES: the type is not MSISDN. Errors: invalid_value.
Result<PartyId> party_id_from(IdType type, std::string_view id);

/// One side of an order: a bank, a wallet by its number or another id, an IBAN with a name, or an account of
/// this ledger. The order's flow says which members it has.
struct Party {
  /// Where its money is: a BIC, or the code of an operator of wallets. Empty: in this ledger, or the ledger
  /// has yet to choose the operator.
  std::string bank = {};
  PhoneNumber phone = {};
  PartyId id = {};        // in place of `phone`
  std::string name = {};  // of the holder: with an IBAN, or as a rail has told it
  AccountId account = {};
  /// With `phone`: the code of its wallet's provider. Empty: the network that has issued the number.
  std::string provider = {};
};

}  // namespace settled
