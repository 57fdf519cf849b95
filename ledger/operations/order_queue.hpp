// Orders that wait without a hold: for their settlement window, for funds, for room at their bank, or for a
// decision of two people.
#pragma once
#include "ledger/books/own_transfers.hpp"
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/risk_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/recovery/recovery.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/record_book.hpp"

#include <map>

namespace settled {

class OrderQueue {
 public:
  OrderQueue(const LedgerBookSettings& settings, LedgerCore& core, const RecordBook& records,
             OpenOrders& open, RiskCheck& risk, const Screener& screener, FundsCheck& funds,
             const Recovery& recovery, SettlementSteps& steps, const OwnTransfers& own)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        risk_(risk),
        screener_(screener),
        funds_(funds),
        recovery_(recovery),
        steps_(steps),
        own_(own) {}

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
  /// What the checks say about an order whose turn it is.
  struct Turn {
    enum class Next : std::uint8_t { go, wait, review, fail };
    Next next = Next::go;
    Waiting waiting = Waiting::no;      // wait: for this
    Text why;                           // wait and review: for people
    const AccountRow* lacks = nullptr;  // wait: for funds of this account
    Refusal refusal;                    // fail
    Micros decide_by = 0;               // review: for a rule against fraud
  };
  Turn turn_of(const Settlement& s, const ReleaseWaiting::Gate* gate, bool bank_is_full,
               const AwaitedAccounts& awaited);
  Turn with_verdict(const Recovery::Verdict& verdict, Turn turn) const;
  /// A connector that people hold lets none of its orders expire.
  bool held(const std::string& connector) const;
  SettlementPtr release(Settlement s, Micros at, LedgerBatch& batch);
  void wait_on(Settlement s, const Turn& turn, Micros at, LedgerBatch& batch);
  void hold_for_review(Settlement s, const Text& why, LedgerBatch& batch, Micros decide_by = 0);
  void end_review(Settlement s, LedgerBatch& batch);
  /// Those that waited only for the statements after a restore need no people.
  void end_reviews_after_restore(LedgerBatch& batch);
  /// Payments that a rule holds, and about which nobody has decided in time, fail.
  void end_undecided(Released& released, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const RecordBook& records_;
  OpenOrders& open_;
  RiskCheck& risk_;
  const Screener& screener_;
  FundsCheck& funds_;
  const Recovery& recovery_;
  SettlementSteps& steps_;
  const OwnTransfers& own_;
  std::map<Currency, Micros> netted_until_;
};

}  // namespace settled
