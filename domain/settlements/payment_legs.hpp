// A payment over operators, and each of its refunds, as a client knows it: one thing, made of several
// settlements.
#pragma once
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payment_outcome.hpp"

#include <span>

namespace settled {

/// All settlements of a payment and of its refunds, the oldest first. There is at least one.
using Legs = std::span<const Settlement>;

/// The one that decides about the payment's state.
const Settlement& last_leg(Legs legs);
/// A payment that has just been recorded is INITIATED in its receipt.
std::string_view payment_state(Legs legs);
PaymentOutcome payment_outcome(Legs legs);
/// The one whose money a refund gives back. The first, if none was paid.
const Settlement& refundable_leg(Legs legs);

struct RefundLegs {
  const Settlement& first;  // it has the refund's id
  const Settlement& last;

  std::string_view state() const;
  PaymentOutcome outcome() const;
  /// The one that says why the refund waits or has failed.
  const Settlement& deciding() const { return last.order.flow == Flow::refund_reversal ? first : last; }
};
/// The refund that has a settlement with this id.
std::optional<RefundLegs> refund_in(Legs legs, SettlementId id);

/// Of any order of a client. `legs` begin with its own settlement, also if it is a refund or a slice.
PaymentOutcome outcome_of_order(Legs legs);
/// What the one list of all payments calls an order of this flow. Empty: no client orders it.
std::string_view activity_type(Flow flow);

}  // namespace settled
