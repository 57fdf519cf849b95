// Debits our account at the payer's operator, and credits the transit account. It is taken only if its money
// can go on.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {

Objection plan_operator_collection(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  const SettlementOrder& order = s.order;
  const bool first_try = !order.parent;
  if (first_try && !order.owner.empty() && !facts.core.accounts().has_wallets(order.owner))
    return Refusal{Errc::forbidden, input::type, say_payment("owns_no_wallet", order.owner)};
  if (auto refusal = over_an_operator(facts, draft)) return refusal;
  if (auto refusal = first_try ? no_way_on(facts, s) : std::nullopt) return refusal;
  s.credit_account = transit_account(facts, s);
  return too_much_for(facts.core.accounts().at(s.debit_account), order.amount);
}
}  // namespace settled
