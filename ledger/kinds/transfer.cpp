// Debits the sender's wallet, or the account that pays a file. Credits the receiver's wallet and the fee.
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/accounts.hpp"

namespace settled {
namespace {
Result<AccountId> open_wallet(const PlanFacts& facts, PhoneNumber phone, Currency currency,
                              const char* field) {
  const AccountRow* wallet = facts.core.accounts().wallet(phone, currency);
  if (!wallet)
    return Refusal{Errc::unknown_account, field, say_account("no_wallet", phone.text(), currency.code()),
                   say_account("number_with_wallet")};
  if (wallet->status != AccountStatus::open)
    return Refusal{Errc::account_closed, field, say_account("wallet_closed", phone.text()),
                   say_account("open_wallet")};
  return wallet->id;
}

/// The payment scheme that reaches a receiver without a wallet here. Null: it has one, or no scheme reaches
/// it.
const Operator* scheme_for(const PlanFacts& facts, const SettlementOrder& order) {
  const Currency currency = order.amount.currency;
  if (facts.core.accounts().wallet(order.payee.phone, currency)) return nullptr;
  // A scheme has no numbers of its own. We take part in it if we have a position there.
  for (const Operator& one : facts.routes.operators_now())
    if (one.prefixes.empty() && fit(one, order.payee.phone) &&
        !facts.core.nostros(one.code, currency).empty())
      return &one;
  return nullptr;
}
}  // namespace

Objection plan_transfer(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  SettlementOrder& order = s.order;
  const bool named = static_cast<bool>(order.payer.account);
  const AccountRow* sender =
      named ? nullptr : facts.core.accounts().wallet(order.payer.phone, order.amount.currency);
  if (auto refusal =
          named ? claim_named_account(facts, order)
                : claim_account(facts, order, sender, input::sender_number, order.payer.phone.text()))
    return refusal;
  if (const Operator* scheme =
          sender && sender->status == AccountStatus::open ? scheme_for(facts, order) : nullptr) {
    order.flow = Flow::to_another_house;
    order.payer.account = sender->id;
    order.payee.bank = scheme->code;
    return plan(facts, draft);
  }
  if (auto refusal = take(s.debit_account, named ? usable_named_account(facts, order)
                                                 : open_wallet(facts, order.payer.phone,
                                                               order.amount.currency, input::sender_number)))
    return refusal;
  if (auto refusal = take(s.credit_account, open_wallet(facts, order.payee.phone, order.amount.currency,
                                                        input::receiver_number)))
    return refusal;
  if (auto refusal = facts.funds.beyond_senders_tier(s)) return refusal;
  return charge(facts, s, Charged::transfer);
}
}  // namespace settled
