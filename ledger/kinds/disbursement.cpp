// Debits the named account, and credits our account at the payee's operator and the fee.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_disbursement(const PlanFacts& facts, Draft& draft) {
  return pay_out_to_a_wallet(facts, draft);
}
}  // namespace settled
