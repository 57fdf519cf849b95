#include "domain/bulk/recent_rows.hpp"

#include "domain/settlements/retries.hpp"
#include "domain/settlements/tries.hpp"
#include "text/time.hpp"

#include <boost/container_hash/hash.hpp>

namespace settled {
namespace {
/// Calls `take` with each key of the order, and with whether that key has its payee or else its reference.
void each_key_of(const SettlementOrder& order, AccountId payer, const auto& take) {
  const auto key_with = [&](const auto& payee_or_reference) {
    std::size_t key = boost::hash_value(payer.uuid.bytes);
    boost::hash_combine(key, whole_amount(order));
    boost::hash_combine(key, payee_or_reference);
    return key;
  };
  if (order.payee.phone) take(key_with(order.payee.phone.digits()), true);
  if (order.payee.id) take(key_with(order.payee.id.text()), true);
  if (!order.obligation_id.empty()) take(key_with(order.obligation_id), false);
}

bool is_of_past_week(const RecentRows::Row& row, Micros now) {
  return now - row.sent_at < RecentRetries::days * one_day;
}
}  // namespace

void RecentRows::add(const SettlementOrder& order, AccountId payer, const Row& row) {
  if (row.sent_at > pruned_at_ + one_day) {
    std::erase_if(by_key_, [&](const auto& one) { return !is_of_past_week(one.second, row.sent_at); });
    pruned_at_ = row.sent_at;
  }
  each_key_of(order, payer, [&](std::size_t key, bool) { by_key_[key] = row; });
}

std::vector<RecentRows::Found> RecentRows::equal_to(const SettlementOrder& order, AccountId payer,
                                                    Micros now) const {
  std::vector<Found> found;
  each_key_of(order, payer, [&](std::size_t key, bool has_payee) {
    if (const auto at = by_key_.find(key); at != by_key_.end() && is_of_past_week(at->second, now))
      found.push_back({at->second, has_payee});
  });
  return found;
}

}  // namespace settled
