// settlectl server backup: pg_dump, with checks before and after it, and a copy of the archive's folder.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/install/backups/archive_copy.hpp"
#include "apps/settlectl/install/backups/commands.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "security/secret.hpp"
#include "storage/installation.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/install.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <sys/stat.h>

namespace settled::ctl {
namespace {
namespace fs = std::filesystem;

struct BackupFlags {
  std::string file, database_url, encrypt_for;
  bool replica = false;
};

constexpr int first_schema_with_encryption = 68;
/// On an older ledger, no start has asked for a key yet. Its backup must not be the first to do so.
constexpr int first_schema_that_needs_a_key = 89;

/// A backup of a replica counts for the ledger of this machine.
void note_in_ledger(const Context& context, const BackupFlags& o, const LedgerDatabase& database, Micros at,
                    bool is_encrypted) try {
  constexpr int first_schema_with_backups = 64;
  const auto url = o.replica ? database_url_of(context) : database.url();
  if (!url.empty() && database.survey().schema >= first_schema_with_backups) note_backup(url, at);
  // A configuration that breaks before the next start must not bring plain backups back.
  const bool by_setting = is_encrypted && o.encrypt_for.empty();
  if (!url.empty() && by_setting && database.survey().schema >= first_schema_with_encryption)
    note_whether_backups_are_encrypted(url, true);
} catch (const std::exception& refused) {
  print_err(say_concern("backup_not_noted", refused.what()));
}

std::optional<PgpRecipient> recipient_of_backup(const Context& context, const BackupFlags& o) try {
  if (!o.encrypt_for.empty()) return PgpRecipient(o.encrypt_for);
  const auto file = local_config(context).value_or(LoadedConfig{}).config.storage.encrypt_for;
  return file.empty() ? std::nullopt : std::optional(PgpRecipient(file));
} catch (const SecurityError& wrong) {
  throw Stop(exit_config, wrong.text);
}

void expect_plain_is_allowed(const Context& context, const LedgerDatabase& database) {
  const int schema = database.survey().schema;
  if (schema >= first_schema_with_encryption && backups_are_encrypted(database.url()))
    throw Stop(exit_config, say_history("backup_needs_its_key"));
  const auto config = local_config(context).value_or(LoadedConfig{}).config;
  if (schema >= first_schema_that_needs_a_key && config.environment == Environment::production &&
      !config.storage.accept_plain_copies)
    throw Stop(exit_config, say_history("backup_would_be_plain"));
}

int back_up(const Context& context, const BackupFlags& o) {
  const auto recipient = recipient_of_backup(context, o);
  auto file = fs::absolute(o.file);
  if (fs::is_directory(file)) {
    auto time = rfc3339(wall_time()).substr(0, 19);
    std::erase(time, ':');
    file /= "settled-" + time + "Z.dump" + (recipient ? PgpRecipient::suffix : "");
  }
  for (const auto& one : {file, archive_copy_of(file)}) expect_new_backup_file(one);
  const LedgerDatabase database(context, o.database_url, LedgerDatabase::IfNone::refuse, o.replica);
  if (database.survey().schema == 0) throw Stop(exit_data, say_install("no_ledger_there"));
  if (!recipient) expect_plain_is_allowed(context, database);
  ::umask(S_IRWXG | S_IRWXO);

  const Micros began = wall_time();
  const auto checksum = write_backup_file(
      file, recipient,
      [&](const std::string& to) {
        return database.run(
            "pg_dump", {"--format=custom", "--no-password", "--no-sync", "--file=" + to, database.dbname()});
      },
      [&](const std::string& dump) { return database.read_through(dump); });
  // After the dump, so that the copy has each month that the dump lacks.
  const bool has_archive = copy_archive(context, database, file, recipient);
  note_in_ledger(context, o, database, began, recipient.has_value());
  const auto bytes = fs::file_size(file);
  if (context.json)
    print_json({json{{"file", file.string()},
                     {"bytes", bytes},
                     {"sha256", checksum},
                     {"encrypted_for", recipient ? json(recipient->fingerprint()) : json()},
                     {"archive", has_archive ? json(archive_copy_of(file).string()) : json()},
                     {"schema", database.survey().schema}}});
  else
    print(say_install("backup_done", file.string(), grouped(static_cast<long long>(bytes)),
                      database.survey().schema),
          Colour::green);
  if (recipient && !context.json) print(say_history("backup_encrypted", recipient->fingerprint()));
  if (has_archive && !context.json) print(say_history("archive_copied", archive_copy_of(file).string()));
  return exit_ok;
}
}  // namespace

void add_backup(CLI::App& app, Line& line) {
  const auto o = std::make_shared<BackupFlags>();
  auto* backup = command(app, "server backup", "Write the whole ledger to a file, and read it back",
                         "  settlectl server backup books.dump\n"
                         "  settlectl server backup /var/backups/settled\n\n"
                         "Payments go on meanwhile. FILE.sha256 gets the checksum. No file is overwritten.\n"
                         "If months are archived in a folder, FILE.archive gets a copy of that folder.\n");
  backup->add_option("FILE", o->file, "The new file, or a folder for one that is named after the time")
      ->required();
  backup->add_option("--database-url", o->database_url, database_url_help);
  backup
      ->add_option("--encrypt-for", o->encrypt_for,
                   "The file of an OpenPGP public key. Default: storage.encrypt_for")
      ->check(CLI::ExistingFile);
  backup->add_flag("--replica", o->replica, "The database may be a standby, which lacks the last commits")
      ->needs("--database-url");
  run_with(backup, line, o, back_up);
  add_backup_key(app, line);
  add_restore(app, line);
}
}  // namespace settled::ctl
