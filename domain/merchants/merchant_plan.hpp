// When and where the money in a merchant's wallet is paid out.
#pragma once

#include "domain/payouts/beneficiary.hpp"
#include "domain/records/words.hpp"

#include <set>

namespace settled {

/// So long a changed bank account gets nothing, so that the merchant can object.
inline constexpr Micros new_account_wait = 2 * one_day;

struct MerchantPlan {
  AccountId wallet = {};
  std::int64_t version = 0;
  std::string merchant = {};
  Currency currency = {};
  Party payee = {};
  PostalAddress address = {};
  int delay_days = 1, minute = 0;  // of the day, in UTC
  std::set<int> weekdays = {};     // empty: all
  std::int64_t minimum = 0, reserve = 0;
  Micros exists_since = 0, account_since = 0, pays_from = 0;

  /// Returns the time before which entries belong to a settlement that is due at this time.
  Micros cut_off(Micros due_at) const { return (due_at / one_day - delay_days + 1) * one_day; }
  /// Returns true if this is the plan's bank account.
  bool pays_to(const Party& account) const;
};

/// The record has the name of its wallet. A removal needs one person, unless it frees a reserve.
extern const RecordType merchant_plan_type;
std::optional<MerchantPlan> merchant_plan(const Records& records, AccountId wallet, Micros now);
/// Returns a payout to the plan's bank account, without its amount and its reference.
SettlementOrder payout_to(const MerchantPlan& plan);
InWords merchant_plan_in_words(const Record& proposal, const Records& records);

}  // namespace settled
