#include "ledger/checks/contested_transfers.hpp"

#include "domain/settlements/kinds.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <unordered_map>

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
                         const Screener& screener) {
  WaitingSums outgoing, incoming;
  for (const auto& [id, s] : open.all())
    if (holds_nothing(s->status)) {
      outgoing.add(s->debit_account, taken_by(s));
      incoming.add(s->credit_account, s->order.amount.minor);
    }
  const auto payer_is_contested = [&](const Settlement& s) {
    const AccountRow& payer = core.accounts().at(s.debit_account);
    const auto own = taken_by(s), all = outgoing.of(payer.id);
    if (all > funds.spendable(payer, s)) return all > own || incoming.of(payer.id) > 0;
    if (screener.frozen({payer.id, all}) && !screener.frozen({payer.id, own})) return true;
    const auto others = outgoing.of_customer(payer, core, funds.customers()) - own;
    return others > 0 && funds.beyond_senders_tier(s, others);
  };
  const auto payee_is_contested = [&](const Settlement& s) {
    const AccountRow& payee = core.accounts().at(s.credit_account);
    Settlement all = s;
    all.order.amount.minor = incoming.of_customer(payee, core, funds.customers());
    const bool has_rivals = all.order.amount.minor > s.order.amount.minor || outgoing.of(payee.id) > 0;
    return has_rivals && funds.beyond_receivers_tier(all, "");
  };
  std::set<std::string> contested;
  for (const SettlementId id : open.waiting().under_review())
    if (const Settlement& s = open.at(id); on_us(core, s) && !is_own_transfer(s.order) && !s.queue_if_short &&
                                           (payer_is_contested(s) || payee_is_contested(s)))
      contested.insert(id.text());
  if (contested.empty()) return {};
  const auto shown = std::ranges::next(contested.begin(), contested_shown_max, contested.end());
  return say_merchant("hold_awaits_transfers", fmt::format("{}", fmt::join(contested.begin(), shown, ", ")));
}

}  // namespace settled
