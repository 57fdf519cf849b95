// One obligation, many tries. The next bank, a replay, a retry, a re-run, and the same order under another
// key are settlements of their own. Each names the first try, so the ledger can read all of them.
//
// A new try is judged by what is known of the others. What becomes known later stops the tries that have not
// left: Settlement::stopped. docs/decisions/attempts.md has the reasons.
#pragma once
#include "domain/settlements/facts.hpp"

namespace settled {

struct Try {
  SettlementPtr settlement;
  PaymentHistory history = {};
  JournalId netting = {};  // it is no settlement, and stands for this netting

  std::string name() const { return netting ? netting.text() : settlement->id.text(); }
};

/// Of a slice: the id of its payout.
SettlementId id_of_whole(const Settlement& s);
/// What all tries of its obligation name as the first one. For a payout, that is the payout.
SettlementId first_try_of(const Settlement& s);
/// False for money that a customer or the transit account has: a late success of that finds its own way back.
bool has_tries(const SettlementOrder& order);

/// Those of `all` that pay the same money as `one`, and the netting that has taken its place. Slices that
/// were cut beside one another do not.
std::vector<Try> rivals_of(const Try& one, std::vector<Try> all);

/// True if the payee has some of its money, or may get it.
bool may_have_paid(const Try& one);
/// Returns the reason why any attempt after this one needs a review, if there is one.
FoundReasons doubt_about(const Try& one);
/// Returns the reason for the review of an order that may repeat the payment `id`.
FoundReasons may_repeat(std::string id, Text sentence);
/// It has failed here, because a statement has shown it as paid before a restore.
bool ended_as_paid_before(const Settlement& s);

/// What the earlier tries say about a new one.
struct Clearance {
  FoundReasons review = {};
  std::optional<Refusal> refusal = {};
  SettlementPtr payer = {};  // the try that has paid, or may pay

  bool is_clear() const { return review.empty() && !refusal; }
};
/// For a replay, a retry or a re-run of `earlier`.
Clearance clearance_to_repeat(const Try& earlier, std::span<const Try> rivals);
/// For an order that names no earlier try, and is equal to these.
Clearance clearance_of_new_order(std::span<const Try> tries);

/// An order that the ledger has not recorded yet.
struct NewOrder {
  const SettlementOrder* order = nullptr;
  /// It is a transfer of a pain.001. Such a file comes as orders between banks, or as a payroll.
  bool of_order_file = false;
};
NewOrder new_order(const SettlementOrder& order, bool in_payroll_of_orders);
/// False if no payment can be equal to it.
bool may_have_equal(const NewOrder& fresh);
/// Two payouts with one account, reference, amount and beneficiary; or the order and the row of a payroll
/// that one transfer of a pain.001 has become.
bool is_equal(const NewOrder& fresh, const SettlementOrder& known);
/// Of a slice: that of all that were cut together with it.
std::int64_t whole_amount(const SettlementOrder& order);

/// Why a settlement that was stopped ends unpaid.
Refusal refusal_of(Stop why);

}  // namespace settled
