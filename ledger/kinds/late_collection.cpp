// A collection whose customer has paid after its end. Its client does not wait for the money, so the transit
// account gets it, without a fee.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_late_collection(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  s.order.payee.account = {};
  s.credit_account = transit_account(facts, s);
  s.fee = s.tax = 0;
  s.payee_pays_fee = false;
  s.fee_account = s.tax_account = {};
  return std::nullopt;
}
}  // namespace settled
