#include "domain/settlements/kinds.hpp"

#include "domain/rails/rail.hpp"
#include "domain/settlements/tries.hpp"

#include <utility>

namespace settled {
std::string bank_field(const SettlementOrder& order, const Party& side) {
  return stays_inside(order) && side.phone ? side.phone.text() : side.bank;
}

bool abandoned(const Settlement& s) {
  return s.status == Status::ROLLED_BACK && needs_approval(s.order) &&
         s.last_outcome == to_string(Outcome::accepted);
}

bool is_recalled_refund(const Settlement& s) {
  return s.order.flow == Flow::refund_collection && s.stopped == Stop::recalled;
}

std::optional<SettlementOrder> successor_of(const Settlement& s, bool booked_late) {
  const bool paid = s.status == Status::COMPLETED && !s.compensated_by;
  const FlowRow& row = row_of(s.order.flow);
  const auto flow = !paid                                                        ? row.if_unpaid
                    : (booked_late || is_recalled_refund(s)) && row.if_paid_late ? row.if_paid_late
                                                                                 : row.if_paid;
  if (!flow) return std::nullopt;
  SettlementOrder order = s.order;
  order.flow = *flow;
  order.parent = s.id;
  order.amount.minor = gross_amount(s);
  order.tried.clear();
  order.first_try = {};
  if (turns_round(order) && !reverses(s.order)) std::swap(order.payer, order.payee);
  return order;
}

SettlementOrder next_try_of(const Settlement& s) {
  auto order = s.order;
  order.parent = s.id;
  order.amount.minor = gross_amount(s);
  order.tried.append(s.connector).append(1, ' ');
  if (has_tries(order)) order.first_try = first_try_of(s);
  if (at_operators(order) && !order.named_operator) outer_party(order).bank.clear();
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
  if (s.compensated_by) return collects(s.order) || s.order.flow == Flow::repayment ? "FAILED" : "REFUNDED";
  if (s.refunded + s.returned != 0 && s.refunded + s.returned == s.order.amount.minor) return "REFUNDED";
  if (s.failure_code == to_string(Errc::expired)) return "EXPIRED";
  if (s.failure_code == to_string(Errc::cancelled)) return "CANCELLED";
  return public_state(s.status);
}

std::string successor_key(const Settlement& s) { return "after " + s.reference; }
}  // namespace settled
