// Debits our nostro at the payer's bank, and credits the transit account. It is taken only if its money can
// go on.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_bank_collection(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  const SettlementOrder& order = s.order;
  auto on = order;
  on.flow = Flow::bank_payout;
  if (facts.settings.connector_for(on).empty()) return no_connector(order);
  if (auto pays_on = nostro_at(facts.core, order.payee.bank, input::payee_bank, order.amount); !pays_on)
    return std::move(pays_on.refusal());
  s.credit_account = transit_account(facts, s);
  if (auto refusal = take(s.debit_account, nostro_at(facts.core, order.payer.bank, input::payer_bank,
                                                     {0, order.amount.currency})))
    return refusal;
  return too_much_for(facts.core.accounts().at(s.debit_account), order.amount);
}
}  // namespace settled
