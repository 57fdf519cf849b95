#include "domain/bulk/recent_singles.hpp"

namespace settled {

void RecentSingles::watch(AccountId payer, std::int64_t last_event, Micros now) {
  if (is_watched(payer, now)) return;
  std::erase_if(by_payer_, [&](const auto& one) { return one.second.until <= now; });
  by_payer_.emplace(payer, Watch{.after_event = last_event, .until = now + watch_time});
}

bool RecentSingles::is_watched(AccountId payer, Micros now) const {
  const auto at = by_payer_.find(payer);
  return at != by_payer_.end() && now < at->second.until;
}

void RecentSingles::add(const PaymentMarks& single, std::int64_t event) {
  auto& newest = by_payer_.at(single.payer).newest_event_by_hash;
  single.each_hash([&](std::size_t hash, bool) { newest[hash] = event; });
}

bool RecentSingles::may_have_paid(const PaymentMarks& row, std::int64_t seen) const {
  const Watch& watched = by_payer_.at(row.payer);
  std::int64_t newest = watched.after_event;  // It does not know the payments up to this event.
  row.each_hash([&](std::size_t hash, bool) {
    if (const auto at = watched.newest_event_by_hash.find(hash); at != watched.newest_event_by_hash.end())
      newest = std::max(newest, at->second);
  });
  return newest > seen;
}

}  // namespace settled
