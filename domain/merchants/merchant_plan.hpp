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
  Micros account_since = 0, pays_from = 0;

  /// Its time of today has come.
  bool is_due(Micros now) const;
  /// Earlier entries can be settled.
  Micros cut_off(Micros now) const;
};

/// The record has the name of its wallet. A removal needs one person, unless it frees a reserve.
extern const RecordType merchant_plan_type;
std::optional<MerchantPlan> merchant_plan(const Records& records, AccountId wallet, Micros now);
InWords merchant_plan_in_words(const Record& proposal, const Records& records);

}  // namespace settled
