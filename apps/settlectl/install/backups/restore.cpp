// settlectl server restore: pg_restore, with checks before and after it.
// settlectl server quarantine: marks a database that has gone back in time in another way.
// settlectl server nothing-lost: states that a promoted, recovered or moved database has every commit.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/install/backups/archive_copy.hpp"
#include "apps/settlectl/install/backups/commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "config/setting.hpp"
#include "security/secret.hpp"
#include "storage/check/verify.hpp"
#include "storage/installation.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/install.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <sstream>

namespace settled::ctl {
namespace {

struct RestoreFlags {
  std::string file, database_url, secret_key;
  bool nothing_lost = false, archive_only = false, rehearsal = false;
};

constexpr int first_schema_with_mark = 38;  // of note_restore

ChildRun run_pg_restore(const BackupReader& backup, const LedgerDatabase& database,
                        std::vector<std::string> words) {
  return backup.read_with([&](const std::string& dump) {
    words.insert(words.end(), {"--format=custom", dump});
    return database.run("pg_restore", words);
  });
}

/// The schema of the ledger in a backup; 0: it has none.
int schema_in(const BackupReader& backup, const LedgerDatabase& database) {
  std::istringstream rows(
      run_pg_restore(backup, database, {"--data-only", "--table=schema_migrations", "--file=-"}).said);
  int highest = 0;
  for (std::string row; std::getline(rows, row);)
    highest =
        std::max(highest, static_cast<int>(setting::whole_number(row.substr(0, row.find('\t'))).value_or(0)));
  return highest;
}

void fill_from(const BackupReader& backup, const LedgerDatabase& database) {
  std::vector<std::string> words{"--single-transaction", "--no-owner", "--no-privileges", "--no-password",
                                 database.dbname()};
  auto restored = run_pg_restore(backup, database, words);
  if (restored.code != 0 && restored.said.find(" PUBLICATION ") != std::string::npos) {
    print_err(say_history("publications_left_out"));
    words.insert(words.begin(), "--no-publications");
    restored = run_pg_restore(backup, database, words);
  }
  if (restored.code != 0) throw Stop(exit_cannot_write, say_install("restore_failed", restored.said));
}

void note_nothing_lost(const LedgerDatabase& database) {
  const auto db = pg_connect(database.url());
  note_timeline(*db, timeline_of(*db));
}

std::optional<PgpSecretKey> secret_key_in(const std::string& file) try {
  return file.empty() ? std::nullopt : std::optional(PgpSecretKey::in_file(file));
} catch (const SecurityError& wrong) {
  throw Stop(exit_data, wrong.text);
}

int restore_archive_only(const Context& context, const RestoreFlags& o) {
  const auto key = secret_key_in(o.secret_key);
  const LedgerDatabase database(context, o.database_url, LedgerDatabase::IfNone::refuse);
  if (database.survey().schema == 0) throw Stop(exit_data, say_install("no_ledger_there"));
  const auto files = restore_archive(context, database, o.file, key);
  if (context.json)
    print_json({json{{"archive_files", files}}});
  else
    print(say_history("archive_restored", files));
  return exit_ok;
}

/// The database is restored by now, and payments need no archive. So a failure is only reported.
void restore_archive_too(const Context& context, const LedgerDatabase& database, const RestoreFlags& o,
                         const std::optional<PgpSecretKey>& key) try {
  if (const auto files = restore_archive(context, database, o.file, key); files > 0 && !context.json)
    print(say_history("archive_restored", files));
} catch (const Stop& failed) {
  print_err(verbatim(failed.what()));
}

int restore(const Context& context, const RestoreFlags& o) {
  if (o.archive_only) return restore_archive_only(context, o);
  const auto key = secret_key_in(o.secret_key);
  const BackupReader backup(o.file, key);
  const LedgerDatabase database(context, o.database_url, LedgerDatabase::IfNone::make);
  if (database.survey().has_tables)
    throw Stop(exit_cannot_write, say_install("restore_not_empty", context.data_dir));
  if (const auto read =
          backup.read_with([&](const std::string& dump) { return database.read_through(dump); });
      read.code != 0)
    throw Stop(exit_data, say_install("backup_damaged", o.file, read.said));
  const int schema = schema_in(backup, database);
  if (schema == 0) throw Stop(exit_data, say_install("backup_of_another", o.file));
  if (schema > this_build.schema)
    throw Stop(exit_data, say_install("backup_too_new", o.file, schema, this_build.schema));

  fill_from(backup, database);
  // A migration can take long, and a restore that is ended during it must leave the mark.
  if (schema < first_schema_with_mark) migrate(database.url());
  if (o.nothing_lost)
    note_nothing_lost(database);
  else
    note_restore(database.url());
  migrate(database.url());
  if (o.rehearsal) note_rehearsal(database.url());
  const Verdict books = verify({.database_url = database.url()});
  const auto last = read_installation(database.url());
  const bool quarantine = last.restored || last.quarantine;
  if (context.json) {
    print_json({json{{"ok", books.ok()},
                     {"quarantine", quarantine},
                     {"wrong", books.wrong},
                     {"accounts", books.accounts},
                     {"recorded", books.recorded},
                     {"events", books.events},
                     {"last_event_at", rfc3339(last.last_event_at)}}});
  } else {
    print(say_install("restored", rfc3339(last.last_event_at), grouped(books.accounts),
                      grouped(books.recorded)));
    print_line(
        books.ok() ? say_install("restored_right") : say_install("restored_wrong", grouped(books.wrong)), 0);
    print_line(quarantine ? say_install("quarantine_follows") : say_install("no_quarantine_follows"), 0);
    if (o.rehearsal) print_line(say_concern("concern_rehearsal"), 0);
  }
  if (!o.rehearsal) restore_archive_too(context, database, o, key);
  return books.ok() ? exit_ok : exit_failed;
}

int set_quarantine(const Context& context, const RestoreFlags& o) {
  const LedgerDatabase database(context, o.database_url, LedgerDatabase::IfNone::refuse);
  if (database.survey().schema == 0) throw Stop(exit_data, say_install("no_ledger_to_mark"));
  try {
    note_restore(database.url());
  } catch (const std::exception& refused) {
    throw Stop(exit_cannot_write, say_install("not_marked", refused.what()));
  }
  if (context.json) {
    print_json({json{{"quarantine", true}}});
  } else {
    print_line(say_install("marked"), 0);
    print_line(say_install("quarantine_follows"), 0);
  }
  return exit_ok;
}

int state_nothing_lost(const Context& context, const RestoreFlags& o) {
  const LedgerDatabase database(context, o.database_url, LedgerDatabase::IfNone::refuse);
  if (database.survey().schema == 0) throw Stop(exit_data, say_install("no_ledger_to_mark"));
  if (const auto books = read_installation(database.url()); books.restored || books.quarantine)
    throw Stop(exit_data, say_install("quarantine_stands"));
  note_nothing_lost(database);
  if (context.json)
    print_json({json{{"quarantine", false}}});
  else
    print_line(say_install("no_quarantine_follows"), 0);
  return exit_ok;
}
}  // namespace

void add_restore(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RestoreFlags>();
  const auto add = [&](CLI::App* c, int (*run)(const Context&, const RestoreFlags&)) {
    c->add_option("--database-url", o->database_url, database_url_help);
    return run_with(c, line, o, run);
  };
  auto* restoring =
      add(command(app, "server restore", "Fill an empty database from a backup, and check its books",
                  "  settlectl server restore books.dump\n"
                  "  settlectl server restore books.dump.gpg --secret-key /media/usb/backup-key.asc\n"
                  "  settlectl server restore books.dump --rehearsal\n"
                  "  settlectl server restore books.dump --nothing-lost\n\n"
                  "All of it is restored, or nothing. A database that has tables is refused.\n"
                  "Files that the archive's folder lacks come back from FILE.archive.\n"
                  "settled then starts in quarantine, because the banks may have made later payments.\n"),
          restore);
  restoring->add_option("FILE", o->file, "A file that settlectl server backup or pg_dump -Fc has written")
      ->required();
  restoring->add_option(
      "--secret-key", o->secret_key,
      "For an encrypted backup: the file with the secret half of its key, or - for the standard input");
  auto* nothing_lost =
      restoring->add_flag("--nothing-lost", o->nothing_lost,
                          "No quarantine: settled was stopped before this backup, and has not run since");
  auto* rehearsal =
      restoring->add_flag("--rehearsal", o->rehearsal,
                          "Mark the copy, for good, as one for practice: settled sends nothing for it");
  restoring
      ->add_flag("--archive-only", o->archive_only,
                 "Leave the database as it is, and bring back only the files of the archive's folder")
      ->excludes(nothing_lost, rehearsal);
  add(command(app, "server quarantine",
              "Mark a database that has gone back in time, so that settled sends nothing",
              "  settlectl server quarantine\n"
              "  settlectl server quarantine --database-url postgresql:///copy\n\n"
              "Run it before settled starts on the snapshot of a disk, which it cannot recognise by itself.\n"
              "Only settled --lift-quarantine ends the quarantine.\n"),
      set_quarantine);
  add(command(app, "server nothing-lost",
              "State that a promoted, recovered or moved database has every commit",
              "  settlectl server nothing-lost\n\n"
              "Run it before settled starts, and only if the copy was synchronous until the loss.\n"
              "Without it, settled starts in quarantine unless a node has seen the database's last event.\n"),
      state_nothing_lost);
}
}  // namespace settled::ctl
