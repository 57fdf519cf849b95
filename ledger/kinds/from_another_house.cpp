// Debits our position at the scheme, and credits the named wallet and the fee. If there is no such wallet,
// the credit account stays empty.
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/accounts.hpp"

namespace settled {
Objection plan_from_another_house(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  SettlementOrder& order = s.order;
  const Currency currency = order.amount.currency;
  const AccountTable& accounts = facts.core.accounts();
  for (const AccountId id : facts.core.nostros(order.payer.bank, currency))
    if (!s.debit_account && accounts.at(id).status == AccountStatus::open) s.debit_account = id;
  if (!s.debit_account)
    return Refusal{Errc::no_rail, "", say_account("no_nostro", order.payer.bank, currency.code())};

  const AccountRow* payee =
      order.payee.phone ? accounts.wallet(order.payee.phone, currency) : accounts.find(order.payee.account);
  order.payee = {};
  if (payee && of_a_customer(payee->kind) && payee->currency == currency) {
    s.credit_account = order.payee.account = payee->id;
    order.owner = accounts.owner(payee);
    // The money comes in any case. So a payment that is too small for its fee is free.
    static_cast<void>(charge(facts, s, Charged::incoming));
  }
  return too_much_for(accounts.at(s.debit_account), order.amount);
}

}  // namespace settled
