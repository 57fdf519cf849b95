// Debits our account at the payer's operator, and credits the named account and the fee.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_collection(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  if (auto refusal = claim_named_account(facts, s.order)) return refusal;
  if (auto refusal = over_an_operator(facts, draft)) return refusal;
  if (auto refusal = take(s.credit_account, usable_named_account(facts, s.order))) return refusal;
  if (auto refusal = facts.funds.beyond_receivers_tier(s, input::account)) return refusal;
  if (auto refusal = charge(facts, s, Charged::collection)) return refusal;
  return too_much_for(facts.core.accounts().at(s.debit_account), s.order.amount);
}
}  // namespace settled
