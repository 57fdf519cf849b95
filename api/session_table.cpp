#include "api/session_table.hpp"

#include "security/access_key.hpp"
#include "security/digest.hpp"

#include <algorithm>

namespace settled {

std::string SessionTable::open(const Digest& key, Micros now) {
  auto text = make_session_text();
  const std::lock_guard lock(mutex_);
  if (sessions_.size() >= sessions_max)
    sessions_.erase(std::min_element(sessions_.begin(), sessions_.end(), [](const auto& a, const auto& b) {
      return a.second.used_at < b.second.used_at;
    }));
  sessions_.insert_or_assign(sha256(text), BrowserSession{key, now, now});
  return text;
}

void SessionTable::close(const Digest& session) {
  const std::lock_guard lock(mutex_);
  sessions_.erase(session);
}

std::optional<SessionTable::Found> SessionTable::find(const Digest& session, Micros now) {
  const std::lock_guard lock(mutex_);
  const auto at = sessions_.find(session);
  if (at == sessions_.end()) return std::nullopt;
  BrowserSession& found = at->second;
  if (now - found.opened_at >= lasts_max || now - found.used_at >= idle_max) {
    sessions_.erase(at);
    return std::nullopt;
  }
  found.used_at = std::max(found.used_at, now);
  return Found{found.key, found.opened_at + lasts_max};
}

SessionChanges SessionTable::changes_since(const BrowserSessions& before) const {
  constexpr Micros use_is_news = 60'000'000;
  SessionChanges changes;
  for (const auto& one : sessions_)
    if (const auto was = before.find(one.first); was == before.end())
      changes.opened.insert(one);
    else if (one.second.used_at >= was->second.used_at + use_is_news)
      changes.used.insert(one);
  for (const auto& one : before)
    if (!sessions_.contains(one.first)) changes.closed.insert(one.first);
  return changes;
}

void SessionTable::share(
    const std::function<std::optional<BrowserSessions>(const SessionChanges&)>& exchange) {
  std::unique_lock lock(mutex_);
  const auto changes = changes_since(stored_);
  const auto before = sessions_;
  lock.unlock();
  auto all = exchange(changes);
  if (!all) return;
  lock.lock();
  auto meanwhile = changes_since(before);
  sessions_ = stored_ = std::move(*all);
  sessions_.merge(meanwhile.opened);
  for (const Digest& session : meanwhile.closed) sessions_.erase(session);
}
}  // namespace settled
