#include "ledger/kinds/plan_steps.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
bool claim(SettlementOrder& order, std::string_view owner) {
  if (order.owner.empty()) order.owner = owner;
  return order.owner == owner;
}
}  // namespace

Objection take(AccountId& place, Result<AccountId> found) {
  if (!found) return std::move(found.refusal());
  place = *found;
  return std::nullopt;
}

AccountId transit_account(const PlanFacts& facts, const Settlement& s) {
  return facts.core.house_account(AccountKind::transit, s.order.amount.currency).value_or(AccountId{});
}

Objection claim_account(const PlanFacts& facts, SettlementOrder& order, const AccountRow* account,
                        const char* field, const std::string& name) {
  if (claim(order, facts.core.accounts().owner(account))) return std::nullopt;
  // The same answer for a wallet of another participant and for one that does not exist.
  return Refusal{Errc::forbidden, field,
                 say_payment("not_your_wallet", name, order.owner, order.amount.currency.code()),
                 say_payment("an_own_wallet")};
}

Objection claim_named_account(const PlanFacts& facts, SettlementOrder& order) {
  const AccountId id = named_account(order);
  return claim_account(facts, order, facts.core.accounts().find(id), input::account, id.text());
}

Objection claim_refund(SettlementOrder& order, const Settlement& paid, const std::string& holder) {
  if (claim(order, holder)) return std::nullopt;
  if (order.owner == paid.order.owner)
    return Refusal{Errc::forbidden, input::subject, say_payment("receiver_refunds")};
  return Refusal{Errc::not_found, input::subject, say_account("no_transfer")};
}

Result<AccountId> usable_named_account(const PlanFacts& facts, const SettlementOrder& order) {
  const AccountId id = named_account(order);
  const AccountRow* own = facts.core.accounts().find(id);
  if (!own)
    return Refusal{Errc::unknown_account, input::account, say_payment("no_such_payment_account", id.text())};
  if (own->kind != AccountKind::wallet && own->kind != AccountKind::vostro)
    return Refusal{Errc::invalid_value, input::account,
                   say_payment("not_for_payments", id.text(), to_string(own->kind)),
                   say_payment("wallet_or_vostro")};
  if (own->currency != order.amount.currency)
    return Refusal{Errc::currency_mismatch, input::currency,
                   say_payment("payment_account_currency", own->currency.code()),
                   verbatim(std::string(own->currency.code()))};
  if (own->status != AccountStatus::open)
    return Refusal{Errc::account_closed, input::account, say_account("this_account_closed", id.text())};
  return id;
}

Objection charge(const PlanFacts& facts, Settlement& s, Charged what) {
  const Records& records = facts.records.records();
  const auto& accounts = facts.core.accounts();
  const std::string payee(what == Charged::transfer ? accounts.owner(accounts.find(s.credit_account)) : "");
  auto fee = fee_for(records, s.order.amount, s.created_at, what,
                     whose_price(records, s.order.amount.currency, s.created_at, what, s.order.owner, payee));
  if (!fee) return std::move(fee.refusal());
  s.fee = fee->minor;
  s.payee_pays_fee = fee->payee_pays;
  s.tax = fee->tax;
  const auto own = [&](AccountKind kind) {
    return facts.core.house_account(kind, s.order.amount.currency).value_or(AccountId{});
  };
  if (s.fee != s.tax) s.fee_account = own(AccountKind::fee);
  if (s.tax != 0) s.tax_account = own(AccountKind::tax);
  return std::nullopt;
}

Objection take_refund_amount(SettlementOrder& order, const Settlement& paid) {
  const auto left = refundable(paid);
  const Currency currency = paid.order.amount.currency;
  if (left <= 0)
    return Refusal{Errc::already_resolved, input::subject,
                   paid.returned == 0 ? say_account("refunded_in_full", paid.id.text())
                                      : say_merchant("sale_was_reversed", paid.id.text())};
  Money& amount = order.amount;
  if (amount.minor == 0) amount = {left, currency};
  if (amount.currency != currency)
    return Refusal{Errc::currency_mismatch, input::currency,
                   say_account("transfer_currency", currency.code()), verbatim(std::string(currency.code()))};
  if (amount.minor > left)
    return Refusal{Errc::amount_above_max, input::amount,
                   say_account("refund_too_large", format_for_people(amount.minor, currency),
                               format_for_people(left, currency)),
                   say("at_most", format_amount(left, currency))};
  return std::nullopt;
}

// One after the other, so that the parts of the fee add up to the fee.
Objection take_next_refund(const PlanFacts& facts, SettlementOrder& order, const Settlement& paid) {
  if (const auto other = facts.open.opened_after(paid.id); other->id)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_payment("refund_under_way", other->id.text()), say_payment("after_that_refund")};
  return take_refund_amount(order, paid);
}

Objection leaves_too_little(const PlanFacts& facts, const SettlementOrder& order, const Settlement& paid) {
  const Currency currency = order.amount.currency;
  const auto left = refundable(paid), rest = left - order.amount.minor;
  for (const Operator& one : facts.routes.operators_now())
    if ((one.code == paid.order.payer.bank || one.code == paid.order.payee.bank) && rest != 0 &&
        rest < one.min)
      return Refusal{
          Errc::amount_below_min, input::amount,
          say_control("rest_too_small", format_for_people(rest, currency), one.code,
                      format_for_people(one.min, currency)),
          say_control("all_or_less", format_amount(std::max<std::int64_t>(0, left - one.min), currency))};
  return std::nullopt;
}

Objection no_way_on(const PlanFacts& facts, const Settlement& collection) {
  Settlement on = collection;
  on.order.flow = row_of(on.order.flow).if_paid.value();
  Draft draft{on};
  if (auto refusal = plan(facts, draft)) return refusal;
  // At the same operator the payer's own money pays. During a recovery the payer may have been asked already.
  if (on.order.payee.bank == on.order.payer.bank || facts.settings.recovering()) return std::nullopt;
  // A refund, too, must fit into the participant's share. Once it is collected, it is paid in any case.
  on.order.flow = Flow::operator_payout;
  if (facts.funds.spendable(facts.core.accounts().at(on.credit_account), on) >= on.order.amount.minor)
    return std::nullopt;
  return Refusal{Errc::operator_funds, input::amount, say_control("cannot_pay_on", on.order.payee.bank),
                 say_control("later_or_less")};
}

Objection over_an_operator(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  auto way = facts.routes.choose_route(s, draft.full_rails);
  if (!way) return std::move(way.refusal());
  draft.route = std::move(*way);
  // The account that can pay, if there are several.
  const AccountRow* outside = nullptr;
  for (const AccountId id : facts.core.nostros(outer_party(s.order).bank, s.order.amount.currency))
    if (const auto& a = facts.core.accounts().at(id);
        a.status == AccountStatus::open && (!outside || available(a) > available(*outside)))
      outside = &a;
  ensure(outside != nullptr, "a way was chosen that has an account");
  (collects(s.order) ? s.debit_account : s.credit_account) = outside->id;
  return std::nullopt;
}

Objection pay_out_to_a_wallet(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  if (auto refusal = claim_named_account(facts, s.order)) return refusal;
  if (auto refusal = over_an_operator(facts, draft)) return refusal;
  if (auto refusal = take(s.debit_account, usable_named_account(facts, s.order))) return refusal;
  if (auto refusal = facts.funds.beyond_senders_tier(s)) return refusal;
  return charge(facts, s, Charged::payout);
}

Objection from_transit_to_a_wallet(const PlanFacts& facts, Draft& draft) {
  draft.s.debit_account = transit_account(facts, draft.s);
  return over_an_operator(facts, draft);
}

Objection from_transit_to_a_bank(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  s.connector = facts.settings.connector_for(s.order);
  s.debit_account = transit_account(facts, s);
  return take(s.credit_account, nostro_at(facts.core, s.order.payee.bank, input::payee_bank, s.order.amount));
}
}  // namespace settled
