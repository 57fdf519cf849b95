// An operator takes a sale back from our account, and gives the money to the customer. The merchant bears
// that like a refund, and gets the same share of the fee back. What its wallet lacks becomes a debt, which is
// repaid from the next money that the wallet gets.
#pragma once
#include "ledger/checks/funds_check.hpp"
#include "ledger/operations/fact_book.hpp"

namespace settled {

class SaleReversals {
 public:
  SaleReversals(const LedgerBookSettings& settings, LedgerCore& core, const OpenOrders& open,
                const FundsCheck& funds, SettlementSteps& steps, FactBook& facts)
      : settings_(settings), core_(core), open_(open), funds_(funds), steps_(steps), facts_(facts) {}

  /// Refuses a reversal while the sale or one of its refunds has not ended.
  std::optional<Refusal> cannot_note(const Settlement& sale) const;
  /// Refuses like `cannot_note`, and also if an account cannot take the entries.
  std::optional<Refusal> cannot_charge(const Settlement& sale, std::int64_t amount) const;
  /// Debits the merchant and credits our account at the operator. `cause` is that of the main journal.
  /// REQUIRES: `cannot_charge` has no refusal.
  void charge(PastPayment& sale, std::int64_t amount, const BookedFor& cause, LedgerBatch& batch);
  /// Records on the sale that its customer has got this amount back, as far as it was not refunded yet.
  /// `journal` has booked it.
  /// REQUIRES: `cannot_note` has no refusal.
  void note(PastPayment& sale, std::int64_t amount, JournalId journal, const BookedFor& cause,
            LedgerBatch& batch);

  /// Each wallet that has a debt repays as much as it can.
  void collect_debts(LedgerBatch& batch);

 private:
  /// Returns how much of `wanted` the wallet can pay. A freeze forbids all of it.
  std::int64_t payable(AccountId wallet, std::int64_t wanted) const;
  /// Raises the wallet's debt and its balance by this amount. A negative amount is a repayment.
  void lend(AccountId wallet, std::int64_t amount, SettlementId sale, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const OpenOrders& open_;
  const FundsCheck& funds_;
  SettlementSteps& steps_;
  FactBook& facts_;
};

}  // namespace settled
