#include "ledger/state/daily_sums.hpp"

#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
std::string day_in_utc(Micros at) { return rfc3339(at).substr(0, 10); }
}  // namespace

DailySums::DailySums(const std::vector<DailySumRow>& known) {
  for (const DailySumRow& row : known) sums_.emplace(row.key(), row);
}

std::int64_t DailySums::left(const Limit& limit, Currency currency, Micros now) const {
  const auto at = sums_.find({limit.client, limit.purpose, currency});
  // A clock that is set back begins no new day.
  if (at == sums_.end() || at->second.day < day_in_utc(now)) return limit.most;
  return std::max<std::int64_t>(0, limit.most - at->second.total.minor);
}

void DailySums::add(const Limit& limit, const Money& amount, Micros now, LedgerBatch& batch) {
  const DailySumRow fresh{limit.client, limit.purpose, day_in_utc(now), {0, amount.currency}};
  DailySumRow& sum = sums_.try_emplace(fresh.key(), fresh).first->second;
  if (sum.day < fresh.day) sum = fresh;
  sum.total.minor = must_add(sum.total.minor, amount.minor);
  batch.daily_sums.insert_or_assign(sum.key(), sum);
}
}  // namespace settled
