#include "domain/settlements/retries.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/tries.hpp"
#include "text/time.hpp"

#include <boost/container_hash/hash.hpp>

#include <algorithm>
#include <chrono>

namespace settled {
namespace {
/// Two orders of which `may_be_same_payment` is true have a key in common.
std::vector<std::size_t> keys_of(const SettlementOrder& order, AccountId payer) {
  std::vector<std::size_t> keys;
  const auto add = [&](const auto& payee_or_reference) {
    std::size_t key = std::hash<AccountId>{}(payer);
    boost::hash_combine(key, whole_amount(order));
    boost::hash_combine(key, payee_or_reference);
    keys.push_back(key);
  };
  if (order.payee.phone) add(order.payee.phone.digits());
  if (order.payee.id) add(order.payee.id.text());
  if (!order.obligation_id.empty()) add(order.obligation_id);
  return keys;
}
}  // namespace

bool is_recent(const Settlement& s, Micros now) {
  return std::chrono::microseconds(now - s.created_at) < std::chrono::days(RecentRetries::days);
}

bool have_same_payee(const SettlementOrder& a, const SettlementOrder& b) {
  return (a.payee.phone && a.payee.phone == b.payee.phone) || (a.payee.id && a.payee.id == b.payee.id);
}

bool may_be_same_payment(const SettlementOrder& order, AccountId payer, const Settlement& other) {
  const SettlementOrder& known = other.order;
  if (payer != other.debit_account || whole_amount(order) != whole_amount(known)) return false;
  return have_same_payee(order, known) ||
         (!order.obligation_id.empty() && order.obligation_id == known.obligation_id);
}

bool may_pay_debt_of(const Settlement& other, const Settlement& unpaid) {
  if (!may_be_same_payment(other.order, other.debit_account, unpaid)) return false;
  const SettlementId first = first_try_of(unpaid);
  const auto& reference = unpaid.order.obligation_id;
  return other.id > first || (is_recent(other, time_of_id(first.uuid)) && !reference.empty() &&
                              reference == other.order.obligation_id);
}

bool is_retried_disbursement(const SettlementOrder& order) {
  return order.flow == Flow::disbursement && order.first_try && !order.parent && !order.job;
}

bool is_replay(const SettlementOrder& order) { return is_slice(order) && order.parent; }

RecentRetries::RecentRetries(const std::vector<SettlementPtr>& retries) {
  for (const SettlementPtr& one : retries) add(one);
}

void RecentRetries::add(const SettlementPtr& retry) {
  if (const Micros now = retry->created_at; now > pruned_at_ + one_day) {
    for (auto& [key, alike] : by_key_)
      std::erase_if(alike, [&](const auto& one) { return !is_recent(one, now); });
    std::erase_if(by_key_, [](const auto& one) { return one.second.empty(); });
    pruned_at_ = now;
  }
  for (const std::size_t key : keys_of(retry->order, retry->debit_account)) {
    auto& alike = by_key_[key];
    if (alike.size() == with_one_key_max) alike.erase(alike.begin());
    alike.push_back(retry);
  }
}

std::vector<SettlementPtr> RecentRetries::equal_to(const SettlementOrder& order, AccountId payer,
                                                   Micros now) const {
  std::vector<SettlementPtr> found;
  for (const std::size_t key : keys_of(order, payer)) {
    const auto alike = by_key_.find(key);
    if (alike == by_key_.end()) continue;
    for (const SettlementPtr& retry : alike->second)
      if (!(order.job && retry->order.job) && is_recent(retry, now) &&
          may_be_same_payment(order, payer, retry) &&
          !std::ranges::contains(found, retry->id, [](const SettlementPtr& one) { return one->id; }))
        found.push_back(retry);
  }
  return found;
}

}  // namespace settled
