#include "domain/settlements/retries.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/tries.hpp"

#include <chrono>

namespace settled {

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
  for (const SettlementPtr& one : retries) by_amount_.emplace(whole_amount(one->order), one);
}

void RecentRetries::add(const SettlementPtr& retry) {
  std::erase_if(by_amount_, [&](const auto& one) { return !is_recent(one.second, retry->created_at); });
  by_amount_.emplace(whole_amount(retry->order), retry);
}

std::vector<SettlementPtr> RecentRetries::equal_to(const SettlementOrder& order, AccountId payer,
                                                   Micros now) const {
  std::vector<SettlementPtr> found;
  for (auto [at, end] = by_amount_.equal_range(whole_amount(order)); at != end; ++at)
    if (is_recent(at->second, now) && may_be_same_payment(order, payer, at->second))
      found.push_back(at->second);
  return found;
}

}  // namespace settled
