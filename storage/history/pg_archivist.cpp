#include "storage/history/pg_archivist.hpp"

#include "storage/history/pg_archive.hpp"
#include "storage/history/pg_partitions.hpp"
#include "text/catalogue/jobs.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <filesystem>

namespace settled {
namespace {
/// Throws if a seal is not ours, or one that we have seen is gone.
void watch_seals(pqxx::transaction_base& tx, const ArchivistSettings& settings) {
  settings.seals->look(tx);
  if (const auto fault = settings.seals->fault(); !fault.empty() && !settings.quarantined())
    throw std::runtime_error(fault.in(Lang::en));
}

void expect_mounted(PgConnection& db, const std::filesystem::path& folder) {
  pqxx::nontransaction session(db);
  const auto mark = folder / mark_of_archive_folder;
  if (!session.exec_params("select from installation where archive_folder <> $1", folder.string()).empty()) {
    std::filesystem::create_directory(mark);
    session.exec_params0("update installation set archive_folder = $1", folder.string());
  }
  if (!exists(mark))
    throw std::runtime_error(fmt::format(
        "{0} is not there. Mount the archive's disk. If it is a new one: mkdir {0}", mark.string()));
}

/// Otherwise a wrong setting would show only with the first export, a year later.
void try_archive(PgConnection& db, const ArchivistSettings& settings) {
  const ArchiveRules& archive = settings.archive;
  if (!archive.store) return;
  archive.store->probe();
  const auto newest = pqxx::nontransaction(db).exec(
      "select name from archive_files where archive is not null and due_since is null order by name desc "
      "limit 1");
  if (!newest.empty() && !archive.store->can_remove(newest[0][0].c_str()))
    throw std::runtime_error(
        fmt::format("the archive's file {} is not there. Mount the archive's disk", newest[0][0].c_str()));
  if (!settings.folder.empty()) expect_mounted(db, settings.folder);
}

/// Throws if the key cannot be used, so that a night's backup is not the first to find out. A key that has
/// expired is still used, but its holder may believe that the secret half is no longer needed.
void expect_key_to_last(const std::string& key_file, Micros now) {
  if (key_file.empty()) return;
  if (const auto ends = PgpRecipient(key_file).expires_at(); ends && *ends < now + 30 * one_day)
    throw std::runtime_error(fmt::format(
        "the key in {} is valid only until {}. Backups are still encrypted for it, so keep its secret half. "
        "Make a key that does not expire: settlectl server backup-key make FILE",
        key_file, rfc3339(*ends).substr(0, 10)));
}

Text look_after(const ArchivistSettings& settings, Micros now) {
  const auto db = connect_for_history(settings.database_url);
  const auto watch = cancel_unless(*db, settings.archive.keep_going);
  pqxx::nontransaction(*db).exec_params0(
      "update installation set believed_at = $1 where (abs(extract(epoch from believed_at - "
      "$1::timestamptz)) < 3600) is not true",
      rfc3339(now));
  make_partitions_for(*db, now, settings.archive.store != nullptr);
  analyse_grown_tables(*db);
  // The anchor is neither read from an empty mount point nor written to one.
  if (!settings.folder.empty()) {
    settings.archive.store->probe();
    expect_mounted(*db, settings.folder);
  }
  pqxx::work tx(*db);
  watch_seals(tx, settings);
  const int seals = tx.exec1("select max(number) from seals where sealed_at is not null")[0].as<int>(0);
  if (const auto bound = bound_to_first_partition(tx); !bound.empty())
    throw std::runtime_error(
        "these see only the first partition of their table, so their owners must create them again: " +
        bound);
  const int partitions = tx.exec1("select count(*) from history_partitions")[0].as<int>();
  tx.commit();
  if (settings.statements) settings.statements->probe();
  try_archive(*db, settings);
  expect_key_to_last(settings.archive.encrypt_for, now);
  return say_job("job_seals", seals, partitions);
}

void expect_no_month_held_up(pqxx::transaction_base& tx, const ArchiveRules& rules, Micros now) {
  const auto ahead = tx.exec_params(R"(
      select s.last_at::date from seals s join seals before on before.number = s.number - 1
      where s.last_at > $1::timestamptz + '1 day' and before.last_at < $2::timestamptz - '1 month'::interval limit 1)",
                                    rfc3339(now), rfc3339(now - micros(rules.after)));
  if (!ahead.empty())
    throw std::runtime_error(fmt::format(
        "a wrong clock has dated events {}. The months since then stay in the database until that one is due",
        ahead[0][0].c_str()));
}

Text move_to_archive(const ArchivistSettings& settings, Micros now) {
  if (!settings.archive.store) return say_job("job_no_archive");
  if (settings.quarantined()) return say_job("job_in_quarantine");
  // An export has files that belong to no archive yet. Another process must not take them for leftovers.
  const auto turn = pg_connect(settings.database_url);
  try_archive(*turn, settings);
  pqxx::nontransaction session(*turn);
  session.exec1("set idle_session_timeout = 0; select pg_advisory_lock('archives'::regclass::bigint)");
  watch_seals(session, settings);
  ArchiveFiles files(settings.database_url, settings.archive, now);
  const auto purged = files.purge();
  for (const auto& name : purged) settings.note("archive.purged", JsonObject{}.text("file", name).done());
  const int read = files.read_some_again();
  std::int64_t settlements = 0;
  while (const auto made = archive_oldest_month(settings.database_url, settings.archive, settings.key, now)) {
    settlements += made->settlements;
    settings.note(
        "archive.written",
        JsonObject{}.text("file", made->manifest.name).text("sha256", made->manifest.sha256).done());
  }
  expect_no_month_held_up(session, settings.archive, now);
  const auto strays = files.count_strays();
  const auto result = say_job("job_archived", settlements, read, purged.size());
  return strays == 0 ? result : say_job("job_strays", result, strays);
}

HistoryDone outcome_of_work(const std::function<Text()>& work) {
  try {
    return {true, work()};
  } catch (const std::exception& e) {
    return {false, verbatim(e.what())};
  }
}
}  // namespace

ArchivistActor::behavior_type pg_archivist(const ArchivistSettings& settings) {
  return {
      [=](const LookAfterHistory& q) { return outcome_of_work([&] { return look_after(settings, q.now); }); },
      [=](const MoveToArchive& q) {
        return outcome_of_work([&] { return move_to_archive(settings, q.now); });
      },
  };
}
}  // namespace settled
