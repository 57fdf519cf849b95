#include "storage/pg/pg_ownership.hpp"

#include "ledger/commit/ledger_store.hpp"

#include <pqxx/pqxx>

#include <thread>

namespace settled {

std::string from_locks_of(int lock_class) {
  return "from pg_locks where locktype = 'advisory' and granted and objsubid = 2 and classid = " +
         std::to_string(lock_class) +
         " and database = (select oid from pg_database where datname = current_database())";
}

void mark_session(PgConnection& db, const DatabaseUrl& url) {
  if (url.owner.empty()) return;
  pqxx::nontransaction session(db);
  session.exec_params1("select pg_advisory_lock_shared($1, hashtext($2))", mark_lock_class, url.owner);
  if (url.fenced && session.exec_params("select from ledger_writers where owner = $1", url.owner).empty())
    throw Fenced("another settled process owns the ledger");
}

int end_sessions_of_others(PgConnection& db, const std::string& owner) {
  const pqxx::quiet_errorhandler quiet(db);  // a session may end by itself meanwhile
  return pqxx::nontransaction(db)
      .exec_params1("select count(pg_terminate_backend(pid)) " + from_locks_of(mark_lock_class) +
                        " and objid <> hashtext($1)::oid",
                    owner)[0]
      .as<int>();
}

void outlast_former_owners(const DatabaseUrl& url) {
  using namespace std::chrono_literals;
  const auto db = pg_connect(url);
  for (const auto until = std::chrono::steady_clock::now() + 15s; std::chrono::steady_clock::now() < until;
       std::this_thread::sleep_for(10ms)) {
    try {
      if (end_sessions_of_others(*db, url.owner) == 0) return;
    } catch (const pqxx::insufficient_privilege&) {
      // They have another login. Those of a dead process end by themselves.
    }
  }
  throw Fenced(
      "another settled process still has sessions in this database. Stop it, or grant pg_signal_backend to "
      "our role.");
}
}  // namespace settled
