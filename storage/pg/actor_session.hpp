// The session of an actor that asks the database: every one but the ledger writer and the long jobs.
//
// It connects when it is first used, and again after a failure or a new login. Each connection of an owner is
// fenced (pg_ownership.hpp).
#pragma once
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

namespace settled {

/// How one piece of work is done.
struct PgPolicy {
  /// Its commit must have reached the standby before anything depends on it.
  bool durable = false;
  /// It runs once more if it fails on a connection that was open before, whether it was committed or not.
  bool may_repeat = true;
  /// It sees one state of the database, and gets one core, because orders need the others.
  bool one_snapshot = false;
  /// It reads as many rows as its filters leave. So its time limit is the client's matter, and no failure.
  bool is_list = false;
  std::chrono::seconds statement_max = usual_statement_max;
  /// With `may_repeat`: so long it waits for a database that restarts.
  std::chrono::milliseconds patience{0};
};

namespace pg_policy {
// A client waits for 10 s at most, and one question must not hold up the others for longer.
inline constexpr PgPolicy read{.statement_max = std::chrono::seconds(5)};
inline constexpr PgPolicy list{
    .one_snapshot = true, .is_list = true, .statement_max = std::chrono::seconds(2)};
inline constexpr PgPolicy long_read{.one_snapshot = true, .statement_max = std::chrono::seconds(45)};
inline constexpr PgPolicy write{.durable = true, .may_repeat = false};
/// It leaves the same rows when it comes twice.
inline constexpr PgPolicy repeatable_write{.durable = true};
}  // namespace pg_policy

class ActorSession {
 public:
  using Work = std::function<void(pqxx::work&)>;

  /// `settings` are statements for each new connection.
  explicit ActorSession(DatabaseUrl database, std::string settings = {})
      : database_(std::move(database)), settings_(std::move(settings)) {}
  /// For work that finds each row by a key, in tables that may grow faster than they are analysed.
  static ActorSession by_keys(DatabaseUrl database, const std::string& more_settings = {});

  /// Throws what libpqxx or `work` throws. The commit may then have happened or not.
  void transact(const Work& work, const PgPolicy& policy = pg_policy::write);
  /// One statement as a transaction.
  pqxx::result run(const std::string& sql, const auto&... values) {
    pqxx::result rows;
    transact([&](pqxx::work& tx) { rows = tx.exec_params(sql, values...); });
    return rows;
  }
  /// REQUIRES: it is called from within the work.
  PgConnection& connection() const { return *db_; }

 private:
  void prepare(const PgPolicy& policy);

  DatabaseUrl database_;
  std::string settings_;
  std::unique_ptr<PgConnection> db_;
  std::chrono::seconds statement_max_{};  // of that connection
};

bool is_past_its_time_limit(const std::exception& failure);
/// Returns true if the server has refused a value or the text of a statement. Waiting does not mend that.
bool is_faulty_query(const std::exception& failure);

}  // namespace settled
