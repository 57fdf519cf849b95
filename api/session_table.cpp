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
  sessions_.insert_or_assign(sha256(text), Session{key, now, now});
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
  Session& found = at->second;
  if (now - found.opened_at >= lasts_max || now - found.used_at >= idle_max) {
    sessions_.erase(at);
    return std::nullopt;
  }
  found.used_at = std::max(found.used_at, now);
  return Found{found.key, found.opened_at + lasts_max};
}

}  // namespace settled
