#include "ledger/state/transit.hpp"

#include <algorithm>

namespace settled {

void Transit::add(SettlementId leg, const InTransit& money) {
  legs_.emplace(leg, money);
  if (!money.held) kept_[money.at] += money.amount;
}

std::optional<InTransit> Transit::take(SettlementId leg) {
  auto found = legs_.extract(leg);
  if (!found) return std::nullopt;
  InTransit& money = found.mapped();
  if (!money.held && (kept_.at(money.at) -= money.amount) == 0) kept_.erase(money.at);
  money.held = false;
  return money;
}

void Transit::holds(SettlementId leg, AccountId account) {
  auto money = take(leg);
  if (!money) return;
  money->held = money->at == account;
  add(leg, *money);
}

std::int64_t Transit::kept_from(AccountId account, SettlementId leg) const {
  const auto kept = kept_.find(account);
  if (kept == kept_.end()) return 0;
  const auto own = legs_.find(leg);
  const bool has_own = own != legs_.end() && own->second.at == account && !own->second.held;
  return kept->second - (has_own ? own->second.amount : 0);
}

SettlementId Transit::leg_of(SettlementId first) const {
  const auto at =
      std::find_if(legs_.begin(), legs_.end(), [&](const auto& one) { return one.second.first == first; });
  return at == legs_.end() ? SettlementId{} : at->first;
}
}  // namespace settled
