#include "runtime/rail_board.hpp"

#include <algorithm>
#include <utility>

namespace settled {

void RailBoard::add(WalletRail rail) {
  const std::lock_guard lock(mutex_);
  entries_.push_back({.rail = std::move(rail)});
}

RailBoard::Entry* RailBoard::find(const std::string& connector) {
  const auto at = std::find_if(entries_.begin(), entries_.end(),
                               [&](const Entry& entry) { return entry.rail.connector == connector; });
  return at == entries_.end() ? nullptr : &*at;
}

void RailBoard::breaker(const std::string& connector, BreakerState state) {
  const std::lock_guard lock(mutex_);
  if (Entry* entry = find(connector)) entry->breaker = state;
}

void RailBoard::sent(const std::string& connector, bool clear_answer, std::chrono::milliseconds took) {
  const std::lock_guard lock(mutex_);
  Entry* entry = find(connector);
  if (!entry) return;
  entry->last_send = std::chrono::steady_clock::now();
  entry->sends.emplace_back(clear_answer, static_cast<int>(std::min<std::int64_t>(took.count(), 1'000'000)));
  if (entry->sends.size() > remembered) entry->sends.pop_front();
  std::vector<int> times;
  for (const auto& [clear, ms] : entry->sends)
    if (clear) times.push_back(ms);
  entry->rail.success = static_cast<int>(times.size() * 1000 / entry->sends.size());
  if (times.empty()) return;
  const auto middle = times.begin() + static_cast<std::ptrdiff_t>(times.size() / 2);
  std::nth_element(times.begin(), middle, times.end());
  entry->rail.answer_ms = *middle;
}

std::vector<WalletRail> RailBoard::now() {
  std::vector<WalletRail> rails;
  const auto time = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  rails.reserve(entries_.size());
  for (Entry& entry : entries_) {
    // A connector with a bad record gets no payments, and so could never improve it.
    if (time - entry.last_send > std::chrono::minutes(10)) {
      entry.sends.clear();
      entry.rail.success = WalletRail{}.success;
      entry.rail.answer_ms = 0;
    }
    rails.push_back(entry.rail);
    const bool trial =
        entry.breaker == BreakerState::HALF_OPEN && time - entry.tried >= std::chrono::seconds(1);
    if (trial) entry.tried = time;
    rails.back().working = (trial || entry.breaker == BreakerState::CLOSED) && !held_(entry.rail.connector);
  }
  return rails;
}
}  // namespace settled
