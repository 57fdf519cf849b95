// Keeps a few sessions open between short pieces of work, such as a check of the books or the comparison of
// a statement. A new session costs a login, and PostgreSQL must fill its caches again before it plans a
// query. That often takes longer than the work itself.
#pragma once
#include "storage/pg/pg_connect.hpp"

#include <memory>
#include <mutex>
#include <vector>

namespace settled {

/// Thread-safe. A DatabaseUrl names it in `spares`.
class SpareSessions {
 public:
  static constexpr std::size_t kept_max = 3;
  /// No session is used again after this time, so all of them follow an address that moves to another server.
  static constexpr std::chrono::minutes age_max{1};

  /// Returns the newest one that was opened like a session for this URL, or null.
  std::unique_ptr<PgConnection> take(const DatabaseUrl& url);
  void keep(std::unique_ptr<PgConnection> session);

 private:
  std::mutex mutex_;
  std::vector<std::unique_ptr<PgConnection>> sessions_;
};

/// Resets a session and keeps it as a spare. Closes it if its work has failed.
struct ReturnSession {
  std::weak_ptr<SpareSessions> to;
  void operator()(PgConnection* session) const noexcept;
};
using BorrowedSession = std::unique_ptr<PgConnection, ReturnSession>;

/// Returns a session as pg_connect does, which is a spare one if the URL has any. It has no setting, lock or
/// temporary table of its former user.
BorrowedSession pg_borrow(const DatabaseUrl& url, PgServer server = PgServer::writable);

}  // namespace settled
