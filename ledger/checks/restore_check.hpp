// What a restore changes for orders. Any new one may be a lost payment, sent again under its old key. A bank
// of files cannot be asked about that: only its statement shows it.
#pragma once
#include "domain/books/journal_entry.hpp"
#include "domain/settlements/lost_payment.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"

namespace settled {

class RestoreCheck {
 public:
  RestoreCheck(const LedgerBookSettings& settings, const LedgerCore& core, const Records& records)
      : settings_(settings), core_(core), records_(records) {}

  /// A payout may have left by any treasury account, and an order between banks by its own nostro.
  bool awaits_statements(const Settlement& s) const;
  /// `why` is the hold. Adds what only statements can tell, because a release covers that too.
  Text and_its_statements(const Settlement& s, Text why) const;
  /// True if a bank has shown the slice, another one of its payout, or a later try of these. `connector` is
  /// empty if the payout is cut. A file sender keeps a whole payout out of its files, so that needs no
  /// people.
  bool may_have_left(const Settlement& slice, const std::string& connector) const;

  /// True while an account has had no statement since the restore, and the merchants' hold stands.
  bool lacks_statements() const;
  /// True if only such a statement can tell that this order, which has not left, is unpaid. Its client would
  /// order it again, so it neither fails nor is cancelled. Two people can still reject it.
  bool may_be_lost(const Settlement& s) const;
  /// Why a waiting order ends if a bank has shown it. With any other reason its client would order it again.
  std::optional<Refusal> paid_before(const Settlement& s) const;
  std::optional<Refusal> cannot_cancel(const Settlement& s, LedgerStore& store);
  /// `why` is the hold, and the order's only reason for a review. Adds that it goes by itself, if it can.
  Text until_hold_ends(const Settlement& s, Text why) const;
  /// True if it is in review only for statements that have come, for a debit that has proved to be
  /// another's, or for a hold that has ended.
  bool has_waited_enough(const Settlement& s) const;
  /// True if it is in review, and needs no people once the hold has ended.
  bool leaves_with_the_hold(const Settlement& s) const;

  /// True if its rail must be asked before the first send: only so is a lost payment told from a new one.
  bool asks_first(const Settlement& s) const;
  /// True if this payment, which its rail has made, is a lost one that people may have booked.
  bool may_be_booked(const Settlement& s) const;
  /// For such a payment: true if two people have answered, and its wallet can pay the fee.
  bool may_complete(const Settlement& s) const;
  /// Why two people must review an order that its rail would pay again. `original` is what it refunds.
  Text may_repeat_a_debit(const Settlement& s, const Settlement& original) const;
  /// Why a row of a job from the backup must not leave by `connector`: a lost one has paid the same. Empty if
  /// two people have read that in `approved`. A later job was compared at its approval.
  Text repeats_a_lost_row(const Settlement& s, const std::string& connector,
                          std::string_view approved = {}) const;
  /// Why this unsent order may be in a debit that people have booked without its reference. Only its rail's
  /// answer or two people, who have read this in `approved`, can end it.
  Text may_be_in_a_debit(const Settlement& s, std::string_view approved = {}) const;
  /// True if people have booked its line. It would go into no file, and no line is left to end it.
  bool is_booked_and_never_filed(const Settlement& s) const;
  /// True if its rail may have paid this waiting order. A netting would not ask.
  bool may_have_been_paid(const Settlement& s, std::string_view approved) const;
  bool is_recovering() const;

  /// Refuses a booking by hand for a lost payment whose order has come again: one with its reference, or one
  /// on its accounts that was proposed before that. `proposed_at` is 0 if there is no proposal.
  std::optional<Refusal> booked_by_its_order(const std::string& reference, const std::vector<Posting>& made,
                                             Micros proposed_at, LedgerStore& store) const;
  /// That, and `cannot_reverse`.
  std::optional<Refusal> cannot_approve(const JournalEntry& entry, Micros proposed_at,
                                        LedgerStore& store) const;
  /// To book the break of an entry is to reverse that entry.
  std::optional<Refusal> cannot_undo(BreakId id, LedgerStore& store) const;
  /// `answer` says what is booked of a lost payment. Any later booking by hand may have made it untrue.
  std::optional<Refusal> cannot_approve(const Record& answer, const OpenOrders& open) const;
  /// No rail can tell a lost transfer between customers from a new one, so no entry may book one. Refuses an
  /// entry on a customer's account until its people say that it does not.
  std::optional<Refusal> may_book_a_transfer(const JournalEntry& entry) const;

  AfterRestore known;
  /// Nothing: there was no restore, or people have booked more since it was read.
  std::optional<HandBookings> booked;

 private:
  /// Refuses the reversal of an entry that a lost order has taken back, or may count as its booking.
  std::optional<Refusal> cannot_reverse(EntryId id, LedgerStore& store) const;
  /// A payroll's references come of its id and its last approver. So no rail knows a row that comes again.
  Text may_repeat_a_row(const Settlement& s) const;
  /// Its approvers could not have compared the file with this debit.
  Text debit_shown_since_upload(const Settlement& s) const;
  bool is_row_that_a_rail_may_have_paid(const Settlement& s) const;
  bool needs_no_people_after_hold(const Settlement& s) const;
  /// True if it takes a customer's money out of the house.
  bool pays_out(const Settlement& s) const;
  bool is_lost(const std::string& reference) const;
  bool is_of_a_customer(const Settlement& s) const;
  bool was_paid_before(const Settlement& s) const;
  bool lacks_fee(const Settlement& s, BookedParts said) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const Records& records_;
};

/// Refuses merchants' plans and settlement banks in production at level 1. A backup from before their first
/// use has no trace of them, and only level 2 may hold the money after every restore.
std::optional<Refusal> needs_hold_after_restore(const LedgerBookSettings& settings);

}  // namespace settled
