#include "ledger/checks/contested_transfers.hpp"

#include "domain/settlements/kinds.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/time.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <unordered_map>
#include <vector>

namespace settled {
namespace {
constexpr int contested_shown_max = 20;

/// What waiting orders would take from each account, or bring to it.
class WaitingSums {
 public:
  void add(AccountId account, std::int64_t amount) {
    std::int64_t& sum = sums_[account];
    sum = std::min(largest_balance, sum + std::min(largest_balance, amount));
  }
  std::int64_t of(AccountId account) const {
    const auto found = sums_.find(account);
    return found == sums_.end() ? 0 : found->second;
  }
  /// Ceilings count over all wallets of a customer.
  std::int64_t of_customer(const AccountRow& account, const LedgerCore& core,
                           const CustomerBook& customers) const {
    WaitingSums all;
    for (const AccountId id : customers.together_with(account))
      if (core.accounts().at(id).currency == account.currency) all.add(account.id, of(id));
    return all.of(account.id);
  }

 private:
  std::unordered_map<AccountId, std::int64_t> sums_;
};

std::int64_t taken_by(const Settlement& s) {
  return must_add(s.order.amount.minor, s.payee_pays_fee ? 0 : s.fee);
}
}  // namespace

Text contested_transfers(const OpenOrders& open, const LedgerCore& core, const FundsCheck& funds,
                         const Screener& screener, const RestoreCheck& restore, Micros now) {
  WaitingSums outgoing, incoming;
  std::vector<SettlementPtr> transfers;
  const auto today = rfc3339(now).substr(0, 10);
  for (const auto& [id, s] : open.all()) {
    if (!holds_nothing(s->status)) continue;
    outgoing.add(s->debit_account, taken_by(s));
    incoming.add(s->credit_account, s->order.amount.minor);
    // One that queues for funds stays owed, and one for a later day has not been paid.
    if (on_us(core, s) && !is_own_transfer(s->order) && !s->queue_if_short &&
        s->order.settlement_date <= today)
      transfers.push_back(s);
  }
  // At worst it comes after all orders that take from its payer or bring to its payee, and before all others.
  const auto may_fail = [&](const Settlement& s) {
    if (!restore.leaves_with_the_hold(s)) return true;  // later orders would come first
    const AccountRow& payer = core.accounts().at(s.debit_account);
    const auto of_customer = outgoing.of_customer(payer, core, funds.customers());
    Settlement sent = s, received = s;
    sent.order.amount.minor = of_customer - (taken_by(s) - s.order.amount.minor);
    received.order.amount.minor =
        incoming.of_customer(core.accounts().at(s.credit_account), core, funds.customers());
    return outgoing.of(payer.id) > funds.spendable(payer, s) || screener.frozen({payer.id, of_customer}) ||
           screener.frozen_or_suspended(s) || funds.beyond_ceilings_now(sent) ||
           funds.beyond_receivers_tier(received, "");
  };
  std::set<std::string> contested;
  std::set<AccountId> payers, payees;
  for (const Settlement& s : transfers)
    if (may_fail(s)) {
      contested.insert(s.id.text());
      payers.insert(s.debit_account);
      payees.insert(s.credit_account);
    }
  // These bring the funds or make the room, so they may have to go first.
  for (const Settlement& s : transfers)
    if (payers.contains(s.credit_account) || payees.contains(s.debit_account)) contested.insert(s.id.text());
  if (contested.empty()) return {};
  const auto shown = std::ranges::next(contested.begin(), contested_shown_max, contested.end());
  return say_merchant("hold_awaits_transfers", fmt::format("{}", fmt::join(contested.begin(), shown, ", ")));
}

}  // namespace settled
