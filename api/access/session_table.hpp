// The sessions of browsers. A browser cannot send X-API-Key with an event stream, and a page that keeps a key
// can lose it. So it shows the key once and gets a cookie that stands for the key.
//
// A single process has them in memory only: after a restart, people sign in again. The nodes of a cluster
// share them.
#pragma once
#include "domain/access/access.hpp"
#include "domain/digest.hpp"
#include "domain/records/record.hpp"
#include "messages/cluster.hpp"

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace settled {

class SessionTable {
 public:
  /// As long as a shift.
  static constexpr Micros lasts_max = 8 * 3'600'000'000LL;
  /// Without a request. An open console sends one each few seconds.
  static constexpr Micros idle_max = 30 * 60'000'000LL;

  /// Null: the key is no longer valid.
  using ClientOf = std::function<std::shared_ptr<const Client>(const Digest& key)>;
  /// Returns the text of the cookie.
  std::string open(const Digest& key, Micros now, const ClientOf& client_of);
  /// `session` is the SHA-256 of the cookie's text, here and below.
  void close(const Digest& session);
  struct Found {
    Digest key{};
    Micros ends_at = 0;  // if it is used until then
  };
  /// A session that is still valid. This counts as its use.
  std::optional<Found> find(const Digest& session, Micros now);

  /// False if this login at the identity provider, or a later one, has opened a session of the key before.
  bool use_login(const Digest& key, Micros logged_in_at);

  /// `exchange` stores this node's changes, and returns the sessions of all nodes if they have changed. If it
  /// throws, the next call has the changes again. REQUIRES: one thread at a time.
  void share(const std::function<std::optional<BrowserSessions>(const SessionChanges&)>& exchange);

 private:
  static constexpr std::size_t sessions_max = 1'000, of_one_key_max = 100;
  /// Closes the session that was not used for longest, of the client that has most in the share that has
  /// most. REQUIRES: the caller holds the mutex.
  void make_room(Micros now, const ClientOf& client_of);
  void close_least_used(const std::function<bool(const Digest& key)>& among);
  /// What is different in `sessions_`. REQUIRES: the caller holds the mutex.
  SessionChanges changes_since(const BrowserSessions& before) const;

  std::mutex mutex_;
  BrowserSessions sessions_;
  BrowserSessions stored_;  // as of the last `share`
  std::map<Digest, Micros> last_logins_;
};

}  // namespace settled
