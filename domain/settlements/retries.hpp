// A disbursement has no id of an obligation. So if one ends unpaid and is ordered again, only a likeness
// shows that its sender has also ordered the same payment anew. Whichever of the two comes second is
// reviewed.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <unordered_map>
#include <vector>

namespace settled {

/// Returns true if both take the same amount from the same account, and have the same payee or the same
/// reference. They may be of different kinds, such as a disbursement and a payout to a bank account.
bool may_be_same_payment(const SettlementOrder& order, AccountId payer, const Settlement& other);

/// Returns true if `other` may be the same payment as `unpaid`. If `other` was ordered first, it must also be
/// less than a week older and have the same reference, because a payee is often paid the same amount again.
bool may_pay_debt_of(const Settlement& other, const Settlement& unpaid);

bool have_same_payee(const SettlementOrder& a, const SettlementOrder& b);

/// A reference that a sender gives to more payees than this, such as "Bonus", is *shared*, and names no debt.
inline constexpr std::size_t payees_of_one_debt_max = 3;

/// Returns true if it was ordered less than `RecentRetries::days` before that moment, or after it.
bool is_recent(const Settlement& s, Micros now);

/// Returns true for a disbursement that somebody has ordered again, but not for its try at another operator.
bool is_retried_disbursement(const SettlementOrder& order);

/// Returns true if somebody orders a dead letter again with this order.
bool is_replay(const SettlementOrder& order);

/// The disbursements and payouts that were ordered again lately. They are few, so no new order has to look
/// for them in the database.
class RecentRetries {
 public:
  /// After a week, an equal order is taken for the next payment to that payee.
  static constexpr int days = 7;

  explicit RecentRetries(const std::vector<SettlementPtr>& retries);
  void add(const SettlementPtr& retry);
  bool empty() const { return by_amount_.empty(); }
  /// Returns those that may be the same payment as the order, whether they have paid or not.
  std::vector<SettlementPtr> equal_to(const SettlementOrder& order, AccountId payer, Micros now) const;

 private:
  std::unordered_multimap<std::int64_t, SettlementPtr> by_amount_;
};

}  // namespace settled
