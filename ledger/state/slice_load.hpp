// What the open slices of payouts add up to, by connector, account and currency.
#pragma once
#include "domain/rails/routing.hpp"
#include "domain/settlements/settlement.hpp"

#include <map>
#include <string>
#include <tuple>
#include <unordered_map>

namespace settled {

class SliceLoad {
 public:
  /// `sign`: 1 it is open from now on, -1 it is no more. Other settlements than slices do not count.
  void count(const Settlement& s, int sign);

  /// True if its connector, or its treasury account, has as many slices in flight as it may.
  bool is_full(const Settlement& slice, const PayoutOffer& offer) const;
  /// True if slices wait for room at this connector.
  bool has_line(const std::string& connector) const;
  /// What the slices that wait without a hold will take off their payer's account.
  std::int64_t promised(AccountId payer) const;
  /// The same for a treasury account. A dated slice counts from its day on. `owner`: only those of this
  /// participant.
  std::int64_t due(AccountId treasury, Micros now, const std::string& owner = {}) const;
  const std::map<Currency, std::int64_t>& by_currency() const { return open_; }

 private:
  std::unordered_map<std::string, std::int64_t> at_connector_, in_line_;
  std::unordered_map<AccountId, std::int64_t> on_account_, promised_;
  std::map<std::tuple<AccountId, std::string, Micros>, std::int64_t> due_;  // by owner, and from when
  std::map<Currency, std::int64_t> open_;
};
}  // namespace settled
