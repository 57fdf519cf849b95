// Money that a bank sends back after it has paid: by itself, or after a recall. The payer gets what has come
// back, once. The fee stays.
#pragma once
#include "domain/payouts/payout.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "messages/operating.hpp"

namespace settled {

class ReturnDesk {
 public:
  ReturnDesk(const LedgerBookSettings& settings, LedgerCore& core, const Breaks& breaks,
             SettlementSteps& steps)
      : settings_(settings), core_(core), breaks_(breaks), steps_(steps) {}

  /// `s` is the recorded settlement. A return proves that it was paid, so it also ends a doubt. The same
  /// return may come again.
  ActionAnswered::Part book(const ReturnedPayment& back, const SettlementPtr& s, const BreakHistory& past,
                            LedgerBatch& batch);

 private:
  std::optional<Refusal> cannot_book(const ReturnedPayment& back, const Settlement& s,
                                     const BreakHistory& past) const;

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const Breaks& breaks_;
  SettlementSteps& steps_;
};
}  // namespace settled
