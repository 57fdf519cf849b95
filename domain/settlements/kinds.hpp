// What the kinds of settlements have of their own: what follows when one has ended. Everything else is the
// same for all: states, hold, proof, recovery. ledger/ledger_book_kinds.cpp finds the accounts of each kind.
//
//   collection ── COMPLETED ──► payout ── not paid ──► reversal ── not paid ──► reversal …
//        └─ paid after we gave it up, and booked late ──► reversal
//
// With an account of this ledger, a collection ends there, and a payout begins there: then nothing follows.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace settled {

/// True if payer and payee always have their accounts in our ledger, so that one commit settles it.
constexpr bool stays_inside(OrderKind kind) {
  return kind == OrderKind::transfer || kind == OrderKind::refund;
}
/// The connector of such settlements: none takes part.
inline constexpr std::string_view house_connector = "house";

/// True if money may be on its way on when a settlement of this kind has ended.
constexpr bool has_successors(OrderKind kind) {
  return kind == OrderKind::collection || kind == OrderKind::payout || kind == OrderKind::reversal;
}

/// True if a wallet at an operator pays it or gets it. Then the ledger chooses the way (domain/wallets/way.hpp).
inline bool at_operators(const SettlementOrder& order) {
  return order.payer_phone || order.payee_phone || order.payee_party;
}
/// Banks work in settlement windows. Our ledger and operators of wallets work day and night.
inline bool has_window(const SettlementOrder& order) {
  return !stays_inside(order.kind) && !at_operators(order);
}
/// True for a transfer from a wallet of this ledger to a number at another house. It is recorded as a payout.
inline bool to_another_house(const SettlementOrder& order) {
  return order.kind == OrderKind::payout && order.account && order.payer_phone;
}
/// True for what a client has sent as a transfer. Its obligation_id is its transfer_id, or empty.
inline bool is_transfer(const SettlementOrder& order) {
  return !order.job && !order.parent && (order.kind == OrderKind::transfer || to_another_house(order));
}
/// True if another connector may take it after a refusal. Clients know a refund or a transfer as one
/// settlement, so these end with their first refusal.
inline bool may_go_elsewhere(const SettlementOrder& order) {
  return at_operators(order) && order.kind != OrderKind::repayment && !to_another_house(order);
}
/// True if a customer has to approve it at an operator.
inline bool needs_approval(const SettlementOrder& order) {
  return order.kind == OrderKind::collection && at_operators(order);
}

/// True if we gave it up while its operator still waited for the customer, who may approve it yet.
bool abandoned(const Settlement& s);

/// The order that the commit opens which ends or compensates `s`. Nothing: the money has arrived, or it never
/// left its payer. `booked_late`: `s` had failed, and its bank has paid all the same. REQUIRES: `s` is final.
std::optional<SettlementOrder> successor_of(const Settlement& s, bool booked_late = false);
/// The same order for another connector. REQUIRES: a connector has provably not paid it.
SettlementOrder next_try_of(const Settlement& s);

/// The state as the routes of transfers and payments name it: "CONFIRMED", "REFUNDED" …
std::string_view public_state(const Settlement& s);
std::string_view public_state(Status status);

/// The state of a payment over operators. `legs` are all its settlements, the oldest first. A payment that
/// has just been recorded is INITIATED in its receipt.
std::string_view payment_state(std::span<const Settlement> legs);

/// Its idempotency key. It is made of the reference, which is made of the key before. So it is the same after
/// a crash, and after a backup was restored. Clients cannot send a key with a blank.
std::string successor_key(const Settlement& s);

}  // namespace settled
