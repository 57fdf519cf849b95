// A session for work that finds each row by a key, in tables that may grow faster than they are analysed.
#pragma once
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

namespace settled {

class PgKeyedSession {
 public:
  /// `settings` are more statements for each new connection.
  explicit PgKeyedSession(DatabaseUrl database, std::string settings = {})
      : database_(std::move(database)), settings_(std::move(settings)) {}

  /// After an exception the commit may have happened or not.
  void transact(const std::function<void(pqxx::work&)>& work) {
    // A connection that has died while it was idle fails before the work begins.
    for (bool may_repeat = db_ != nullptr;; may_repeat = false) {
      try {
        pqxx::work tx(connection());
        tx.exec1("select 1");
        may_repeat = false;
        work(tx);
        tx.commit();
        return db_->expect_replicated();
      } catch (...) {
        db_.reset();
        if (!may_repeat) throw;
      }
    }
  }

  /// One statement as a transaction.
  pqxx::result run(const std::string& sql, const auto&... values) {
    pqxx::result rows;
    transact([&](pqxx::work& tx) { rows = tx.exec_params(sql, values...); });
    return rows;
  }

 private:
  PgConnection& connection() {
    if (db_ && !db_->outdated()) return *db_;
    db_ = pg_connect(database_);
    pqxx::nontransaction(*db_).exec0(
        "set enable_seqscan = off; set enable_hashjoin = off; set enable_mergejoin = off; set jit = off; " +
        settings_);
    return *db_;
  }

  const DatabaseUrl database_;
  const std::string settings_;
  std::unique_ptr<PgConnection> db_;
};
}  // namespace settled
