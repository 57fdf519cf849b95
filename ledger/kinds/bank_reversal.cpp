// Debits the transit account, and credits our nostro at the bank that the money came from.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_bank_reversal(const PlanFacts& facts, Draft& draft) {
  return from_transit_to_a_bank(facts, draft);
}
}  // namespace settled
