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

class Recovery {
 public:
  Recovery(const LedgerBookSettings& settings, const LedgerCore& core, const Records& records,
           const OpenOrders& open)
      : settings_(settings), core_(core), records_(records), open_(open) {}

  struct Verdict {
    enum class Next : std::uint8_t {
      go,
      ask,     // It takes its hold and its rail is asked, but it is never sent.
      wait,    // It holds nothing, and goes on by itself.
      review,  // Two people decide.
      refuse,  // It is not recorded; if it waits already, it ends.
    };
    Next next = Next::go;
    Refusal why = {};
    /// It must not end as unpaid, because its client would order it again.
    bool may_be_paid = false;
  };
  /// Judges a new order. `connector` is that of a payout's only slice, and `refusal` what the checks say.
  Verdict of_new_order(const Settlement& s, const std::string& connector,
                       const std::optional<Refusal>& refusal) const;
  Verdict of_waiting_order(const Settlement& s) const;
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
  Verdict judge(const Settlement& s, const std::string& connector, bool is_new) const;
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

/// Refuses merchants' plans and settlement banks in production at level 1. A backup from before their first
/// use has no trace of them, and only level 2 holds the money after every restore.
std::optional<Refusal> needs_hold_after_restore(const LedgerBookSettings& settings);

}  // namespace settled
