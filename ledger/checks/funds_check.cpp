#include "ledger/checks/funds_check.hpp"

#include "domain/merchants/merchant_settlement.hpp"
#include "domain/rules/wallet_limits.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/orders.hpp"

#include <algorithm>

namespace settled {

std::int64_t FundsCheck::reserve_of(const AccountRow& account) const {
  if (account.kind != AccountKind::wallet || core_.accounts().owner(&account).empty()) return 0;
  const auto plan = merchant_plan(records_.records(), account.id, settings_.clock());
  return plan ? plan->reserve : 0;
}

bool FundsCheck::refunds_another(const Settlement& s) const {
  const auto owner_of = [this](AccountId id) { return core_.accounts().owner(core_.accounts().find(id)); };
  return s.order.flow == Flow::repayment ||
         (s.order.flow == Flow::refund && owner_of(s.debit_account) != owner_of(s.credit_account));
}

bool FundsCheck::takes_a_reserve(const Settlement& s) const {
  if (!refunds_another(s)) return false;
  const AccountRow& payer = core_.accounts().at(s.debit_account);
  const auto left = available(payer) - asked_of(payer, s);
  return left >= 0 && left < reserve_of(payer);
}

std::int64_t FundsCheck::spendable(const AccountRow& account, const Settlement& s) const {
  const SettlementOrder& order = s.order;
  if (account.kind == AccountKind::wallet) {
    const bool keeps_reserve = (is_spending(order) || gives_back(order)) && !refunds_another(s);
    return available(account) - core_.debt_of(account.id) - (keeps_reserve ? reserve_of(account) : 0);
  }
  // Money that goes back is what the others leave untouched.
  if (account.kind != AccountKind::nostro || turns_round(order)) return available(account);
  const auto free = available(account) - transit_.kept_from(account.id, s.id);
  if (order.kind() != OrderKind::payout || order.owner.empty() || order.job) return free;
  return shares_.left(order.owner, account.id, free, settings_.operator_share_percent,
                      core_.owned_by_others(order.owner, account.currency), settings_.clock());
}

std::int64_t FundsCheck::left_for_payout(const AccountRow& treasury, const Settlement& payout) const {
  const SettlementOrder& order = payout.order;
  const Micros now = settings_.clock();
  const auto free = available(treasury) - open_.slices().due(treasury.id, now);
  if (order.owner.empty() || order.job || settles_a_merchant(payout)) return free;
  const auto own = open_.slices().due(treasury.id, now, order.owner);
  const auto of_others =
      core_.owned_by_others(order.owner, treasury.currency) + core_.owned_by_customers(treasury.currency);
  return shares_.left(order.owner, treasury.id, free + own, settings_.operator_share_percent, of_others,
                      now) -
         own;
}

void FundsCheck::count_share(const Settlement& s, int sign) {
  if (s.order.owner.empty() || !(at_operators(s.order) || from_treasury(s.order)) || settles_a_merchant(s))
    return;
  shares_.use(s.order.owner, fills_a_float(s.order) ? s.debit_account : s.credit_account,
              sign * s.order.amount.minor, settings_.clock());
}

const AccountRow* FundsCheck::short_account(const Settlement& s) const {
  for (const Posting& posting : core_.lowering(s))
    if (const AccountRow& a = core_.accounts().at(posting.account); spendable(a, s) < size_of(posting))
      return &a;
  return nullptr;
}

const AccountRow* FundsCheck::account_to_wait_for(const Settlement& s, const AwaitedAccounts& awaited) const {
  if (const AccountRow* lacking = short_account(s)) return lacking;
  if (!s.queue_if_short || awaited.empty()) return nullptr;
  for (const Posting& posting : core_.lowering(s))
    if (awaited.contains(posting.account, s.order.priority)) return &core_.accounts().at(posting.account);
  return nullptr;
}

Text FundsCheck::why_to_wait_for(const AccountRow& account, const Settlement& s) const {
  return short_account(s) == &account ? insufficient(account, s).detail : say_order("waits_behind_others");
}

std::int64_t FundsCheck::asked_of(const AccountRow& account, const Settlement& s) const {
  for (const Posting& posting : core_.lowering(s))
    if (posting.account == account.id) return size_of(posting);
  return 0;
}

Refusal FundsCheck::insufficient(const AccountRow& account, const Settlement& s) const {
  return insufficient(account, s, asked_of(account, s));
}

Refusal FundsCheck::insufficient(const AccountRow& account, const Settlement& s, std::int64_t asked) const {
  const Currency currency = account.currency;
  auto refusal = insufficient_funds(core_.accounts().whole(account), asked);
  if (available(account) >= asked) {
    const auto left = format_for_people(std::max<std::int64_t>(0, spendable(account, s)), currency);
    const auto debt = core_.debt_of(account.id);
    refusal.detail =
        debt > 0 ? say_merchant("wallet_has_debt", format_for_people(debt, currency))
        : account.kind == AccountKind::wallet
            ? say_merchant("kept_as_reserve", left, format_for_people(asked, currency))
            : say_control("kept_for_others", account.bank(), left, format_for_people(asked, currency));
  }
  // A file pauses for both kinds of shortage.
  if (account.kind == AccountKind::nostro && at_operators(s.order) && !s.order.job)
    refusal.code = Errc::operator_funds;
  return refusal;
}

std::optional<Refusal> FundsCheck::cannot_post(const Postings& postings) const {
  for (const Posting& posting : postings) {
    const AccountRow& a = core_.accounts().at(posting.account);
    const auto size = size_of(posting);
    if (!lowers(a.kind, posting.amount)) {
      if (auto refusal = too_much_for(a, {size, a.currency})) return refusal;
    } else if (available(a) < size) {
      return insufficient_funds(core_.accounts().whole(a), size);
    }
  }
  return std::nullopt;
}

std::optional<Refusal> FundsCheck::cannot_receive(const Settlement& s) {
  const SettlementOrder& order = s.order;
  const AccountRow& receiver = core_.accounts().at(s.credit_account);
  if (order.flow == Flow::transfer) {
    constexpr auto field = input::receiver_number;
    const bool foreign = !order.owner.empty() && order.owner != order.payee_owner && !order.job;
    if (foreign && full_wallets_.closed_to(order.owner, receiver.id, settings_.clock()))
      return about_field(field, wallet_is_full(receiver.tier()));
    if (auto refusal = beyond_receivers_tier(s, field)) {
      if (foreign) full_wallets_.refused(order.owner, receiver.id, settings_.clock());
      return refusal;
    }
  }
  return on_us(core_, s) && !is_own_transfer(order) ? too_much_for(receiver, order.amount) : std::nullopt;
}
}  // namespace settled
