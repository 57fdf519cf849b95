// The account at a bank that a payout goes to.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <string>
#include <string_view>

namespace settled {

struct PostalAddress {
  std::string street = {}, postcode = {}, town = {}, country = {};

  /// A line for each member; empty if all are.
  std::string stored() const;
  static PostalAddress from(std::string_view stored);
};

/// An IBAN or a RIB, which is checked, or any other number. Errors: invalid_value.
Result<PartyId> bank_account_from(std::string_view written);

/// Of the beneficiary's account: by its IBAN, its BIC or its address. May be empty.
std::string country_of_account(const SettlementOrder& order);

/// SEPA for euros to its countries, LOCAL_ACH for a country's own money, and SWIFT for the rest.
Method usual_method(const SettlementOrder& order);
class JsonFields;
/// The fields name, account_number, bank, town and country of a record.
void read_bank_account(JsonFields& fields, Party& payee, PostalAddress& address);

}  // namespace settled
