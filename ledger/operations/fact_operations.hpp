// What banks say about a payment after they have taken it. This part records each new fact, and books what is
// certain. What is not opens a break `returned`, whose subject is the payment.
#pragma once
#include "ledger/operations/break_operations.hpp"
#include "messages/differences.hpp"

namespace settled {

class FactOperations {
 public:
  FactOperations(const LedgerBookSettings& settings, LedgerCore& core, Breaks& breaks, SettlementSteps& steps,
                 FactBook& facts, BreakOperations& break_operations)
      : settings_(settings),
        core_(core),
        breaks_(breaks),
        steps_(steps),
        facts_(facts),
        break_operations_(break_operations) {}

  /// A return proves that it was paid, so it also ends a doubt. The same facts may come again. The refusal is
  /// of the first fact that was left out; the others count.
  ActionAnswered::Part take(const ToldFacts& told, PastPayment past, const WasTold& was_told,
                            LedgerBatch& batch);
  /// Books what the facts of an ended payment leave no doubt about.
  void settle(PastPayment& past, LedgerBatch& batch);

 private:
  std::optional<Refusal> take_return(PaymentFact fact, PastPayment& past, const WasTold& was_told,
                                     LedgerBatch& batch);
  void take_other(const PaymentFact& fact, PastPayment& past, const WasTold& was_told, LedgerBatch& batch);
  /// Keeps an open break late_success at what the bank has debited and not given back.
  void follow_late_success(PastPayment& past, LedgerBatch& batch);
  void call_people(const PastPayment& past, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  Breaks& breaks_;
  SettlementSteps& steps_;
  FactBook& facts_;
  BreakOperations& break_operations_;
};

}  // namespace settled
