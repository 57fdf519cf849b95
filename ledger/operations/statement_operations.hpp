// What follows in the ledger from the statement of a bank: a doubt ends, money that came in funds an account,
// a sale is reversed, fees are booked, and a difference becomes a break. The reconciler has found each. This
// checks it against the books as they are now, and leaves out what does not fit any more.
#pragma once
#include "ledger/operations/break_operations.hpp"
#include "messages/differences.hpp"

namespace settled {

class StatementOperations {
 public:
  StatementOperations(const LedgerBookSettings& settings, LedgerCore& core, const RecordBook& records,
                      Breaks& breaks, const FundsCheck& funds, SettlementSteps& steps, FactBook& facts,
                      BreakOperations& break_operations, SaleReversals& reversals)
      : settings_(settings),
        core_(core),
        records_(records),
        breaks_(breaks),
        funds_(funds),
        steps_(steps),
        facts_(facts),
        break_operations_(break_operations),
        reversals_(reversals) {}

  /// Returns the settlement as completed if it was in doubt, otherwise an empty one.
  SettlementPtr prove(AccountId account, const PaidAtBank& paid, PastPayment past, LedgerBatch& batch);
  /// False if it needs two people. REQUIRES: its beneficiary has no funding with its reference.
  bool fund(AccountId account, const IncomingMoney& credit, LedgerBatch& batch);
  /// Books as much of a reversal as is left of its sale. Returns false if it has booked nothing.
  bool reverse(const ReversedSale& reversal, PastPayment sale, LedgerBatch& batch);
  /// Returns the cause of the next booking of these fees. Its key is the same if the request comes again.
  static BookedFor booking_of(const UnbookedFees& fees);
  /// Returns false if the account lacks the money in our books. REQUIRES: no journal has that key.
  bool book_fees(AccountId account, const UnbookedFees& fees, LedgerBatch& batch);
  Count report(const ReportDifferences& request, LedgerBatch& batch);

 private:
  BreakSubject subject_of(AccountId account, const StatementBreak& found) const;

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const RecordBook& records_;
  Breaks& breaks_;
  const FundsCheck& funds_;
  SettlementSteps& steps_;
  FactBook& facts_;
  BreakOperations& break_operations_;
  SaleReversals& reversals_;
};

}  // namespace settled
