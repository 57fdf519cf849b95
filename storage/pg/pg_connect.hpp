// How we connect to PostgreSQL: time-outs that notice a dead server, and settings that make commits durable.
#pragma once
#include "storage/database_url.hpp"
#include "storage/pg/pg_watchdog.hpp"

#include <pqxx/connection>

#include <cstdint>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <thread>
#include <unordered_map>

namespace settled {

/// SQLSTATEs that several files use.
inline constexpr const char* statement_cancelled = "57014";  // also by its own time limit
inline constexpr const char* lock_not_available = "55P03";

/// The statement_timeout of pg_connect.
inline constexpr std::chrono::seconds usual_statement_max{30};

/// A database URL that cannot be read. The message contains no part of a password.
struct WrongDatabaseUrl : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// The server that a session insists on, whatever the URL says. A standby's answers are old.
enum class PgServer : std::uint8_t {
  writable,
  primary,  // also for a role that may only read
  any,      // for a DatabaseUrl that is a replica
};

/// `database_url` as libpq's keywords, with time-outs where it has none. A URL with a driver suffix
/// (postgresql+asyncpg://) is accepted, too, and its `ssl` is read as `sslmode`. Throws WrongDatabaseUrl.
std::string connection_string(const std::string& database_url, PgServer server = PgServer::writable);
/// The same database without its password, for a program that gets the password elsewhere (PGPASSWORD,
/// ~/.pgpass). A URL without a password stays as it is. Throws WrongDatabaseUrl.
std::string without_password(const std::string& database_url);
/// The password in the URL; empty if it has none. Throws WrongDatabaseUrl.
std::string password_in(const std::string& database_url);

/// The same database for this user. Throws WrongDatabaseUrl.
std::string with_login(const std::string& database_url, const std::string& user, const std::string& password);

/// A connection of libpqxx that also gives us libpq's handle. pg_pipeline needs it, because libpqxx 6 has no
/// pipeline mode.
class PgConnection final : public pqxx::connection_base {
 public:
  PgConnection(const DatabaseUrl& url, PgServer server);
  ~PgConnection() noexcept;
  pg_conn* handle() const { return policy_.handle_of; }
  const DatabaseUrl& url() const { return url_; }
  /// Its login was replaced. Open another session before the next work: the server may soon drop its user.
  bool outdated() const { return url_.generation() != generation_; }

  /// Follows the session's statement_timeout, which a server that hangs cannot enforce. 0: there is none.
  void expect_answers_within(std::chrono::seconds timeout) const {
    watched_->deadline = timeout.count() == 0 ? timeout : timeout + std::chrono::seconds(5);
  }

  /// Call after a commit, before anything depends on it. Throws pqxx::broken_connection if a standby that
  /// should have it may lack it. The commit is then in doubt.
  void expect_replicated();

  /// The statements that storage/pg/pg_batch_statements has prepared in this session.
  struct Prepared {
    std::unordered_map<std::string, std::string> names;  // by statement and shape
    std::size_t count = 0;
  } prepared;
  const std::chrono::steady_clock::time_point opened_at = std::chrono::steady_clock::now();
  /// `stand_back` has slowed it down, which cannot be undone.
  bool stands_back = false;

 private:
  struct Policy final : pqxx::connect_direct {
    using connect_direct::connect_direct;
    handle do_startconnect(handle before) override;
    handle handle_of = nullptr;
  };
  static void take_notice(void* connection, const pg_result* notice);

  const DatabaseUrl url_;
  const int generation_;
  Policy policy_;
  std::unique_ptr<WatchedSession> watched_;
  void (*usual_receiver_)(void*, const pg_result*) = nullptr;
  bool wait_was_cancelled_ = false;
};

/// Opens a session with the server's own settings. Throws what libpqxx throws. If the address leads to a
/// standby, the pqxx::broken_connection says so.
std::unique_ptr<PgConnection> pg_connect_plainly(const DatabaseUrl& database_url,
                                                 PgServer server = PgServer::writable);
/// The same, with time limits for statements and locks. REQUIRES: PostgreSQL 14 or later.
std::unique_ptr<PgConnection> pg_connect(const DatabaseUrl& database_url,
                                         PgServer server = PgServer::writable);

/// Gives a session the settings of pg_connect.
void set_usual_limits(PgConnection& db);

/// As long as the result lives, it cancels the session's statements when `keep_going` is false.
std::jthread cancel_unless(const PgConnection& db, std::function<bool()> keep_going);

/// From now on, the server runs this session only when no other process needs the processor. For work that
/// reads whole tables while payments are made. Returns false and does nothing if the server is on another
/// machine, or if we may not slow down its processes.
bool stand_back(PgConnection& session);

}  // namespace settled
