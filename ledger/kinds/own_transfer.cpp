// Debits own_transit, and credits the account of ours that pays.
#include "domain/bank.hpp"
#include "domain/books/own_account.hpp"
#include "domain/input.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {
namespace {
/// Gives the order the beneficiary that a bank must pay.
Objection address_to_bank(const PlanFacts& facts, SettlementOrder& order) {
  const Account to = facts.core.accounts().whole(facts.core.accounts().at(order.payee.account));
  const OwnAccount own = own_account_at(facts.records.records(), to.id, facts.settings.clock());
  order.payee = own.pay_in.id ? own.pay_in
                              : Party{.bank = to.bank,
                                      .id = facts.slicer.number_of(to.id),
                                      .name = to.name.empty() ? "Own account" : to.name};
  order.payee.account = to.id;
  order.payout.address = own.address.stored();
  if (!order.payee.id || !bic_from(order.payee.bank))
    return Refusal{Errc::missing_field, input::to, say_books("no_pay_in", to.id.text()),
                   say_books("pay_in_or_outside")};
  auto refusal = facts.slicer.find_bank(order);
  if (refusal) refusal->field = input::to;
  return refusal;
}
}  // namespace

Objection plan_own_transfer(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  SettlementOrder& order = s.order;
  const Currency currency = order.amount.currency;
  if (facts.settings.quarantined())
    return Refusal{Errc::illegal_transition, "", say_books("not_in_quarantine")};
  for (const auto& [side, field] : {std::pair(&order.payer, input::from), {&order.payee, input::to}}) {
    if (auto refusal = not_at_a_bank(facts.core, side->account, currency, field)) return refusal;
    side->bank = facts.core.accounts().at(side->account).bank();
  }
  if (order.payer.account == order.payee.account)
    return Refusal{Errc::invalid_value, input::to, say_books("same_own_account"),
                   say_account("another_account")};

  const AccountRow& from = facts.core.accounts().at(order.payer.account);
  s.credit_account = from.id;
  s.debit_account = facts.core.house_account(AccountKind::own_transit, currency).value_or(AccountId{});
  s.queue_if_short = false;
  const auto free = facts.funds.spendable(from, s) - facts.open.slices().due(from.id, s.created_at);
  if (free < order.amount.minor)
    return Refusal{Errc::insufficient_funds, input::amount,
                   say_books("own_account_has", from.id.text(),
                             format_for_people(std::max<std::int64_t>(0, free), currency)),
                   say_books("a_smaller_amount")};
  if (needs_no_rail(order)) {
    s.bank_reference = order.obligation_id;
    return std::nullopt;
  }

  if (auto refusal = address_to_bank(facts, order)) return refusal;
  order.payer.name = facts.core.accounts().whole(from).name;
  const auto way = facts.slicer.cut({.order = order}, 1);
  if (!way && way.refusal().code == Errc::no_rail)
    return Refusal{Errc::no_rail, input::from,
                   say_books("own_no_connector", from.id.text(), order.payee.bank, to_string(order.method)),
                   say_books("connector_or_outside")};
  if (!way) return way.refusal();
  facts.slicer.apply(way->front(), s);
  return std::nullopt;
}
}  // namespace settled
