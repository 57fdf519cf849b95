// A merchant's settlement is a stretch of its wallet's entries, and one payout. Each stretch begins where the
// one before has ended, so each entry is in exactly one. The payout is taken from the balance. So a large
// refund, the reserve and an unpaid payout need no list of their own: they are in the next balance.
#pragma once

#include "domain/merchants/merchant_plan.hpp"

namespace settled {

struct FeeSchedule;

/// Of some entries of a wallet, in minor units.
struct Takings {
  std::int64_t collections = 0;         // their number
  std::int64_t gross = 0, refunds = 0;  // Reversed sales are among the refunds.
  std::int64_t fee = 0, tax = 0;        // the fee is without its tax
  std::int64_t other = 0;               // payouts, returns, deposits, debts: what they have added

  std::int64_t net() const { return gross - refunds - fee - tax; }
};

struct MerchantSettlement {
  PayoutId payout = {};
  AccountId wallet = {};
  std::int64_t number = 0;  // 1, 2, 3 for each wallet
  std::string merchant = {};
  std::int64_t after_version = 0, last_version = 0;
  Takings takings = {};
  std::int64_t closing = 0;  // the balance after its last entry
  Money amount = {};
  std::int64_t reserve = 0, payout_fee = 0;
  std::vector<SettlementId> carries = {};  // slices of earlier payouts whose money has come back since
  Micros at = 0;
  std::int64_t plan_version = 0;  // only of a new one

  std::int64_t opening() const { return closing - takings.net() - takings.other; }
  /// Returns what later debits, payments under way and open breaks keep of the closing balance.
  std::int64_t kept_otherwise() const { return closing - reserve - payout_fee - amount.minor; }
};

/// The largest payout that these funds can pay together with its fee.
std::int64_t payout_within(std::int64_t funds, const std::optional<FeeSchedule>& fees);
SettlementOrder payout_for(const MerchantSettlement& settlement, const MerchantPlan& plan);
/// The next settlement pays its money again, and no client does.
bool settles_a_merchant(const Settlement& s);

}  // namespace settled
