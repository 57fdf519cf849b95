// settlectl server backup, restore: pg_dump and pg_restore, with checks before and after them.
// settlectl server quarantine: marks a database that has gone back in time in another way.
// settlectl server nothing-lost: states that a promoted, recovered or moved database has every commit.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "postgres/private_postgres.hpp"
#include "security/pgp_recipient.hpp"
#include "storage/check/verify.hpp"
#include "storage/installation.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/survey.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/install.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sstream>
#include <sys/stat.h>
#include <unistd.h>

namespace settled::ctl {
namespace {
namespace fs = std::filesystem;

struct BackupFlags {
  std::string file, database_url, encrypt_for;
  bool nothing_lost = false, replica = false;
};

constexpr int first_schema_with_mark = 38;  // of note_restore
constexpr int first_schema_with_encryption = 68;

/// The database to work on. If it is a private one whose settled is stopped, it runs as long as this object
/// lives.
class LedgerDatabase {
 public:
  enum class IfNone : std::uint8_t { refuse, make };

  LedgerDatabase(const Context& context, const BackupFlags& o, IfNone if_none) : also_replica_(o.replica) {
    try {
      url_ = o.database_url.empty() ? database_url_of(context) : o.database_url;
      if (url_.empty()) start_private(context, if_none);
      survey_ = survey_database(url_, also_replica_);
    } catch (const Stop&) {
      throw;
    } catch (const UnsuitableDatabase& wrong) {
      throw Stop(exit_config, wrong.what());
    } catch (const WrongDatabaseUrl& wrong) {
      throw Stop(exit_config, wrong.what());
    } catch (const std::exception& away) {
      throw Stop(exit_away, say_install("database_away", away.what()));
    }
  }

  const std::string& url() const { return url_; }
  const DatabaseSurvey& survey() const { return survey_; }
  /// Without a password, which other users could read in the command line. A long step is no broken
  /// connection.
  std::string dbname() const {
    return "--dbname=" +
           connection_string(without_password(url_), also_replica_ ? PgServer::any : PgServer::primary) +
           " tcp_user_timeout=0";
  }

  /// Runs one of PostgreSQL's programs, in the version that fits the server.
  ChildRun run(const std::string& program, std::vector<std::string> words) const {
    try {
      words.insert(words.begin(), find_postgres_client(program, survey_.server_major));
    } catch (const std::runtime_error& missing) {
      throw Stop(exit_away, missing.what());
    }
    auto variables = libpq_variables();
    if (const auto password = password_in(url_); !password.empty())
      variables.insert(variables.begin(), "PGPASSWORD=" + password);
    return run_to_end({.command = std::move(words), .environment = std::move(variables)});
  }

 private:
  void start_private(const Context& context, IfNone if_none) {
    // Its URL may be what could not be read.
    if (const auto local = local_config(context); local && !local->problems.empty())
      throw Stop(exit_config, say_install("config_first", local->problems.front()));
    if (const auto why = why_not_our_folder(context.data_dir); !why.empty())
      throw Stop(exit_not_allowed, why);
    if (if_none == IfNone::refuse && !cluster_version(cluster_paths(context.data_dir)))
      throw Stop(exit_away, say_ctl("ctl_no_database", context.data_dir));
    private_ = std::make_unique<PrivatePostgres>(context.data_dir);
    private_->start();
    url_ = private_->database_url();
  }

  const bool also_replica_;
  std::unique_ptr<PrivatePostgres> private_;
  std::string url_;
  DatabaseSurvey survey_;
};

/// Removed, unless it gets its final name.
class PartFile {
 public:
  explicit PartFile(const fs::path& whole)
      : whole_(whole), path_(whole.string() + ".part" + std::to_string(::getpid())) {}
  ~PartFile() { ::unlink(path_.c_str()); }
  PartFile(const PartFile&) = delete;
  PartFile& operator=(const PartFile&) = delete;

  const std::string& path() const { return path_; }
  /// File and name are on the disk when this returns.
  void finish() const {
    // Some file systems, such as NFS, cannot rename without replacing. They can link.
    const bool good =
        synced(path_) &&
        (::renameat2(AT_FDCWD, path_.c_str(), AT_FDCWD, whole_.c_str(), RENAME_NOREPLACE) == 0 ||
         (errno != EEXIST && ::link(path_.c_str(), whole_.c_str()) == 0)) &&
        synced(whole_.parent_path());
    if (!good) fail(std::strerror(errno));
  }
  [[noreturn]] void fail(const std::string& why) const {
    std::error_code unknown;
    ::unlink(path_.c_str());
    const auto room = fs::space(whole_.parent_path(), unknown).available / 1'000'000;
    throw Stop(exit_cannot_write, say_install("backup_failed", why, whole_.parent_path().string(), room));
  }

 private:
  static bool synced(const std::string& path) {
    const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool good = fd >= 0 && (::fsync(fd) == 0 || errno == EINVAL);
    if (fd >= 0) ::close(fd);
    return good;
  }

  const fs::path whole_;
  const std::string path_;
};

std::string checksum_of(const std::string& file) {
  const auto sum = run_to_end({.command = {"/usr/bin/sha256sum", "--zero", file}});
  if (sum.code != 0) throw Stop(exit_data, sum.said);
  return sum.said.substr(0, sum.said.find(' '));
}

/// Reads the backup to its end. Returns what is wrong with it, or nothing.
std::string damage_in(const std::string& file, const LedgerDatabase& database) {
  const auto read = database.run("pg_restore", {"--file=/dev/null", file});
  return read.code == 0 ? "" : read.said;
}

/// The schema of the ledger in a backup; 0: it has none.
int schema_in(const std::string& file, const LedgerDatabase& database) {
  std::istringstream rows(
      database.run("pg_restore", {"--data-only", "--table=schema_migrations", "--file=-", file}).said);
  int highest = 0;
  for (std::string row; std::getline(rows, row);)
    highest =
        std::max(highest, static_cast<int>(setting::whole_number(row.substr(0, row.find('\t'))).value_or(0)));
  return highest;
}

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

void dump_and_read_back(const LedgerDatabase& database, const std::string& path, const PartFile& backup) {
  const auto dumped_all =
      database.run("pg_dump", {"--format=custom", "--no-password", "--file=" + path, database.dbname()});
  if (dumped_all.code != 0) backup.fail(dumped_all.said);
  if (const auto damage = damage_in(path, database); !damage.empty()) backup.fail(damage);
}

/// The plain dump has no name, so that not even a kill leaves it behind.
void dump_encrypted(const LedgerDatabase& database, const PgpRecipient& recipient,
                    const PartFile& backup) try {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> plain(std::fopen(backup.path().c_str(), "wxe"),
                                                              std::fclose);
  if (!plain || ::unlink(backup.path().c_str()) != 0) backup.fail(std::strerror(errno));
  const auto path = "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(::fileno(plain.get()));
  dump_and_read_back(database, path, backup);
  recipient.encrypt_file(path, backup.path());
} catch (const SecurityError& failed) {
  backup.fail(failed.what());
}

int back_up(const Context& context, const BackupFlags& o) {
  const auto recipient = recipient_of_backup(context, o);
  auto file = fs::absolute(o.file);
  if (fs::is_directory(file)) {
    auto time = rfc3339(wall_time()).substr(0, 19);
    std::erase(time, ':');
    file /= "settled-" + time + "Z.dump" + (recipient ? PgpRecipient::suffix : "");
  }
  const fs::path sum_file = file.string() + ".sha256";
  for (const auto& one : {file, sum_file})
    if (fs::exists(one)) throw Stop(exit_cannot_write, say_install("backup_exists", one.string()));
  if (::access(file.parent_path().c_str(), W_OK | X_OK) != 0)
    throw Stop(exit_cannot_write,
               say_install("backup_folder", file.parent_path().string(), std::strerror(errno)));
  const LedgerDatabase database(context, o, LedgerDatabase::IfNone::refuse);
  if (database.survey().schema == 0) throw Stop(exit_data, say_install("no_ledger_there"));
  if (!recipient && database.survey().schema >= first_schema_with_encryption &&
      backups_are_encrypted(database.url()))
    throw Stop(exit_config, say_history("backup_needs_its_key"));
  ::umask(S_IRWXG | S_IRWXO);

  const Micros began = wall_time();
  const PartFile dump(file), sum(sum_file);
  if (recipient)
    dump_encrypted(database, *recipient, dump);
  else
    dump_and_read_back(database, dump.path(), dump);
  const auto checksum = checksum_of(dump.path());
  if (std::ofstream out(sum.path()); !(out << checksum << "  " << file.filename().string() << std::endl))
    dump.fail(std::strerror(errno));
  dump.finish();
  sum.finish();
  note_in_ledger(context, o, database, began, recipient.has_value());
  const auto bytes = fs::file_size(file);
  if (context.json)
    print_json({json{{"file", file.string()},
                     {"bytes", bytes},
                     {"sha256", checksum},
                     {"encrypted_for", recipient ? json(recipient->fingerprint()) : json()},
                     {"schema", database.survey().schema}}});
  else
    print(say_install("backup_done", file.string(), grouped(static_cast<long long>(bytes)),
                      database.survey().schema),
          Colour::green);
  if (recipient && !context.json) print(say_history("backup_encrypted", recipient->fingerprint()));
  return exit_ok;
}

void fill_from(const std::string& file, const LedgerDatabase& database) {
  std::vector<std::string> words{"--single-transaction", "--no-owner",      "--no-privileges",
                                 "--no-password",        database.dbname(), file};
  auto restored = database.run("pg_restore", words);
  if (restored.code != 0 && restored.said.find(" PUBLICATION ") != std::string::npos) {
    print_err(say_history("publications_left_out"));
    words.insert(words.begin(), "--no-publications");
    restored = database.run("pg_restore", words);
  }
  if (restored.code != 0) throw Stop(exit_cannot_write, say_install("restore_failed", restored.said));
}

void note_nothing_lost(const LedgerDatabase& database) {
  const auto db = pg_connect(database.url());
  note_timeline(*db, timeline_of(*db));
}

int restore(const Context& context, const BackupFlags& o) {
  const auto file = fs::absolute(o.file).string();
  if (!fs::is_regular_file(file) || ::access(file.c_str(), R_OK) != 0)
    throw Stop(exit_data, say_ctl("ctl_unreadable", o.file));
  if (std::string noted; std::ifstream(file + ".sha256") >> noted && noted != checksum_of(file))
    throw Stop(exit_data, say_install("backup_damaged", o.file, say_install("other_checksum")));
  if (begins_pgp_message(std::ifstream(file).get()))
    throw Stop(exit_data, say_history("decrypt_backup_first", o.file));
  const LedgerDatabase database(context, o, LedgerDatabase::IfNone::make);
  if (database.survey().has_tables)
    throw Stop(exit_cannot_write, say_install("restore_not_empty", context.data_dir));
  if (const auto damage = damage_in(file, database); !damage.empty())
    throw Stop(exit_data, say_install("backup_damaged", o.file, damage));
  const int schema = schema_in(file, database);
  if (schema == 0) throw Stop(exit_data, say_install("backup_of_another", o.file));
  if (schema > this_build.schema)
    throw Stop(exit_data, say_install("backup_too_new", o.file, schema, this_build.schema));

  fill_from(file, database);
  // A migration can take long, and a restore that is ended during it must leave the mark.
  if (schema < first_schema_with_mark) migrate(database.url());
  if (o.nothing_lost)
    note_nothing_lost(database);
  else
    note_restore(database.url());
  migrate(database.url());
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
  }
  return books.ok() ? exit_ok : exit_failed;
}

int set_quarantine(const Context& context, const BackupFlags& o) {
  const LedgerDatabase database(context, o, LedgerDatabase::IfNone::refuse);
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

int state_nothing_lost(const Context& context, const BackupFlags& o) {
  const LedgerDatabase database(context, o, LedgerDatabase::IfNone::refuse);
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

void add_backup(CLI::App& app, Line& line) {
  const auto o = std::make_shared<BackupFlags>();
  const auto add = [&](CLI::App* c, const char* file, int (*run)(const Context&, const BackupFlags&)) {
    if (file) c->add_option("FILE", o->file, file)->required();
    c->add_option("--database-url", o->database_url,
                  "The database (default: that of the server, or of its configuration)");
    c->callback([&line, o, run] { line.run = [&line, o, run] { return run(line.context, *o); }; });
    return c;
  };
  auto* backup =
      add(command(app, "server backup", "Write the whole ledger to a file, and read it back",
                  "  settlectl server backup books.dump\n"
                  "  settlectl server backup /var/backups/settled\n\n"
                  "Payments go on meanwhile. FILE.sha256 gets the checksum. No file is overwritten.\n"),
          "The new file, or a folder for one that is named after the time", back_up);
  backup
      ->add_option("--encrypt-for", o->encrypt_for,
                   "The file of an OpenPGP public key. Default: storage.encrypt_for")
      ->check(CLI::ExistingFile);
  backup->add_flag("--replica", o->replica, "The database may be a standby, which lacks the last commits")
      ->needs("--database-url");
  add(command(app, "server restore", "Fill an empty database from a backup, and check its books",
              "  settlectl server restore books.dump\n"
              "  settlectl server restore books.dump --database-url postgresql:///trial\n"
              "  settlectl server restore books.dump --nothing-lost\n\n"
              "All of it is restored, or nothing. A database that has tables is refused.\n"
              "settled then starts in quarantine, because the banks may have made later payments.\n"),
      "A file that settlectl server backup or pg_dump -Fc has written", restore)
      ->add_flag("--nothing-lost", o->nothing_lost,
                 "No quarantine: settled was stopped before this backup, and has not run since");
  add(command(app, "server quarantine",
              "Mark a database that has gone back in time, so that settled sends nothing",
              "  settlectl server quarantine\n"
              "  settlectl server quarantine --database-url postgresql:///copy\n\n"
              "Run it before settled starts on the snapshot of a disk, which it cannot recognise by itself.\n"
              "Only settled --lift-quarantine ends the quarantine.\n"),
      nullptr, set_quarantine);
  add(command(app, "server nothing-lost",
              "State that a promoted, recovered or moved database has every commit",
              "  settlectl server nothing-lost\n\n"
              "Run it before settled starts, and only if the copy was synchronous until the loss.\n"
              "Without it, settled starts in quarantine unless a node has seen the database's last event.\n"),
      nullptr, state_nothing_lost);
}
}  // namespace settled::ctl
