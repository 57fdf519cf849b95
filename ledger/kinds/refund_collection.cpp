// Asks the payee of a transfer over operators to pay back what has arrived: debits our account at that
// operator, and credits the transit account. The transfer was made, so its fee stays.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {

Objection plan_refund_collection(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  const Settlement& paid = draft.original;
  if (auto refusal = claim_refund(s.order, paid, paid.order.owner)) return refusal;
  if (paid.order.flow != Flow::operator_payout || paid.status != Status::COMPLETED || paid.compensated_by)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_payment("transfer_not_arrived", paid.id.text()), say_payment("collected_payment")};
  if (auto refusal = take_next_refund(facts, s.order, paid)) return refusal;
  if (auto refusal = leaves_too_little(facts, s.order, paid)) return refusal;
  s.order.parent = paid.id;
  s.order.obligation_id = paid.order.obligation_id;
  s.order.metadata = paid.order.metadata;  // its names are screened again
  s.order.payer = paid.order.payee;
  s.order.payee = paid.order.payer;
  if (auto refusal = over_an_operator(facts, draft)) return refusal;
  if (auto refusal = no_way_on(facts, s)) return refusal;
  s.credit_account = transit_account(facts, s);
  return too_much_for(facts.core.accounts().at(s.debit_account), s.order.amount);
}
}  // namespace settled
