#include "storage/installation.hpp"

#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view just_restored =
    "This is a restored backup, and settled has not started on it yet.";
}  // namespace

Installation read_installation(const std::string& database_url) {
  const auto db = pg_connect(database_url);
  auto timeline = timeline_of(*db);
  pqxx::work tx(*db);
  // A standby also reads it while a node of the last release owns the ledger, so a newer column may be
  // absent.
  const auto row = tx.exec1(
      "select id::text, quarantine, quarantine_number, lift_was_set, era, (select id from "
      "settlement_transactions order by id desc limit 1), "
      "to_jsonb(installation) ->> 'lost_after', to_jsonb(installation) ->> 'timeline' from installation");
  Installation books{
      .id = row[0].c_str(),
      .restored = row[1].size() > 0 && !std::string_view(row[1].c_str()).starts_with("quarantine "),
      .era = row[4].as<std::int64_t>(),
      .lost_after = row[6].as<Micros>(0),
      .newest_id = uuid_from(row[5].c_str()).value_or(Uuid{}),
      .timeline = std::move(timeline),
      .noted_timeline = row[7].c_str()};
  if (!row[2].is_null()) books.quarantine = {row[2].as<std::int64_t>(), row[1].c_str(), row[3].as<bool>()};
  for (const auto& writer : tx.exec("select last_seq, last_hash from ledger_writers where writer = 0")) {
    books.last_event = writer[0].as<std::int64_t>();
    const pqxx::binarystring hash(writer[1]);
    std::copy_n(hash.begin(), std::min(hash.size(), books.last_hash.size()), books.last_hash.begin());
  }
  for (const auto& event : tx.exec_params(
           "select (extract(epoch from at) * 1000000)::bigint from events where stream = 0 and seq = $1",
           books.last_event))
    books.last_event_at = event[0].as<Micros>();
  return books;
}

std::string ledger_id_in(const std::string& database_url) try {
  const auto db = pg_connect_plainly(database_url);
  pqxx::nontransaction session(*db);
  if (session.exec1("select to_regclass('installation')")[0].is_null()) return {};
  return session.exec1("select id::text from installation")[0].c_str();
} catch (const pqxx::broken_connection& refused) {
  // libpq has no code for this refusal.
  const std::string_view why = refused.what();
  if (why.find("FATAL:  database ") != std::string_view::npos &&
      why.find("does not exist") != std::string_view::npos)
    return {};
  throw;
}

// The control file names a new timeline only after the next checkpoint. The log's file name has it at once.
std::string timeline_of(PgConnection& db) try {
  return pqxx::nontransaction(db)
      .exec1(
          "select system_identifier || '/' || left(pg_walfile_name(pg_current_wal_lsn()), 8) from "
          "pg_control_system()")[0]
      .c_str();
} catch (const pqxx::sql_error& refused) {
  // A managed service may forbid these functions, or lack them.
  if (refused.sqlstate().starts_with("42") || refused.sqlstate().starts_with("0A")) return {};
  throw;
}

void note_timeline(PgConnection& db, const std::string& timeline) {
  pqxx::work tx(db);
  if (tx.exec_params("select from installation where to_jsonb(installation) ->> 'timeline' <> $1", timeline)
          .empty())
    return;
  tx.exec0("set local synchronous_commit = local");
  tx.exec_params0("update installation set timeline = $1", timeline);
  tx.commit();
}

bool has_event(const std::string& database_url, std::int64_t number, const Digest& hash) {
  const auto db = pg_connect(database_url);
  pqxx::work tx(*db);
  return !tx.exec_params(
                "select from events where stream = 0 and seq = $1 and hash = $2 union all select from "
                "archive_end where last_seq > $1",
                number, pqxx::binarystring(hash.data(), hash.size()))
              .empty();
}

Micros last_believed_time(const std::string& database_url) {
  return pqxx::nontransaction(*pg_connect(database_url))
      .exec1("select (extract(epoch from believed_at) * 1000000)::bigint from installation")[0]
      .as<Micros>(0);
}

void note_whether_backups_are_encrypted(const std::string& database_url, bool encrypted) {
  pqxx::nontransaction(*pg_connect(database_url))
      .exec_params0("update installation set encrypts_backups = $1 where encrypts_backups <> $1", encrypted);
}

bool backups_are_encrypted(const std::string& database_url) {
  return pqxx::nontransaction(*pg_connect(database_url, PgServer::any))
      .exec1("select encrypts_backups from installation")[0]
      .as<bool>();
}

void note_backup(const std::string& database_url, Micros at) {
  pqxx::nontransaction(*pg_connect(database_url))
      .exec_params0("update installation set backed_up_at = $1", rfc3339(at));
}

bool note_quarantine(const std::string& database_url, const Installation& before, const Installation& after) {
  const auto db = pg_connect(database_url);
  const auto next = after.quarantine.value_or(Quarantine{.number = -1});
  pqxx::work tx(*db);
  const bool noted = !tx.exec_params(R"(
      update installation set quarantine = $1, quarantine_number = nullif($2::bigint, -1), lift_was_set = $3, era = $4
      where era = $5 and (quarantine_number is not null) = $6 returning 1)",
                                     next.why, next.number, next.number_was_set, after.era, before.era,
                                     before.quarantine.has_value())
                          .empty();
  if (noted && after.era != before.era) {
    tx.exec0("delete from browser_sessions");  // some were closed since
    tx.exec_params0("update installation set lost_after = $1, era_before = $2", after.lost_after, before.era);
    tx.exec0(
        "insert into restored_accounts select id, now() from accounts where kind in ('nostro','treasury') "
        "on conflict (account_id) do update set since = excluded.since, shown = false");
    // This row tells of the restore if the backup has no such account.
    tx.exec_params0(
        "insert into restored_accounts values ($1, now(), true) on conflict (account_id) do update set since "
        "= excluded.since",
        to_string(Uuid{}));
  }
  if (noted && before.quarantine && !after.quarantine) {
    tx.exec_params0("update lost_payments set resumed_at = $1 where resumed_at is null", wall_time());
    // The backup may have lost an account too, which people have opened again during the quarantine.
    tx.exec_params0(
        "insert into restored_accounts select id, to_timestamp($1::bigint / 1e6) from accounts "
        "where kind in ('nostro','treasury') on conflict do nothing",
        after.era);
  }
  tx.commit();
  return noted;
}

void note_environment(const std::string& database_url, std::string_view name, Micros now) {
  const auto db = pg_connect(database_url);
  pqxx::nontransaction(*db).exec_params0(R"(
      with first_start as (update installation set made_in = $1 where not exists (select from environments)
                             and not exists (select from ledger_writers where last_seq > 0))
      insert into environments select greatest(to_timestamp($2::bigint / 1e6), max(since) + interval '1 microsecond'), $1
      from environments having $1 is distinct from (select name from environments order by since desc limit 1))",
                                         std::string(name), now);
}

void note_rehearsal(const std::string& database_url) {
  pqxx::nontransaction(*pg_connect(database_url)).exec0("update installation set is_rehearsal = true");
}

void note_restore(const std::string& database_url) {
  const auto db = pg_connect(database_url);
  pqxx::nontransaction(*db).exec_params0("update installation set quarantine = $1",
                                         std::string(just_restored));
}
}  // namespace settled
