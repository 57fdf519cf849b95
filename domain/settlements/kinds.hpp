// Questions about an order that its flow answers (domain/settlements/flow.hpp), and what follows when a
// settlement has ended.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

inline bool stays_inside(const SettlementOrder& order) {
  return row_of(order.flow).carrier == Carrier::ledger;
}
/// One commit settles it.
inline bool needs_no_rail(const SettlementOrder& order) {
  return stays_inside(order) || row_of(order.flow).carrier == Carrier::people;
}
inline bool is_own_transfer(const SettlementOrder& order) { return order.kind() == OrderKind::own_transfer; }
inline bool among_banks(const SettlementOrder& order) { return row_of(order.flow).carrier == Carrier::banks; }
inline bool from_treasury(const SettlementOrder& order) {
  return row_of(order.flow).carrier == Carrier::treasury;
}
inline bool has_window(const SettlementOrder& order) { return among_banks(order) || from_treasury(order); }
inline bool at_operators(const SettlementOrder& order) {
  return row_of(order.flow).carrier == Carrier::operators;
}
inline bool pays_beneficiary(const SettlementOrder& order) { return row_of(order.flow).pays_beneficiary; }
inline bool review_outlasts_window(const SettlementOrder& order) {
  return row_of(order.flow).review_outlasts_window;
}
inline bool is_slice(const SettlementOrder& order) { return row_of(order.flow).is_slice; }
/// The connector of settlements that stay inside: none takes part.
inline constexpr std::string_view house_connector = "house";

/// Money comes in.
inline bool collects(const SettlementOrder& order) { return order.kind() == OrderKind::collection; }
/// Money in transit goes back to a payer. No client has ordered it, and it never gives up.
inline bool reverses(const SettlementOrder& order) { return order.kind() == OrderKind::reversal; }
/// And it leaves by the account of ours on which it came in.
inline bool turns_round(const SettlementOrder& order) {
  return reverses(order) && order.flow != Flow::refund_payout;
}
inline bool gives_back(const SettlementOrder& order) { return row_of(order.flow).gives_back; }
inline bool of_a_refund(const SettlementOrder& order) {
  return gives_back(order) || row_of(order.flow).follows_refund;
}
inline bool pays_obligation(const SettlementOrder& order) { return row_of(order.flow).pays_obligation; }
inline bool into_transit(const SettlementOrder& order) {
  return row_of(order.flow).transit == ViaTransit::in;
}
inline bool out_of_transit(const SettlementOrder& order) {
  return row_of(order.flow).transit == ViaTransit::out;
}
/// The amount before a fee was taken out of it in transit.
inline std::int64_t gross_amount(const Settlement& s) {
  return s.order.amount.minor + (out_of_transit(s.order) ? s.fee : 0);
}
inline bool comes_unasked(const SettlementOrder& order) { return row_of(order.flow).comes_unasked; }
inline bool fills_a_float(const SettlementOrder& order) { return collects(order) && at_operators(order); }
/// It brings money from outside to the account that it names.
inline bool comes_to_a_wallet(const SettlementOrder& order) {
  return order.flow == Flow::collection || order.flow == Flow::from_another_house;
}
/// Returns what refunds and reversals have left of a payment.
inline std::int64_t refundable(const Settlement& s) { return s.order.amount.minor - s.refunded - s.returned; }
/// A customer has to approve it at an operator.
inline bool needs_approval(const SettlementOrder& order) {
  return fills_a_float(order) && !comes_unasked(order);
}
/// It takes money from transit on to the payee.
inline bool is_second_leg(const Settlement& s) { return out_of_transit(s.order) && !reverses(s.order); }
/// Its end may open another settlement.
inline bool has_successors(const SettlementOrder& order) {
  const FlowRow& row = row_of(order.flow);
  return row.if_paid || row.if_unpaid || row.tries_elsewhere;
}
/// A client has sent it as a transfer. Its obligation_id is its transfer_id, or empty.
inline bool is_transfer(const SettlementOrder& order) {
  return !order.job && (order.flow == Flow::transfer || order.flow == Flow::to_another_house);
}

/// The owner of an account here sends its own money. That counts for its ceilings.
inline bool is_spending(const SettlementOrder& order) {
  return order.flow == Flow::transfer || (order.kind() == OrderKind::payout && !out_of_transit(order));
}

/// The side whose bank or operator the connector talks to.
inline const Party& outer_party(const SettlementOrder& order) {
  return collects(order) ? order.payer : order.payee;
}
inline Party& outer_party(SettlementOrder& order) { return collects(order) ? order.payer : order.payee; }
/// The side whose account the client has named: it gets a collection or an own transfer, or it pays.
auto& named_side(auto& order) {
  return collects(order) || is_own_transfer(order) ? order.payee : order.payer;
}
/// None: the flow finds the accounts.
inline AccountId named_account(const SettlementOrder& order) { return named_side(order).account; }
/// A side of the order as the fields from_bank and to_bank show it: its bank or operator. Inside this ledger,
/// the number of its wallet.
std::string bank_field(const SettlementOrder& order, const Party& side);

/// True if we gave it up while its operator still waited for the customer, who may approve it yet.
bool abandoned(const Settlement& s);
/// If its customer still pays it, that money goes back, as if it had come too late.
bool is_recalled_refund(const Settlement& s);

/// The order that the commit opens which ends or compensates `s`. Nothing: the money has arrived, or it never
/// left its payer. `booked_late`: `s` had failed, and its bank has paid all the same. REQUIRES: `s` is final.
std::optional<SettlementOrder> successor_of(const Settlement& s, bool booked_late = false);
/// The same order for another connector. REQUIRES: a connector has provably not paid it.
SettlementOrder next_try_of(const Settlement& s);

/// The state as the routes of transfers and payments name it: "CONFIRMED", "REFUNDED" …
std::string_view public_state(const Settlement& s);
std::string_view public_state(Status status);

/// Its idempotency key. It is made of the reference, which is made of the key before. So it is the same after
/// a crash, and after a backup was restored. Clients cannot send a key with a blank.
std::string successor_key(const Settlement& s);

}  // namespace settled
