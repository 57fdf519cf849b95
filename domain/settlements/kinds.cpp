#include "domain/settlements/kinds.hpp"

#include "domain/rails/rail.hpp"

#include <utility>

namespace settled {
namespace {
SettlementOrder following(const Settlement& s, OrderKind kind) {
  SettlementOrder order = s.order;
  order.kind = kind;
  order.parent = s.id;
  order.tried.clear();
  return order;
}
/// The money goes back to the bank or the wallet that it came from.
SettlementOrder back(const Settlement& s) {
  auto order = following(s, OrderKind::reversal);
  order.account = {};
  if (s.order.kind != OrderKind::reversal) {
    std::swap(order.from_bank, order.to_bank);
    std::swap(order.payer_phone, order.payee_phone);
  }
  return order;
}
}  // namespace

bool abandoned(const Settlement& s) {
  return s.status == Status::ROLLED_BACK && needs_approval(s.order) &&
         s.last_outcome == to_string(Outcome::accepted);
}

std::optional<SettlementOrder> successor_of(const Settlement& s, bool booked_late) {
  const bool paid = s.status == Status::COMPLETED && !s.compensated_by;
  switch (s.order.kind) {
    case OrderKind::settlement:
    case OrderKind::transfer:
    case OrderKind::refund:
    case OrderKind::repayment:
      return std::nullopt;
    case OrderKind::collection:
      if (!paid) return std::nullopt;
      // The client knows it as failed, and has perhaps paid in another way since.
      if (booked_late) return back(s);
      return s.order.account ? std::nullopt : std::optional(following(s, OrderKind::payout));
    case OrderKind::payout:
      return paid || s.order.account ? std::nullopt : std::optional(back(s));
    case OrderKind::reversal:
      return paid ? std::nullopt : std::optional(back(s));
  }
  return std::nullopt;
}

SettlementOrder next_try_of(const Settlement& s) {
  auto order = s.order;
  order.parent = s.id;
  order.tried.append(s.connector).append(1, ' ');
  if (!order.named_operator) (order.kind == OrderKind::collection ? order.from_bank : order.to_bank).clear();
  return order;
}

std::string_view public_state(Status status) {
  switch (status) {
    case Status::VALIDATING:
      return "VALIDATING";
    case Status::PENDING:
    case Status::FUNDS_LOCKED:
      return "PENDING";
    case Status::EXECUTING:
    case Status::CONFIRMING:
      return "PROCESSING";
    case Status::COMPLETED:
      return "CONFIRMED";
    case Status::FAILED:
    case Status::ROLLED_BACK:
      return "FAILED";
  }
  return "";
}

std::string_view public_state(const Settlement& s) {
  // A collection is compensated only if its customer never paid.
  if (s.compensated_by)
    return s.order.kind == OrderKind::collection || s.order.kind == OrderKind::repayment ? "FAILED"
                                                                                         : "REFUNDED";
  if (s.refunded != 0 && s.refunded == s.order.amount.minor) return "REFUNDED";
  if (s.failure_code == to_string(Errc::expired)) return "EXPIRED";
  if (s.failure_code == to_string(Errc::cancelled)) return "CANCELLED";
  return public_state(s.status);
}

std::string_view payment_state(std::span<const Settlement> legs) {
  const Settlement* last = nullptr;
  for (const Settlement& leg : legs)
    if (leg.order.kind != OrderKind::repayment) last = &leg;
  if (!last) return "";
  if (last->failure_code == to_string(Errc::booked_elsewhere)) return "FAILED";
  if (last->order.kind == OrderKind::reversal)
    return last->status == Status::COMPLETED ? "REFUNDED" : "PROCESSING";
  // The customer has paid, and the payee does not have the money yet.
  const bool on_its_way = last->order.kind == OrderKind::payout && !last->order.account;
  if (on_its_way && last->status != Status::COMPLETED) return "PROCESSING";
  if (last->order.kind == OrderKind::collection && !last->order.account && last->status == Status::COMPLETED)
    return "PROCESSING";
  return public_state(*last);
}

std::string successor_key(const Settlement& s) { return "after " + s.reference; }
}  // namespace settled
