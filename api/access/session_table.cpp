#include "api/access/session_table.hpp"

#include "domain/shares.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"

#include <algorithm>
#include <utility>

namespace settled {

namespace {
bool is_over(const BrowserSession& session, Micros now) {
  return now - session.opened_at >= SessionTable::lasts_max ||
         now - session.used_at >= SessionTable::idle_max;
}
}  // namespace

void SessionTable::close_least_used(const std::function<bool(const Digest& key)>& among) {
  sessions_.erase(std::ranges::min_element(
      sessions_, {}, [&](const auto& one) { return std::pair(!among(one.second.key), one.second.used_at); }));
}

void SessionTable::make_room(Micros now, const ClientOf& client_of) {
  std::erase_if(sessions_,
                [&](const auto& one) { return is_over(one.second, now) || !client_of(one.second.key); });
  if (sessions_.size() < sessions_max) return;
  std::map<std::string, std::size_t> of_share;
  std::map<std::string, std::map<std::string, std::size_t>> of_client;
  for (const auto& [cookie, session] : sessions_)
    if (const auto client = client_of(session.key)) {
      ++of_share[client->only_owner()];
      ++of_client[client->only_owner()][client->id];
    }
  const auto& clients = of_client.at(share_to_give_way(of_share, sessions_max));
  const auto& largest =
      std::ranges::max_element(clients, {}, [](const auto& one) { return one.second; })->first;
  close_least_used([&](const Digest& key) {
    const auto client = client_of(key);
    return client && client->id == largest;
  });
}

std::string SessionTable::open(const Digest& key, Micros now, const ClientOf& client_of) {
  auto text = make_session_text();
  const std::lock_guard lock(mutex_);
  const auto own = std::ranges::count(sessions_, key, [](const auto& one) { return one.second.key; });
  if (std::cmp_greater_equal(own, of_one_key_max))
    close_least_used([&](const Digest& other) { return other == key; });
  else if (sessions_.size() >= sessions_max)
    make_room(now, client_of);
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
  if (is_over(found, now)) {
    sessions_.erase(at);
    return std::nullopt;
  }
  found.used_at = std::max(found.used_at, now);
  return Found{found.key, found.opened_at + lasts_max};
}

bool SessionTable::use_login(const Digest& key, Micros logged_in_at) {
  const std::lock_guard lock(mutex_);
  Micros& last = last_logins_[key];
  return std::exchange(last, std::max(last, logged_in_at)) < logged_in_at;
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
