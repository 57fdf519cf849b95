// What two people have said about an account of ours at a bank or an operator, and about the cover of a
// currency.
#pragma once
#include "domain/account.hpp"
#include "domain/party.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/records/record.hpp"

namespace settled {

struct OwnAccount {
  bool safeguarding = false;  // it holds customers' money
  /// Where a bank pays money for it. Without an id: to its own bank and number.
  Party pay_in = {};
  PostalAddress address = {};
  AccountId refill_from = {};  // none: no refill is proposed
};

/// The record has the name of its account.
extern const RecordType own_account_type;
OwnAccount own_account_at(const Records& records, AccountId account, Micros at);
std::vector<AccountId> safeguarding_accounts(const Records& records, Micros at);

/// The record has the name of its currency.
extern const RecordType cover_rule_type;
inline constexpr int transit_days_max = 10;
/// For so many business days an own transfer may be on its way.
int transit_days(const Records& records, Currency currency, Micros at);

}  // namespace settled
