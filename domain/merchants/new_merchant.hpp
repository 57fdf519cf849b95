// A new merchant is one request for approval. The commit that approves it opens the wallet and writes the
// records that a merchant needs. The request has the name of the new participant.
#pragma once
#include "domain/access/invitation.hpp"
#include "domain/account.hpp"
#include "domain/records/words.hpp"

namespace settled {

struct NewMerchant {
  std::string id = {}, name = {};
  PhoneNumber number = {};  // of its wallet
  Currency currency = {};
  /// What it pays for a collection. If both are empty, the general price applies.
  std::string percent = {}, flat = {};
  std::string plan = {};       // the value of its record merchant_plan
  Invitation invitation = {};  // of its first admin

  Account wallet() const;
  /// The participant's record, which the wallet needs.
  Record participant() const;
  /// Its price, if it has one of its own, and its plan.
  std::vector<Record> terms(AccountId wallet) const;
};

extern const RecordType new_merchant_type;
std::string value_of(const NewMerchant& merchant);
/// REQUIRES: the value is of this type.
NewMerchant new_merchant_in(const std::string& id, const JsonValue& value);
InWords new_merchant_in_words(const Record& proposal, const Records& records);

}  // namespace settled
