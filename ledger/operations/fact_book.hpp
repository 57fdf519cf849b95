// Writes the facts of a payment (domain/settlements/facts.hpp), and the bookings that are facts. Each way of
// giving money back to a payer ends here.
#pragma once
#include "domain/books/own_transfer.hpp"
#include "domain/settlements/tries.hpp"
#include "ledger/operations/settlement_steps.hpp"

namespace settled {

/// An ended settlement as the database has it. FactBook keeps it up to date during a decision.
struct PastPayment : Try {
  std::vector<Try> rivals = {};
  /// Read only for a report of a return, and for the break that it has opened.
  std::vector<UnnamedCredit> unnamed_credits = {};
  std::optional<OwnTransfer> own = {};  // read only for its compensation

  Position position(Reliance reliance) const { return position_of(settlement, history.facts, reliance); }
};

/// None of its writes refuses.
class FactBook {
 public:
  FactBook(const LedgerBookSettings& settings, LedgerCore& core, const Breaks& breaks, SettlementSteps& steps)
      : settings_(settings), core_(core), breaks_(breaks), steps_(steps) {}

  void add(PastPayment& past, PaymentFact fact, LedgerBatch& batch);

  /// A journal that is no settlement. `posting` is one side, and `other` takes the other; none: suspense.
  JournalId adjust(const Posting& posting, AccountId other, const BookedFor& cause, LedgerBatch& batch);
  /// "500 XOF: debit nostro DAKRSNDA acc_…, credit suspense".
  std::string in_words(const Posting& posting, AccountId other) const;
  /// What the settlement posts on our account at its bank.
  std::optional<Posting> outside_posting(const Settlement& s) const;

  /// Posts a difference of the payment on our account at its bank. The fact has amount, account and code.
  void set_aside(PastPayment& past, PaymentFact fact, const BookedFor& cause, LedgerBatch& batch);
  /// What suspense has of a posting that is now made on our account at the bank. That account must not count
  /// it twice.
  static std::int64_t in_suspense(const PastPayment& past, const Posting& outside);

  std::optional<Refusal> cannot_give_back(const Settlement& s, std::int64_t amount) const;
  /// Books the fact's amount from our account at the bank to the payer; a negative one the other way. If the
  /// fact has a journal, that has done it already. The fee stays.
  void give_back(PastPayment& past, PaymentFact fact, const BookedFor& cause, LedgerBatch& batch);
  /// Returns the cause of a booking that a payment can have several times.
  static BookedFor next_correction(std::string_view what, const PastPayment& past);

  /// Closes the breaks whose proposals were made of other facts. The next comparison opens what is left.
  void end_differences(SettlementId payment, const std::string& by, const std::string& why,
                       LedgerBatch& batch);

 private:
  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const Breaks& breaks_;
  SettlementSteps& steps_;
};

}  // namespace settled
