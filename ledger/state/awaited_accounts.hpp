// The accounts for whose funds orders wait. The most urgent order gets an account's funds first, then the
// oldest. So for each new order the ledger checks whether another order waits for one of its accounts. This
// class answers without a walk through all orders that wait.
#pragma once
#include "domain/ids.hpp"
#include "domain/settlements/settlement.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include <array>
#include <cstddef>
#include <functional>

namespace settled {

class AwaitedAccounts {
 public:
  /// REQUIRES: the order was not added before.
  void add(SettlementId order, Priority priority, AccountId account) {
    orders_.emplace(order, Awaited{account, priority});
    ++waiting_[account][place_of(priority)];
  }
  /// Does nothing if the order was not added.
  void remove(SettlementId order) {
    const auto at = orders_.find(order);
    if (at == orders_.end()) return;
    const auto waiting = waiting_.find(at->second.account);
    --waiting->second[place_of(at->second.priority)];
    if (waiting->second == Counts{}) waiting_.erase(waiting);
    orders_.erase(at);
  }
  bool empty() const { return orders_.empty(); }
  /// Does an order of this priority or a higher one wait for the account?
  bool contains(AccountId account, Priority at_least) const {
    const auto waiting = waiting_.find(account);
    if (waiting == waiting_.end()) return false;
    for (auto place = place_of(at_least); place < waiting->second.size(); ++place)
      if (waiting->second[place] > 0) return true;
    return false;
  }

 private:
  struct Awaited {
    AccountId account;
    Priority priority = Priority::NORMAL;
  };
  using Counts = std::array<std::size_t, 3>;  // orders, by priority
  static std::size_t place_of(Priority priority) { return static_cast<std::size_t>(priority); }

  boost::unordered_flat_map<SettlementId, Awaited, std::hash<SettlementId>> orders_;
  boost::unordered_flat_map<AccountId, Counts, std::hash<AccountId>> waiting_;
};

}  // namespace settled
