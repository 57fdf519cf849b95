// The sessions of browsers. A browser cannot send X-API-Key with an event stream, and a page that keeps a key
// can lose it. So it shows the key once and gets a cookie that stands for the key.
//
// Sessions are in memory only: after a restart, people sign in again.
#pragma once
#include "domain/digest.hpp"
#include "domain/records/record.hpp"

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

  /// Returns the text of the cookie.
  std::string open(const Digest& key, Micros now);
  /// `session` is the SHA-256 of the cookie's text, here and below.
  void close(const Digest& session);
  struct Found {
    Digest key{};
    Micros ends_at = 0;  // if it is used until then
  };
  /// A session that is still valid. This counts as its use.
  std::optional<Found> find(const Digest& session, Micros now);

 private:
  /// Beyond it, the session that was not used for longest is closed.
  static constexpr std::size_t sessions_max = 1'000;
  struct Session {
    Digest key{};
    Micros opened_at = 0, used_at = 0;
  };
  std::mutex mutex_;
  std::map<Digest, Session> sessions_;
};

}  // namespace settled
