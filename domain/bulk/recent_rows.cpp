#include "domain/bulk/recent_rows.hpp"

#include "domain/settlements/retries.hpp"
#include "text/time.hpp"

namespace settled {
namespace {
bool is_of_past_week(const RecentRows::Row& row, Micros now) {
  return now - row.sent_at < RecentRetries::days * one_day;
}
}  // namespace

void RecentRows::add(const PaymentMarks& marks, const Row& row) {
  if (row.sent_at > pruned_at_ + one_day) {
    std::erase_if(by_hash_, [&](const auto& one) { return !is_of_past_week(one.second, row.sent_at); });
    pruned_at_ = row.sent_at;
  }
  marks.each_hash([&](std::size_t hash, bool) { by_hash_[hash] = row; });
}

std::vector<RecentRows::Found> RecentRows::equal_to(const PaymentMarks& single, Micros now) const {
  std::vector<Found> found;
  single.each_hash([&](std::size_t hash, bool has_payee) {
    if (const auto at = by_hash_.find(hash); at != by_hash_.end() && is_of_past_week(at->second, now))
      found.push_back({at->second, has_payee});
  });
  return found;
}

}  // namespace settled
