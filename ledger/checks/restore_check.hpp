// What a restore changes for orders. Any new one may be a lost payment, sent again under its old key. A bank
// of files cannot be asked about that: only its statement shows it.
#pragma once
#include "domain/books/journal_entry.hpp"
#include "domain/settlements/lost_payment.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"

namespace settled {

class RestoreCheck {
 public:
  RestoreCheck(const LedgerBookSettings& settings, const LedgerCore& core, const Records& records)
      : settings_(settings), core_(core), records_(records) {}

  /// A payout may have left by any treasury account, and an order between banks by its own nostro.
  bool awaits_statements(const Settlement& s) const;
  /// True if a bank has shown the slice, another one of its payout, or a later try of these. `connector` is
  /// empty if the payout is cut. A file sender keeps a whole payout out of its files, so that needs no
  /// people.
  bool may_have_left(const Settlement& slice, const std::string& connector) const;

  /// Why a waiting order ends if a bank has shown it. With any other reason its client would order it again.
  std::optional<Refusal> paid_before(const Settlement& s) const;
  std::optional<Refusal> cannot_cancel(const Settlement& s, LedgerStore& store);
  std::optional<Refusal> cannot_end_merchant_hold(const std::string& name, LedgerStore& store) const;

  /// True if its rail must be asked before the first send: only so is a lost payment told from a new one.
  bool asks_first(const Settlement& s) const;
  /// True if this payment, which its rail has made, is a lost one that people may have booked.
  bool may_be_booked(const Settlement& s) const;
  /// For such a payment: true if two people have answered, and its wallet can pay the fee.
  bool may_complete(const Settlement& s) const;
  /// Why two people must review an order that its rail would pay again. `original` is what it refunds.
  Text may_repeat_a_debit(const Settlement& s, const Settlement& original) const;
  bool is_recovering() const;

  /// Refuses a funding, or a line of an entry, for a lost payment whose order has come again meanwhile.
  std::optional<Refusal> booked_by_its_order(const std::string& reference, const Posting& made,
                                             LedgerStore& store) const;
  /// No rail can tell a lost transfer between customers from a new one, so no entry may book one. Refuses an
  /// entry on a customer's account until its people say that it does not.
  std::optional<Refusal> may_book_a_transfer(const JournalEntry& entry) const;
  /// Refuses the reversal of an entry that a lost order has taken back, or may count as its booking.
  std::optional<Refusal> cannot_reverse(EntryId id, LedgerStore& store) const;

  AfterRestore known;
  /// Nothing: there was no restore, or people have booked more since it was read.
  std::optional<HandBookings> booked;

 private:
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
