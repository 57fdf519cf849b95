// What a restore means for one order. Any order may be a lost payment that comes again under its old key.
// Before the sign-off its rail is only asked. Afterwards the references that statements have shown protect
// it.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "messages/nettings.hpp"

namespace settled {

struct Draft;

class Recovery {
 public:
  Recovery(const LedgerBookSettings& settings, const LedgerCore& core, const Records& records,
           const OpenOrders& open)
      : settings_(settings), core_(core), records_(records), open_(open) {}

  /// Returns why a restore keeps this order back, if it does. Only a new order has a `draft`.
  FoundReasons reasons_of(const Settlement& s, const Draft* draft = nullptr) const;
  /// Returns the answer for a new order that the checks have refused. After a restore that may be another
  /// one.
  Refusal refusal_of_new_order(const Settlement& s, Refusal refusal) const;
  /// Returns true if the order must not end as unpaid, because its client would order it again.
  bool may_be_paid(const Settlement& s) const;
  /// Returns true if a statement shows this waiting order. It takes its hold to be matched, but is never
  /// sent.
  bool is_only_matched(const Settlement& s) const;
  /// Returns true if the reason for this review has passed, so that it needs no people.
  bool has_waited_enough(const Settlement& s) const;
  /// Returns the answer for an order whose payment a statement has shown.
  std::optional<Refusal> paid_before(const Settlement& s) const;
  /// Before the sign-off, a netting is booked only if two people have recorded it as lost.
  std::optional<Refusal> cannot_net(const BookNetting& request) const;

  /// People have booked money under this reference, so its order must never move any.
  void use_up(std::string_view reference);

  AfterRestore known;

 private:
  bool is_approved(const Settlement& s, ReasonKind kind) const;
  bool is_inside(const Settlement& s) const;
  /// Returns true for a payout, which may have gone to another bank than it would now, and for an order whose
  /// bank takes files and so answers no inquiry.
  bool cannot_be_asked(const Settlement& s) const;
  /// Returns true while a bank that takes files has no statement that covers the lost period.
  bool awaits_statements(const Settlement& s) const;
  /// Returns true if the rail of `connector` would not recognise a payment that has left for this order.
  bool may_have_left(const Settlement& s, const std::string& connector) const;
  bool is_used_up(const Settlement& s, bool is_new) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const Records& records_;
  const OpenOrders& open_;
};

}  // namespace settled
