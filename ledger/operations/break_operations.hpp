// Breaks: what opens one, and the booking that ends it.
//
//   kind              the books and the outside           two people can
//   late_success      not paid here, paid there           book the payment, or close with the difference
//   late_refusal      paid here, not paid there           compensate it, or close with the difference
//   stuck_in_transit  collected, and arrives nowhere      close, and say where the money goes
//   no_verdict        given up here, no answer there      book the payment, or close
//   returned          a report that is not certain        close, or give it to the payer
//   payer_owes        written off, and no try is charged  give the loss to the payer, or close
//   not_arrived       an own transfer has only left       confirm its arrival, or write it off
//
// A break that a statement has opened is closed with its proposed booking, or with one that people choose
// (ledger/operations/statement_operations.hpp). The others move no money when they are closed: a doubt ends
// by its decision, and its break comes back. What a closed break has put into suspense can be given to its
// owner, once.
#pragma once
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/fact_book.hpp"
#include "ledger/operations/sale_reversals.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/state/breaks.hpp"
#include "ledger/state/incidents.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/transit.hpp"
#include "messages/notes.hpp"

namespace settled {

/// What the database knows about a break.
struct BreakFacts {
  PastPayment payment = {};  // of a break about money that names one
  /// Of a break that is closed, and what it has in suspense.
  std::optional<OpenBreak> closed = {};
  std::int64_t in_suspense = 0;
  std::int64_t credited = 0;  // see SuspenseItem
  /// Refuses a funding whose reference the account has already.
  std::function<std::optional<Refusal>(AccountId, const std::string& reference)> funded_before =
      [](AccountId, const std::string&) { return std::nullopt; };
  /// Refuses to give an account a credit that may count twice.
  std::function<std::optional<Refusal>(AccountId)> doubled_for = [](AccountId) { return std::nullopt; };
  /// The references of its line, which its booking uses up after a restore.
  std::vector<std::string> references = {};
  /// Its line names no payment, and may be a return that was booked a moment ago.
  bool may_be_booked = false;
  /// Why it cannot be booked yet.
  std::optional<Refusal> undecided = {};
};

/// Was a break of this kind ever opened with this text? Then a person has read it.
using WasTold = std::function<bool(const std::string& kind, const std::string& detail)>;

/// The facts of its payment decide what may be booked for it.
bool needs_facts(const OpenBreak& open);
/// Its booking is a fact of its payment.
bool keeps_facts(const OpenBreak& open, const Settlement& payment);
inline bool is_about_a_report(const OpenBreak& open) {
  return open.kind == difference::returned && open.subject.kind == BreakSubject::Kind::settlement;
}

class BreakOperations {
 public:
  BreakOperations(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
                  const OpenOrders& open, Breaks& breaks, Transit& transit, const Incidents& incidents,
                  const Screener& screener, const FundsCheck& funds, SettlementSteps& steps, FactBook& facts,
                  SaleReversals& reversals)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        breaks_(breaks),
        transit_(transit),
        incidents_(incidents),
        screener_(screener),
        funds_(funds),
        steps_(steps),
        facts_(facts),
        reversals_(reversals) {}

  /// The facts are elsewhere. Here is only their place in the chain of events.
  EventNoted note_event(const NoteEvent& request, LedgerBatch& batch);
  /// Opens a break for an order that waits for its bank and will expire. It closes when the order ends.
  void warn_of_failure(BreakId id, const SettlementPtr& settlement, const Text& warning, LedgerBatch& batch);
  /// Opens a break if a bank's answer contradicts a settlement that has ended, unless it says nothing new. A
  /// late success stops the other tries. Money that a customer has paid too late goes back at once; then the
  /// answer is the settlement that takes it back.
  SettlementPtr compare_late_answer(BreakId id, PastPayment& past, const Attempt& attempt,
                                    const WasTold& was_told, LedgerBatch& batch);
  /// The facts show that the bank has paid what has ended unpaid. The break has what has not come back.
  void open_late_success(BreakId id, PastPayment& past, std::string detail, LedgerBatch& batch);
  static std::string late_success_in_words(const Settlement& s, const std::string& payment);
  /// Its bank refuses it for compliance after it has ended unpaid. That stops the other tries.
  void bar(PastPayment& past, LedgerBatch& batch);
  /// Records the bank's verdict about a settlement that has ended, so that it is not asked again.
  void end_watch(const Settlement& s, const Attempt& attempt, LedgerBatch& batch);
  /// Returns how many breaks it has opened.
  std::int64_t escalate_unknowns(const EscalateUnknowns& request, const std::function<BreakId()>& next_id,
                                 LedgerBatch& batch);
  ActionAnswered note_break(const NoteBreak& request, LedgerBatch& batch);

  // Bookings (break_bookings.cpp).

  ActionAnswered close_break(const CloseBreak& request, LedgerBatch& batch, BreakFacts known = {});
  RecordsFound approve_closing(const DecideRecord& request, const Record& proposal, BreakFacts known,
                               LedgerBatch& batch);
  /// Books a break that two people have decided together with others. An empty account stands for suspense.
  std::optional<Refusal> book(BreakId id, AccountId to, const std::string& by, const std::string& reason,
                              BreakFacts known, LedgerBatch& batch);

  // The break of a report (break_facts.cpp).

  /// What reports have announced, and is neither booked nor a difference of a statement.
  static std::int64_t unbooked_report(const PastPayment& past);
  /// The credit that such a report may mean. Null: there is none.
  static const UnnamedCredit* credit_like_report(const PastPayment& past);
  std::string proposal_for_report(const PastPayment& past) const;

  // An item in suspense, for journal entries (break_facts.cpp). REQUIRES: `known.closed`.
  /// Without an account, `owner` is for one of the house that is not open yet. `returned`: the payment whose
  /// return the item is, or an empty one.
  std::optional<Refusal> cannot_clear(const BreakFacts& known, const Posting& owner,
                                      const PastPayment& returned) const;
  void clear(BreakFacts& known, AccountId owner, PastPayment& returned, LedgerBatch& batch);

  /// Why screening or the tier of its wallet keeps this account from getting or giving the posting's other
  /// side.
  std::optional<Refusal> barred(const Posting& posting, AccountId other, const std::string& payer = {}) const;
  /// Money has come in on our account at a bank, and belongs to a participant's.
  void post_funding(const Posting& ours, AccountId beneficiary, const BookedFor& cause,
                    const std::string& reference, const std::string& value_date, LedgerBatch& batch);

 private:
  struct Difference {
    Posting posting = {};   // without an account: nothing is posted
    AccountId other = {};   // takes the other side; none: the suspense account
    SettlementId leg = {};  // the open settlement of money in transit, which ends
    bool is_funding = false;
    bool is_part = false;    // of an item in suspense, whose rest may follow
    std::int64_t fee = 0;    // that the payer pays with it
    std::string words = {};  // if the posting does not say what happens
  };

  Result<Difference> difference_of(const OpenBreak& open, const std::string& book_to,
                                   const BreakFacts& known) const;
  Result<Difference> difference_not_credited(const Settlement& s, const std::string& book_to,
                                             const BreakFacts& known) const;
  Result<Difference> difference_in_transit(SettlementId first, const std::string& book_to) const;
  Result<Difference> difference_of_statement(const OpenBreak& open, const std::string& book_to,
                                             const BreakFacts& known) const;
  Result<Difference> difference_of_lost_transfer(const std::string& book_to, const Settlement& s) const;
  Result<Difference> difference_of_answer(const OpenBreak& open, const std::string& book_to,
                                          const PastPayment& past) const;
  std::string closing_value(const OpenBreak& open, const std::string& book_to, const Difference& difference,
                            const Settlement& payment) const;
  void close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                  const std::string& reason, BreakFacts& known, LedgerBatch& batch);

  // break_facts.cpp
  Result<Difference> difference_of_report(const std::string& book_to, const PastPayment& past) const;
  Result<Difference> difference_in_suspense(const OpenBreak& closed, const std::string& book_to,
                                            const BreakFacts& known) const;
  /// Checks a booking that moves the payer's money, and adds the fee that goes with it.
  Result<Difference> by_the_facts(const OpenBreak& open, Difference difference,
                                  const PastPayment& past) const;
  std::optional<Refusal> beyond_what_is_owed(const Difference& difference, const PastPayment& past) const;
  void book_as_fact(const OpenBreak& open, const Difference& difference, const BookedFor& cause,
                    PastPayment& past, LedgerBatch& batch);
  void decide_reports(const Difference& difference, PastPayment& past, LedgerBatch& batch);
  void join_credit(const UnnamedCredit& credit, PastPayment& past, LedgerBatch& batch);
  void give_to_owner(const OpenBreak& closed, const Difference& difference, PastPayment& past,
                     LedgerBatch& batch);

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
  FactBook& facts_;
  SaleReversals& reversals_;
};

}  // namespace settled
