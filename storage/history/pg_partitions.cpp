#include "storage/history/pg_partitions.hpp"

#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_period.hpp"

#include <pqxx/pqxx>

#include <thread>

namespace settled {
namespace {
/// In the order in which a commit writes them.
constexpr const char* large_tables = "settlement_transactions, ledger_entries, settlement_attempts, events";
}  // namespace

void keep_partitions_in_place(pqxx::transaction_base& tx) {
  tx.exec0("lock table only settlement_transactions in access share mode");
}

void lock_partitioned_tables(pqxx::dbtransaction& tx) {
  tx.exec0("set local idle_in_transaction_session_timeout = '5s'");
  for (int tries_left = 30; tries_left > 0; --tries_left) {
    try {
      pqxx::subtransaction attempt(tx, "lock");
      // Autovacuum gives way only to one who waits for a second. Payments do not wait behind this first lock.
      attempt.exec0("set local lock_timeout = '3s'; lock table " + std::string(large_tables) +
                    " in share update exclusive mode");
      attempt.exec0("set local lock_timeout = '100ms'; lock table " + std::string(large_tables));
      return attempt.commit();
    } catch (const pqxx::sql_error& e) {
      constexpr const char* deadlock = "40P01";
      if (e.sqlstate() != lock_not_available && e.sqlstate() != deadlock) throw;
    }
    tx.exec1("select pg_sleep(0.5)");  // which can be cancelled
  }
  throw std::runtime_error(
      "another session uses the large tables, perhaps a backup. The next run tries again");
}

void make_partitions_for(PgConnection& db, Micros now, bool months_leave) {
  constexpr int few = 20;
  const auto tomorrow = moment(now + micros(std::chrono::days(1)));
  pqxx::work tx(db);
  const auto known = tx.exec1("select max(begins) <= " + tomorrow + ", count(*) from history_partitions");
  if (!known[0].as<bool>()) return;
  const auto last_month = months_leave && known[1].as<int>() < few
                              ? tomorrow
                              : "date_trunc('year', " + tomorrow + ") + '11 months'";
  lock_partitioned_tables(tx);
  tx.exec0("call begin_partitions_after(" + last_month + ')');
  tx.commit();
}

void analyse_grown_tables(PgConnection& db) {
  pqxx::nontransaction session(db);
  const auto grown = session.exec1(R"(
    select sum(greatest(part.reltuples, pg_stat_get_live_tuples(part.oid))) > 1000 + 2 * min(whole.reltuples)
    from pg_inherits join pg_class part on part.oid = inhrelid join pg_class whole on whole.oid = inhparent
    where inhparent = 'settlement_transactions'::regclass)");
  if (grown[0].as<bool>(false)) session.exec0("analyze " + std::string(large_tables));
}

std::string bound_to_first_partition(pqxx::transaction_base& tx) {
  return tx
      .exec1(R"(
    with first as (select to_regclass(name || '_first') from partitioned_tables)
    select string_agg(name, ', ') from (
      select ev_class::regclass::text as name from pg_depend join pg_rewrite r on classid = 'pg_rewrite'::regclass and r.oid = objid
      where refobjid in (table first)
      union select conname from pg_constraint where confrelid in (table first) and conparentid = 0
      union select pubname from pg_publication p join pg_publication_rel on prpubid = p.oid where prrelid in (table first)) bound)")
          [0]
      .c_str();
}

BorrowedSession connect_for_history(const DatabaseUrl& url, PgServer server) {
  auto db = pg_borrow(url, server);
  db->expect_answers_within({});
  pqxx::nontransaction(*db).exec0(R"(
    set statement_timeout = 0; set idle_in_transaction_session_timeout = '10min'; set tcp_user_timeout = '10min';
    set max_parallel_workers_per_gather = 0; set work_mem = '64MB'; set bytea_output = hex)");
  return db;
}

ArchiveEnd end_of_archive(pqxx::transaction_base& tx) {
  const auto rows = tx.exec("select seal, last_at from archive_end");
  return rows.empty() ? ArchiveEnd() : ArchiveEnd{rows[0][0].as<int>(), micros_from(rows[0][1].c_str())};
}

bool is_archived_id(pqxx::transaction_base& tx, const Uuid& id) {
  return !tx.exec_params(R"(
    select from archive_end, installation
    where $1::uuid between first_id_at(created_at) and last_id and substr($1::uuid::text, 15, 1) = '7'
      and not exists (select from settlement_transactions where id = $1::uuid)
      and not exists (select from bulk_jobs where id = $1::uuid) and not exists (select from accounts where id = $1::uuid))",
                         to_string(id))
              .empty();
}
}  // namespace settled
