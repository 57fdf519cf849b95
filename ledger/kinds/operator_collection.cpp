// Debits our account at the payer's operator, and credits the transit account. It is taken only if its money
// can go on.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
Objection no_way_on(const PlanFacts& facts, const Settlement& collection) {
  Settlement on = collection;
  on.order.flow = Flow::operator_payout;
  Draft draft{on};
  if (auto refusal = plan(facts, draft)) return refusal;
  // At the same operator the payer's own money pays. In quarantine the payer may have been asked already.
  if (on.order.payee.bank == on.order.payer.bank || facts.settings.quarantined()) return std::nullopt;
  if (facts.funds.spendable(facts.core.accounts().at(on.credit_account), on) >= on.order.amount.minor)
    return std::nullopt;
  return Refusal{Errc::operator_funds, "/amount", say_control("cannot_pay_on", on.order.payee.bank),
                 say_control("later_or_less")};
}
}  // namespace

Objection plan_operator_collection(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  const SettlementOrder& order = s.order;
  const bool first_try = !order.parent;
  if (first_try && !order.owner.empty() && !facts.core.accounts().has_wallets(order.owner))
    return Refusal{Errc::forbidden, "/type", say_payment("owns_no_wallet", order.owner)};
  if (auto refusal = over_an_operator(facts, draft)) return refusal;
  if (auto refusal = first_try ? no_way_on(facts, s) : std::nullopt) return refusal;
  s.credit_account = transit_account(facts, s);
  return too_much_for(facts.core.accounts().at(s.debit_account), order.amount);
}
}  // namespace settled
