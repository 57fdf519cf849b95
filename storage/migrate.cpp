#include "storage/migrate.hpp"

#include "security/hmac.hpp"
#include "storage/migrations.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/write/pg_lease.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "telemetry/failpoint.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <iterator>
#include <libpq-fe.h>
#include <map>
#include <stdexcept>
#include <vector>

namespace settled {
namespace {
constexpr long lock_key = 0x5E77'1ED0;  // ours among the database's advisory locks

/// The names of the migrations that a database has, by their numbers.
using AppliedMigrations = std::map<int, std::string>;

/// Only higher numbers are run. A lower one may no longer fit the schema, so people must look at it.
void check_none_left_out(const AppliedMigrations& applied) {
  const int newest = applied.rbegin()->first;
  const auto known = embedded_migrations();
  std::string left_out;
  const auto expect = [&](int number, std::string_view name) {
    if (number < newest && !applied.contains(number))
      left_out.append(left_out.empty() ? "" : ", ").append(name);
  };
  const MigrationFile& joined = known.front();
  if (const auto at = applied.find(joined.number); at == applied.end() || at->second != joined.name)
    for (int step = 1; step < joined.number; ++step) expect(step, std::to_string(step));
  for (const auto& file : known) expect(file.number, file.name);
  if (left_out.empty()) return;
  throw UnsuitableDatabase(
      "The database has schema " + std::to_string(newest) +
      ", but these migrations below it were never applied: " + left_out +
      ". Nothing was changed. Restore a backup from before the gap, or apply them by hand "
      "and add their rows to schema_migrations.");
}

/// The migrations that this database needs, in their order.
std::vector<MigrationFile> migrations_after(const AppliedMigrations& applied) {
  const auto known = embedded_migrations(), former = former_migrations();
  if (applied.empty()) return {known.begin(), known.end()};
  const int newest = applied.rbegin()->first, oldest = former.front().number - 1;
  if (newest > known.back().number)
    throw std::runtime_error(
        "the database has schema " + std::to_string(newest) + ", this program knows up to " +
        std::to_string(known.back().number) +
        ". Nothing was changed: start a newer settled, or restore a backup from before the upgrade.");
  if (newest < oldest)
    throw UnsuitableDatabase("The database has schema " + std::to_string(newest) +
                             ", which no release has. This version opens schema " + std::to_string(oldest) +
                             " and later. Nothing was changed. If its first start was interrupted, it has no "
                             "data: use an empty database. Otherwise start the first release on it once.");
  check_none_left_out(applied);
  std::vector<MigrationFile> due;
  for (const auto files : {former, known.subspan(1)})
    std::copy_if(files.begin(), files.end(), std::back_inserter(due),
                 [&](const MigrationFile& file) { return file.number > newest; });
  return due;
}

constexpr const char* drop_lists = "drop schema if exists lists cascade";

std::string digest_of_views() {
  std::string all;
  for (const std::string_view view : embedded_views()) all += view;
  return sha256_hex(all);
}

/// The views belong to the program and not to the data.
void make_lists(pqxx::nontransaction& session) {
  session.exec("begin");
  session.exec(drop_lists);
  session.exec("create schema lists; comment on schema lists is '" + digest_of_views() + '\'');
  for (const std::string_view view : embedded_views()) session.exec(std::string(view));
  session.exec("commit");
}
}  // namespace

void check_server_version(int version) {
  constexpr int oldest = 14;  // for Bloom filters in BRIN indexes, and for the time limits of sessions
  const int major = version / 10'000;
  if (major >= oldest) return;
  throw UnsuitableDatabase("database.url names a server with PostgreSQL " + std::to_string(major) +
                           "; settled needs " + std::to_string(oldest) +
                           " or later. Nothing was changed. Upgrade the server.");
}

// In another encoding, PostgreSQL would give back other bytes than it was given, and the chain of events
// breaks.
void check_server_encoding(const std::string& encoding) {
  if (encoding == "UTF8") return;
  throw UnsuitableDatabase("database.url names a database in the encoding " + encoding +
                           "; settled needs UTF8. Nothing was changed. Make another one: create database … "
                           "encoding 'UTF8' template template0.");
}

namespace {
/// A pooler gives its client an id of its own. In transaction mode, it lends an idle session to the next one.
bool shares_sessions(PgConnection& db) {
  const auto backend_of = [](auto&& session) {
    return session.exec1("select pg_backend_pid()")[0].template as<int>();
  };
  const int first = backend_of(pqxx::nontransaction(db));
  if (first == PQbackendPID(db.handle())) return false;
  const auto other = pg_connect_plainly(db.url().text(), PgServer::any);
  pqxx::read_transaction held(*other);
  return backend_of(held) == first || backend_of(pqxx::nontransaction(db)) != first;
}
}  // namespace

void check_server_of(PgConnection& db) {
  check_server_version(PQserverVersion(db.handle()));
  check_server_encoding(pqxx::nontransaction(db).exec1("show server_encoding")[0].c_str());
  if (shares_sessions(db))
    throw UnsuitableDatabase(
        "database.url names a pooler in transaction mode; settled needs sessions of its own. Nothing was "
        "changed. Name PostgreSQL itself, or set pool_mode = session.");
}

namespace {
/// To replace a view, we must wait for its readers. A takeover has no time for that.
enum class Views : bool { replaced, kept_if_ours };

/// Until schema 61 some tables have no replica identity, so a publication would refuse a migration's updates.
constexpr int first_schema_with_identities = 61;
constexpr const char* identify_published_rows = R"(
  do $$ declare name regclass; begin
    for name in select t.oid from pg_publication_tables p join pg_class t on t.oid = to_regclass(quote_ident(tablename))
                where schemaname = current_schema() and pg_has_role(relowner, 'usage') and relreplident = 'd'
                  and pg_get_replica_identity_index(t.oid) is null loop
      execute format('alter table %s replica identity full', name);
    end loop;
  end $$)";

int migrate_in(PgConnection& db, Views views) {
  pqxx::nontransaction session(db);
  // The role may have a limit. But a migration may write a large table anew, here or in another starter.
  session.exec("set statement_timeout = 0");
  session.exec("select pg_advisory_lock(" + std::to_string(lock_key) + ")");
  session.exec(
      "create table if not exists schema_migrations "
      "(number int primary key, name text not null, at timestamptz not null default now())");
  AppliedMigrations applied;
  for (const auto& row : session.exec("select number, name from schema_migrations"))
    applied.emplace(row[0].as<int>(), row[1].c_str());
  for (const auto& file : migrations_after(applied)) {
    session.exec("begin");
    session.exec(drop_lists);  // a view would keep its tables from being changed
    if (file.number < first_schema_with_identities) session.exec(identify_published_rows);
    session.exec(std::string(file.sql));
    session.exec("insert into schema_migrations(number, name) values (" + std::to_string(file.number) + ", " +
                 session.quote(std::string(file.name)) + ")");
    failpoint("migration_step_k", file.number);
    session.exec("commit");
  }
  if (views == Views::replaced ||
      session.exec1("select obj_description(to_regnamespace('lists'), 'pg_namespace')")[0].c_str() !=
          digest_of_views())
    make_lists(session);
  session.exec("select pg_advisory_unlock_all()");
  return embedded_migrations().back().number;
}
}  // namespace

int migrate(const std::string& database_url) {
  const auto db = pg_connect_plainly(database_url);
  check_server_of(*db);
  return migrate_in(*db, Views::replaced);
}

int migrate_as_owner(const DatabaseUrl& database_url, const std::function<bool()>& keep_waiting) {
  const auto db = pg_connect_plainly(database_url);
  check_server_of(*db);
  // If this process freezes or its machine dies, the lease must end.
  pqxx::nontransaction(*db).exec0(
      "set idle_session_timeout = '10s'; set idle_in_transaction_session_timeout = '10s'");
  const PgLedgerSettings usual;
  PgLease(usual.writer).wait_for(*db, usual.lease_patience, keep_waiting);
  const auto watch = cancel_unless(*db, keep_waiting);
  return migrate_in(*db, Views::kept_if_ours);
}
}  // namespace settled
