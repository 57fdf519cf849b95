// Debits the account that a collection has credited, and pays the customer's wallet. The fee goes back in
// proportion.
#include "domain/wallets/fees.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/payments.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Also gives the order its amount.
Objection cannot_repay(const PlanFacts& facts, SettlementOrder& order, const Settlement& paid) {
  if (paid.order.payee.phone || paid.order.payee.id)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_payment("only_collect_is_refunded", paid.id.text()), say_payment("collected_payment")};
  if (paid.order.flow != Flow::collection || paid.status != Status::COMPLETED || paid.compensated_by)
    return Refusal{
        Errc::illegal_transition, input::subject,
        say_payment("no_repayment", paid.id.text(), to_string(paid.order.kind()), to_string(paid.status)),
        say_payment("collected_payment")};
  return take_next_refund(facts, order, paid);
}
}  // namespace

Objection plan_repayment(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  const Settlement& paid = draft.original;
  if (auto refusal = claim_refund(s.order, paid, paid.order.owner)) return refusal;
  if (auto refusal = cannot_repay(facts, s.order, paid)) return refusal;
  if (auto refusal = leaves_too_little(facts, s.order, paid)) return refusal;
  s.order.parent = paid.id;
  s.order.obligation_id = paid.order.obligation_id;
  s.order.payer = paid.order.payee;
  s.order.payee = paid.order.payer;
  if (auto refusal = over_an_operator(facts, draft)) return refusal;
  if (auto refusal = take(s.debit_account, usable_named_account(facts, s.order))) return refusal;
  s.fee =
      -refunded_fee(paid.fee, paid.order.amount.minor, paid.refunded, paid.refunded + s.order.amount.minor);
  if (s.fee != 0) s.fee_account = paid.fee_account;
  return std::nullopt;
}

Objection cannot_repay_late(const PlanFacts& facts, const Settlement& repayment,
                            const Settlement& collection) {
  auto again = repayment.order;
  return cannot_repay(facts, again, collection);
}
}  // namespace settled
