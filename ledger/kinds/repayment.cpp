// Debits the account that a collection has credited, and pays the customer's wallet. The fee goes back in
// proportion.
#include "domain/settlements/incoming.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/catalogue/payments.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Also gives the order its amount.
Objection cannot_repay(const PlanFacts& facts, SettlementOrder& order, const Settlement& paid) {
  if (paid.order.payee.phone || paid.order.payee.id)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_payment("only_collect_is_refunded", paid.id.text()), say_payment("collected_payment")};
  if ((paid.order.flow != Flow::collection && !comes_unasked(paid.order)) ||
      paid.status != Status::COMPLETED || paid.compensated_by)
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
  const bool is_whole = s.order.amount == paid.order.amount;
  if (comes_unasked(paid.order) && is_whole)
    s.order.metadata = JsonObject{}.text(returns_member, paid.bank_reference).done();
  if (paid.order.flow == Flow::not_credited) {
    s.debit_account = paid.credit_account;
    if (is_whole) return std::nullopt;
    return Refusal{Errc::invalid_value, input::amount, say_incoming("returns_whole"),
                   say_decision("leave_it_out")};
  }
  if (auto refusal = take(s.debit_account, usable_named_account(facts, s.order))) return refusal;
  const auto given_back = paid.refunded + paid.returned;
  take_part_of_fee(s, paid, given_back + s.order.amount.minor, given_back);
  return std::nullopt;
}

Objection cannot_repay_late(const PlanFacts& facts, const Settlement& repayment,
                            const Settlement& collection) {
  auto again = repayment.order;
  return cannot_repay(facts, again, collection);
}
}  // namespace settled
