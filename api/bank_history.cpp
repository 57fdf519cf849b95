#include "api/bank_history.hpp"

#include <algorithm>

namespace settled {

void BankHistory::note(Micros now, const std::vector<ConnectorView>& connectors) {
  const auto number = now / every;
  if (number <= last_) return;
  // Of moments without an answer nothing is known.
  const auto passed = last_ == 0 ? 1 : std::min(number - last_, moments_max);
  last_ = number;
  length_ = std::min(length_ + passed, moments_max);
  for (const ConnectorView& each : connectors) connectors_[each.name];
  const auto length = static_cast<std::size_t>(length_);
  for (auto& [name, moments] : connectors_) {
    moments.insert(moments.end(), static_cast<std::size_t>(passed), Moment{});
    if (moments.size() < length) moments.insert(moments.begin(), length - moments.size(), Moment{});
    while (moments.size() > length) moments.pop_front();
  }
  for (const ConnectorView& each : connectors) {
    Moment& moment = connectors_[each.name].back();
    if (const auto& times = each.rail.answer_times) {
      moment.p50_ms = times->p50_ms;
      moment.p95_ms = times->p95_ms;
    }
    moment.failed_calls = each.rail.failed_calls;
    moment.in_doubt = each.money.in_doubt.count();
    moment.money_in_doubt = each.money.in_doubt.amounts;
    moment.waiting = each.money.waiting.count();
  }
}

}  // namespace settled
