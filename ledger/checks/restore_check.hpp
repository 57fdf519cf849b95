// A bank of files cannot be asked about a payment that a restored backup has lost. Only its statement shows
// it. Until then any new order may be such a payment, sent again under its old key.
#pragma once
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

  AfterRestore known;

 private:
  bool is_lost(const std::string& reference) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const Records& records_;
};

/// Refuses merchants' plans and settlement banks in production at level 1. A backup from before their first
/// use has no trace of them, and only level 2 may hold the money after every restore.
std::optional<Refusal> needs_hold_after_restore(const LedgerBookSettings& settings);

}  // namespace settled
