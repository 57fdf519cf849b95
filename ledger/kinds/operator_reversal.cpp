// Debits the transit account, and credits our account at the operator that the money came from.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_operator_reversal(const PlanFacts& facts, Draft& draft) {
  return from_transit_to_a_wallet(facts, draft);
}
}  // namespace settled
