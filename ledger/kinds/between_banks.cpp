// Debits the payer's vostro. Credits our nostro at the payee's bank or, on us, the payee's vostro.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"

namespace settled {

Objection plan_between_banks(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  if (auto refusal = take(s.debit_account, payer_vostro(facts.core, s.order))) return refusal;
  return take(s.credit_account,
              draft.on_us ? payee_vostro(facts.core, s.order)
                          : nostro_at(facts.core, s.order.payee.bank, input::payee_bank, s.order.amount));
}
}  // namespace settled
