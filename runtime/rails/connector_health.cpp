#include "runtime/rails/connector_health.hpp"

#include <algorithm>
#include <utility>

namespace settled {

ConnectorHealth::Entry& ConnectorHealth::entry_of(const std::string& connector) {
  const auto at = std::find_if(entries_.begin(), entries_.end(),
                               [&](const Entry& entry) { return entry.rail.connector == connector; });
  return at != entries_.end() ? *at : entries_.emplace_back(Entry{.rail = {.connector = connector}});
}

void ConnectorHealth::offer(WalletRail rail) {
  const std::lock_guard lock(mutex_);
  WalletRail& known = entry_of(rail.connector).rail;
  rail.success = known.success;
  rail.answer_ms = known.answer_ms;
  known = std::move(rail);
}

void ConnectorHealth::breaker(const std::string& connector, BreakerState state) {
  const std::lock_guard lock(mutex_);
  entry_of(connector).breaker = state;
}

void ConnectorHealth::reached(const std::string& connector, bool is) {
  const std::lock_guard lock(mutex_);
  entry_of(connector).reached = is;
}

BreakerState ConnectorHealth::breaker_of(const std::string& connector) {
  const std::lock_guard lock(mutex_);
  return entry_of(connector).breaker;
}

std::vector<std::string> ConnectorHealth::open_breakers() {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> names;
  for (const Entry& entry : entries_)
    if (entry.breaker != BreakerState::CLOSED) names.push_back(entry.rail.connector);
  return names;
}

bool ConnectorHealth::works(const std::string& connector) {
  const std::lock_guard lock(mutex_);
  return works(entry_of(connector));
}

bool ConnectorHealth::works(Entry& entry) {
  if (held_(entry.rail.connector)) return false;
  if (entry.breaker == BreakerState::CLOSED) return entry.reached || entry.rail.priority == 0;
  const auto time = std::chrono::steady_clock::now();
  const bool trial =
      entry.breaker == BreakerState::HALF_OPEN && time - entry.tried >= std::chrono::seconds(1);
  if (trial) entry.tried = time;
  return trial;
}

void ConnectorHealth::sent(const std::string& connector, bool clear_answer, std::chrono::milliseconds took) {
  const std::lock_guard lock(mutex_);
  Entry* entry = &entry_of(connector);
  if (entry->rail.operators.empty()) return;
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

std::vector<WalletRail> ConnectorHealth::now() {
  std::vector<WalletRail> rails;
  const auto time = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  rails.reserve(entries_.size());
  for (Entry& entry : entries_) {
    if (entry.rail.operators.empty()) continue;
    // A connector with a bad record gets no payments, and so could never improve it.
    if (time - entry.last_send > std::chrono::minutes(10)) {
      entry.sends.clear();
      entry.rail.success = WalletRail{}.success;
      entry.rail.answer_ms = 0;
    }
    rails.push_back(entry.rail);
    rails.back().working = works(entry);
  }
  return rails;
}
}  // namespace settled
