#include "domain/settlements/payment_legs.hpp"

#include <algorithm>

namespace settled {
namespace {
bool stays_paid(const Settlement& leg) { return leg.status == Status::COMPLETED && !leg.compensated_by; }

/// Follows `first` to the end of its payment or refund.
const Settlement& end_of_chain(Legs legs, const Settlement& first) {
  const Settlement* last = &first;
  // Money that has left transit has arrived. If that was booked late, the settlement after it was cancelled.
  while (!stays_paid(*last) || !out_of_transit(last->order)) {
    const auto follower = std::find_if(legs.rbegin(), legs.rend(), [&](const Settlement& leg) {
      return leg.order.parent == last->id && !gives_back(leg.order);
    });
    if (follower == legs.rend()) break;
    last = &*follower;
  }
  return *last;
}

PaymentOutcome outcome_in_state(std::string_view state, const Settlement& deciding) {
  using enum PaymentOutcome;
  if (state == "CONFIRMED") return succeeded;
  if (state == "REFUNDED") return reversed;
  if (state == "FAILED" || state == "EXPIRED" || state == "CANCELLED") return failed;
  return deciding.unknown_since != 0 ? in_doubt : pending;
}
}  // namespace

const Settlement& last_leg(Legs legs) { return end_of_chain(legs, legs.front()); }

std::string_view payment_state(Legs legs) {
  const Settlement& last = last_leg(legs);
  if (last.failure_code == to_string(Errc::booked_elsewhere)) return "FAILED";
  if (reverses(last.order)) return last.status == Status::COMPLETED ? "REFUNDED" : "PROCESSING";
  // The customer has paid, and the payee does not have the money yet.
  if (last.status == Status::COMPLETED ? into_transit(last.order) : out_of_transit(last.order))
    return "PROCESSING";
  const auto has_not_arrived = [](const Settlement& leg) {
    return leg.order.flow == Flow::refund_payout &&
           (!final_status(leg.status) || leg.failure_code == to_string(Errc::booked_elsewhere));
  };
  return std::ranges::any_of(legs, has_not_arrived) ? "CONFIRMED" : public_state(last);
}

PaymentOutcome payment_outcome(Legs legs) { return outcome_in_state(payment_state(legs), last_leg(legs)); }

const Settlement& refundable_leg(Legs legs) {
  const auto paid = std::ranges::find_if(legs, [](const Settlement& leg) {
    return leg.status == Status::COMPLETED &&
           (comes_to_a_wallet(leg.order) || leg.order.flow == Flow::operator_payout);
  });
  return paid == legs.end() ? legs.front() : *paid;
}

std::string_view RefundLegs::state() const {
  if (&first == &last) return public_state(first);
  if (last.order.flow == Flow::refund_reversal)
    return first.failure_code == to_string(Errc::expired) ? "EXPIRED" : "FAILED";
  return final_status(last.status) ? public_state(last.status) : "PROCESSING";
}

PaymentOutcome RefundLegs::outcome() const { return outcome_in_state(state(), deciding()); }

std::optional<RefundLegs> refund_in(Legs legs, SettlementId id) {
  const auto leg = std::ranges::find(legs, id, &Settlement::id);
  if (leg == legs.end() || !of_a_refund(leg->order)) return std::nullopt;
  if (!gives_back(leg->order)) return refund_in(legs, leg->order.parent);
  return RefundLegs{*leg, end_of_chain(legs, *leg)};
}

PaymentOutcome outcome_of_order(Legs legs) {
  const Settlement& first = legs.front();
  if (legs.size() == 1) return outcome_of(first);
  if (gives_back(first.order)) return RefundLegs{first, last_leg(legs)}.outcome();
  if (!is_slice(first.order)) return payment_outcome(legs);
  OutcomeOfParts parts;
  for (const Settlement& leg : legs)
    parts.add(outcome_of(leg), std::ranges::none_of(legs, [&](const Settlement& next) {
                return next.order.parent == leg.id;
              }));
  return parts.get();
}

std::string_view activity_type(Flow flow) {
  const FlowRow& row = row_of(flow);
  if (row.gives_back) return "refund";
  if (row.transit == ViaTransit::out || row.kind == OrderKind::own_transfer) return "";
  if (row.carrier == Carrier::banks) return "settlement";
  if (row.carrier == Carrier::treasury) return "payout";
  if (row.carrier == Carrier::ledger || flow == Flow::to_another_house) return "wallet_transfer";
  if (flow == Flow::operator_collection) return "transfer";
  return row.kind == OrderKind::collection ? "collect" : "disburse";
}
}  // namespace settled
