// Debits the transit account, and credits our nostro at the payee's bank. It has no fee.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_bank_payout(const PlanFacts& facts, Draft& draft) {
  return from_transit_to_a_bank(facts, draft);
}
}  // namespace settled
