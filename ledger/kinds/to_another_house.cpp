// Debits the sender's wallet, and credits our position at the payment scheme and the fee of a payout.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_to_another_house(const PlanFacts& facts, Draft& draft) {
  return pay_out_to_a_wallet(facts, draft);
}
}  // namespace settled
