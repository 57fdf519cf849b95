#include "storage/survey.hpp"

#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <libpq-fe.h>

namespace settled {

namespace {
constexpr int first_schema_with_test_keys = 53, first_schema_with_environments = 59;

/// Before the first row of `environments`, only a key that is no test key shows that the ledger ran in
/// production.
void read_environments(pqxx::transaction_base& session, DatabaseSurvey& found) {
  const std::string environments = found.schema >= first_schema_with_environments
                                       ? "environments"
                                       : "(select now() as since, '' as name where false) none";
  const auto row = session.exec_params1(
      "select to_jsonb(installation) ->> 'made_in', to_jsonb(installation) ->> 'is_rehearsal',"
      " exists (select from " +
          environments +
          " where name = 'production') or"
          " exists (select from records where kind = 'key' and version = 1 and value not like "
          "'%\"test\":true%'"
          "  and at > (select at from schema_migrations where number = $1)"
          "  and at < (select coalesce(min(since), 'infinity') from " +
          environments + ")) from installation",
      first_schema_with_test_keys);
  found.made_in = row[0].c_str();
  found.is_rehearsal = row[1].as<bool>(false);
  found.has_run_in_production = found.made_in.empty() ? row[2].as<bool>() : found.made_in == "production";
}
}  // namespace

DatabaseSurvey survey_database(const std::string& database_url, bool also_replica) {
  const auto db = pg_connect_plainly(database_url, also_replica ? PgServer::any : PgServer::primary);
  check_server_of(*db);
  pqxx::nontransaction session(*db);
  const auto any = [&](const std::string& query) { return !session.exec(query + " limit 1").empty(); };
  const auto has = [&](const std::string& table) {
    return any("select where to_regclass('" + table + "') is not null");
  };
  DatabaseSurvey found{
      .server_major = PQserverVersion(db->handle()) / 10'000,
      .has_tables = any("select from pg_tables where schemaname in (current_schema(), 'public')")};
  if (has("schema_migrations") && has("accounts")) {
    found.schema = session.exec1("select coalesce(max(number), 0) from schema_migrations")[0].as<int>();
    found.in_use =
        any("select from accounts") || (has("records") && any("select from records where kind = 'client'"));
  }
  for (const auto& row : session.exec(
           "select name from pg_settings where name in ('fsync', 'full_page_writes') and setting = 'off'"))
    found.unsafe.emplace_back(row[0].c_str());
  found.copies = read_copies(session);
  found.runs_alone =
      any("select where shobj_description(to_regrole('settled_standby'), 'pg_authid') = 'asynchronous'");
  if (found.schema >= first_schema_with_test_keys) read_environments(session, found);
  const Micros asked = wall_time();
  const auto theirs =
      session.exec1("select (extract(epoch from clock_timestamp()) * 1e6)::bigint")[0].as<Micros>();
  found.clock_lead = std::clamp(theirs, asked, std::max(asked, wall_time())) - theirs;
  return found;
}

}  // namespace settled
