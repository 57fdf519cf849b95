// Orders that wait without a hold: for their settlement window, for funds, for room at their bank, or for a
// decision of two people.
#pragma once
#include "ledger/operations/settlement_steps.hpp"

#include <map>

namespace settled {

class OrderQueue {
 public:
  OrderQueue(LedgerCore& core, const RecordBook& records, OpenOrders& open, const CheckFacts& checks,
             SettlementSteps& steps)
      : settings_(checks.settings),
        core_(core),
        records_(records),
        open_(open),
        checks_(checks),
        steps_(steps) {}

  /// Gives each order that waits its turn: the most urgent first, then the oldest. If an account cannot pay
  /// an order, later orders on the same account wait, too, even if it could pay them.
  Released release_waiting(const ReleaseWaiting& request, LedgerBatch& batch);
  /// A gridlock is being resolved in portions. For a second, no order takes the funds that the next one
  /// needs.
  void leave_to_netting(Currency currency) { netted_until_[currency] = settings_.clock() + one_second; }
  /// The windows have changed: gives the orders that wait for one a new time. Releases none.
  Released plan_waiting(const ReleaseWaiting& request, LedgerBatch& batch);

  /// Pays a waiting transfer out of its turn, because a restore has lost it once.
  Result<SettlementPtr> pay_now(SettlementId id, LedgerBatch& batch);

  ActionAnswered cancel(const CancelSettlement& request, LedgerBatch& batch);
  /// `dead` is the recorded settlement, and nothing has followed it.
  ActionAnswered dismiss(const CancelSettlement& request, const SettlementPtr& dead, LedgerBatch& batch);

 private:
  OrderCheck check_turn(const Settlement& s, const ReleaseWaiting::Gate* gate, bool bank_is_full,
                        const AwaitedAccounts& awaited) const;
  SettlementPtr release(Settlement s, Micros at, LedgerBatch& batch);
  /// Records that a PENDING order waits on, or goes into review.
  void wait_on(Settlement s, const OrderCheck& checked, LedgerBatch& batch);
  void end_review(Settlement s, LedgerBatch& batch);
  /// Those that waited only for the statements after a restore need no people.
  void end_reviews_after_restore(LedgerBatch& batch);
  /// Fails the orders whose review has expired.
  void end_undecided(Released& released, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const RecordBook& records_;
  OpenOrders& open_;
  const CheckFacts& checks_;
  SettlementSteps& steps_;
  std::map<Currency, Micros> netted_until_;
};

}  // namespace settled
