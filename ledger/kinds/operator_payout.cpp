// Debits the transit account, and credits our account at the payee's operator. The fee comes out of what was
// collected, so it is earned only when the payee is paid.
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_operator_payout(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  // The price is that of the moment when the payer was asked. Each further try keeps it.
  Settlement priced = draft.before ? *draft.before : s;
  if (!draft.before || collects(priced.order))
    if (auto refusal = charge(facts, priced, Charged::between_operators)) return refusal;
  take_whole_fee(s, priced);
  // The amount of a settlement is what its operator pays.
  s.order.amount.minor -= s.fee;
  s.payee_pays_fee = false;
  return from_transit_to_a_wallet(facts, draft);
}
}  // namespace settled
