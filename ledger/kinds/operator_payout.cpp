// Debits the transit account, and credits our account at the payee's operator. It has no fee.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_operator_payout(const PlanFacts& facts, Draft& draft) {
  return from_transit_to_a_wallet(facts, draft);
}
}  // namespace settled
