// Breaks: what opens one, and the booking that ends it.
//
//   kind              the books and the outside           two people can
//   late_success      not paid here, paid there           book the payment, or close with the difference
//   late_refusal      paid here, not paid there           compensate it, or close with the difference
//   stuck_in_transit  collected, and arrives nowhere      close, and say where the money goes
//   no_verdict        given up here, no answer there      book the payment, or close
//
// A break that a statement has opened is closed with its proposed booking, or with one that people choose
// (ledger/operations/statement_desk.hpp). The others move no money when they are closed: a doubt ends by its
// decision, and its break comes back.
#pragma once
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/state/breaks.hpp"
#include "ledger/state/incidents.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/transit.hpp"
#include "messages/hub.hpp"

namespace settled {

/// The settlement of a break, as the database has it.
struct PastSettlement {
  SettlementPtr settlement;
  BreakHistory breaks;
  /// Refuses a funding whose reference the account has already.
  std::function<std::optional<Refusal>(AccountId, const std::string& reference)> funded_before = {};
};

class BreakDesk {
 public:
  BreakDesk(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records, const OpenOrders& open,
            Breaks& breaks, Transit& transit, const Incidents& incidents, const Screener& screener,
            const FundsCheck& funds, SettlementSteps& steps)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        breaks_(breaks),
        transit_(transit),
        incidents_(incidents),
        screener_(screener),
        funds_(funds),
        steps_(steps) {}

  /// The facts are elsewhere. Here is only their place in the chain of events.
  EventNoted note_event(const NoteEvent& request, LedgerBatch& batch);
  /// Opens a break for an order that waits for its bank and will expire. It closes when the order ends.
  void warn_of_failure(BreakId id, const SettlementPtr& settlement, const Text& warning, LedgerBatch& batch);
  /// Opens a break if a bank's answer contradicts a settlement that has ended. Not if `told_before`: then a
  /// person has closed that break, and the bank says nothing new. Money that a customer has paid too late
  /// goes back at once; then the answer is the settlement that takes it back.
  SettlementPtr compare_late_answer(
      BreakId id, const SettlementPtr& settlement, const Attempt& attempt,
      const std::function<bool(const std::string& kind, const std::string& detail)>& told_before,
      LedgerBatch& batch);
  /// Records the bank's verdict about a settlement that has ended, so that it is not asked again.
  void end_watch(const Settlement& s, const Attempt& attempt, LedgerBatch& batch);
  /// Returns how many breaks it has opened.
  std::int64_t escalate_unknowns(const EscalateUnknowns& request, const std::function<BreakId()>& next_id,
                                 LedgerBatch& batch);
  ActionAnswered note_break(const NoteBreak& request, LedgerBatch& batch);

  // Bookings (break_bookings.cpp).

  /// REQUIRES: `past` is that of the break, if it is about money.
  ActionAnswered close_break(const CloseBreak& request, LedgerBatch& batch, const PastSettlement& past = {});
  RecordsFound approve_closing(const DecideRecord& request, const Record& proposal,
                               const PastSettlement& past, LedgerBatch& batch);
  /// Posts what two people have decided. If the difference of this settlement is in the suspense account, it
  /// is taken out first: our account at the bank must not count it twice.
  void post_after_suspense(const Postings& all, const Uuid& journal, SettlementId in_suspense,
                           LedgerBatch& batch);
  /// The postings that are not on one of our accounts at a bank.
  Postings without_outside(const Postings& all) const;
  /// "500 XOF: debit nostro DAKRSNDA acc_…, credit suspense". `other` takes the other side; none: suspense.
  std::string in_words(const Posting& posting, AccountId other) const;
  /// Why screening or the tier of its wallet keeps this account from getting or giving the posting's other
  /// side.
  std::optional<Refusal> barred(const Posting& posting, AccountId other, const std::string& payer = {}) const;
  /// Money has come in on our account at a bank, and belongs to a participant's.
  void post_funding(const Posting& ours, AccountId beneficiary, const std::string& key,
                    const std::string& reference, const std::string& value_date, LedgerBatch& batch);

 private:
  struct Difference {
    Posting posting = {};   // without an account: nothing is posted
    AccountId other = {};   // takes the other side; none: the suspense account
    SettlementId leg = {};  // the open settlement of money in transit, which ends
    bool is_funding = false;
  };
  Result<Difference> difference_of(const OpenBreak& open, const std::string& book_to,
                                   const PastSettlement& past) const;
  Result<Difference> difference_in_transit(SettlementId first, const std::string& book_to) const;
  Result<Difference> difference_of_statement(const OpenBreak& open, const std::string& book_to,
                                             const PastSettlement& past) const;
  /// What the settlement posts on our account at its bank.
  std::optional<Posting> outside_posting(const Settlement& s) const;
  std::string closing_value(const OpenBreak& open, const std::string& book_to,
                            const Difference& difference) const;
  void close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                  const std::string& reason, LedgerBatch& batch);
  void adjust(const Difference& difference, const std::string& key, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const OpenOrders& open_;
  Breaks& breaks_;
  Transit& transit_;
  const Incidents& incidents_;
  const Screener& screener_;
  const FundsCheck& funds_;
  SettlementSteps& steps_;
};

}  // namespace settled
