#include "ledger/state/slice_load.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"

#include <utility>

namespace settled {
namespace {

void add_to(auto& sums, const auto& key, std::int64_t change) {
  if ((sums[key] += change) == 0) sums.erase(key);
}

std::int64_t sum_at(const auto& sums, const auto& key) {
  const auto at = sums.find(key);
  return at == sums.end() ? 0 : at->second;
}

/// 0: at once.
Micros due_from(const Settlement& s) {
  if (s.waiting != Waiting::window && s.waiting != Waiting::compliance) return 0;
  const Micros day = time_from(s.order.settlement_date).value_or(0);
  return day > s.created_at ? day : 0;
}

}  // namespace

void SliceLoad::count(const Settlement& s, int sign) {
  if (!from_treasury(s.order)) return;
  if (is_slice(s.order)) open_[s.order.amount.currency] += sign;
  if (!holds_nothing(s.status)) {
    add_to(at_connector_, s.connector, sign);
    return add_to(on_account_, s.credit_account, sign);
  }
  const Micros from = due_from(s);
  // A participant could let one wait for its own second person for ever, and nobody may sign a refill.
  const bool is_only_proposed = waits_only_for(s, ReasonKind::participant_limit) ||
                                (is_own_transfer(s.order) && s.waiting == Waiting::compliance);
  const auto amount = is_only_proposed ? 0 : sign * s.order.amount.minor;
  add_to(due_, std::tuple(s.credit_account, std::string(), from), amount);
  if (!s.order.owner.empty()) add_to(due_, std::tuple(s.credit_account, s.order.owner, from), amount);
  add_to(promised_, s.debit_account, sign * (s.order.amount.minor + s.fee));
  if (s.waiting == Waiting::bank) add_to(in_line_, s.connector, sign);
}

bool SliceLoad::is_full(const Settlement& slice, const PayoutOffer& offer) const {
  return std::cmp_greater_equal(sum_at(at_connector_, slice.connector), offer.in_flight_max) ||
         std::cmp_greater_equal(sum_at(on_account_, slice.credit_account), offer.per_account_max);
}

bool SliceLoad::has_line(const std::string& connector) const { return in_line_.contains(connector); }

std::int64_t SliceLoad::promised(AccountId payer) const { return sum_at(promised_, payer); }

std::int64_t SliceLoad::due(AccountId treasury, Micros now, const std::string& owner) const {
  std::int64_t sum = 0;
  for (auto at = due_.lower_bound({treasury, owner, 0}), end = due_.upper_bound({treasury, owner, now});
       at != end; ++at)
    sum += at->second;
  return sum;
}
}  // namespace settled
