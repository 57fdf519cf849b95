// One of the ledger store's sessions with PostgreSQL.
#pragma once
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <atomic>
#include <cstdint>
#include <libpq-fe.h>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

namespace settled {

/// A session that is opened again after it was lost.
struct PgSession {
  std::unique_ptr<PgConnection> db;
  std::size_t rows = 0, plan_again_at = 0;
  std::string trouble;          // why its last work failed; empty: it succeeded
  std::atomic<int> process{0};  // process id at the server
  std::int64_t ahead = 0;       // number of the batch whose first rows are in its open transaction
  std::string lease_holder;     // as this session has last seen it on its server (storage/write/pg_lease.hpp)
  std::mutex busy;              // held during use: the first lane may have to do the second one's work

  void begin(std::unique_ptr<PgConnection> fresh) {
    db = std::move(fresh);
    process = db->backendpid();
    rows = 0;
    ahead = 0;
    lease_holder.clear();
    plan_again_at = 64;
  }
  /// The server rolls back its open transaction.
  void lose() {
    db.reset();
    ahead = 0;
  }
  /// Ends a session whose login was replaced, unless it has rows of the next batch.
  void lose_if_outdated() {
    if (db && ahead == 0 && db->outdated()) lose();
  }

  /// True if, as far as we know, the connection stands and nothing is half done in it.
  bool works() const {
    return db && PQstatus(db->handle()) == CONNECTION_OK &&
           PQtransactionStatus(db->handle()) == PQTRANS_IDLE &&
           PQpipelineStatus(db->handle()) == PQ_PIPELINE_OFF;
  }
  /// libpq's reason why the connection broke. Empty: it did not break. libpqxx would only say that it has no
  /// encoding.
  std::string broken_because() const {
    return db && PQstatus(db->handle()) == CONNECTION_BAD ? PQerrorMessage(db->handle()) : "";
  }
  /// Rolls back the rows that were written ahead. The whole batch is written again.
  void forget_ahead() {
    if (std::exchange(ahead, 0) == 0) return;
    pqxx::nontransaction session(*db);
    session.exec0("rollback");
  }
  /// Makes the server plan its statements again when the tables have grown. A plan for an almost empty table
  /// reads all of it, and stays until the table is analysed. On the first day of an installation, this can
  /// take a while.
  void plan_again_as_tables_grow(std::size_t more) {
    rows += more;
    if (rows < plan_again_at) return;
    plan_again_at *= 4;
    try {
      pqxx::nontransaction session(*db);
      session.exec("discard plans");
    } catch (const pqxx::failure&) {
      if (!works()) lose();  // the work itself is done; the next statement opens a new session
    }
  }
};

}  // namespace settled
