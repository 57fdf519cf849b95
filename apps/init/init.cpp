#include "apps/init/init.hpp"

#include "apps/init/config_text.hpp"
#include "apps/init/enrolment.hpp"
#include "apps/init/new_files.hpp"
#include "apps/init/standby.hpp"
#include "config/load.hpp"
#include "config/places.hpp"
#include "connectors/registry.hpp"
#include "domain/access/access.hpp"
#include "postgres/postgres_cluster.hpp"
#include "runtime/process/port_holder.hpp"
#include "runtime/system.hpp"
#include "security/backups/pgp_secret_key.hpp"
#include "security/backups/unconfirmed_key.hpp"
#include "security/hmac.hpp"
#include "security/tls.hpp"
#include "storage/migrate.hpp"
#include "storage/survey.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/history.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <iostream>
#include <netdb.h>
#include <sysexits.h>
#include <unistd.h>

namespace settled {
namespace {
namespace fs = std::filesystem;

fs::path whole(const fs::path& path) { return fs::weakly_canonical(fs::absolute(path)); }

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value ? value : "";
}

std::vector<FirstPerson> people_of(const InitOptions& request) {
  std::vector<FirstPerson> people;
  for (const auto& given : request.people) {
    const auto equals = given.find('=');
    people.push_back(
        {given.substr(0, equals), equals == std::string::npos ? given : given.substr(equals + 1)});
    std::vector<Refusal> wrong;
    const auto value = json_value_from(client_record(people.back())).value_or(JsonValue{});
    client_type.check({people.back().name, value, Records(), wall_time(), wrong});
    if (!wrong.empty())
      throw StartFailure(EX_USAGE, "--person " + given + ": " + wrong.front().detail.in(Lang::en) +
                                       " Write for example awa, or 'awa=Awa Diop'.");
  }
  if (people.size() != 2 || people[0].name == people[1].name)
    throw StartFailure(
        EX_USAGE,
        "name two different people, who approve what the other one asks for: --person awa --person kofi.");
  return people;
}

void check_port(const ServerConfig& server) {
  const addrinfo kind{.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV, .ai_socktype = SOCK_STREAM};
  addrinfo* at = nullptr;
  if (::getaddrinfo(server.http_host.c_str(), std::to_string(server.http_port).c_str(), &kind, &at) != 0)
    return;
  const int fd = ::socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0), on = 1;
  ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const int error = ::bind(fd, at->ai_addr, at->ai_addrlen) == 0 ? 0 : errno;
  ::close(fd);
  ::freeaddrinfo(at);
  if (error != 0) throw StartFailure(EX_UNAVAILABLE, why_no_port(server, {error, std::generic_category()}));
}

void check_database(const std::string& url) {
  DatabaseSurvey found;
  try {
    found = survey_database(url);
  } catch (const UnsuitableDatabase& wrong) {
    throw StartFailure(EX_CONFIG, wrong.what());
  } catch (const std::exception& away) {
    throw StartFailure(EX_UNAVAILABLE,
                       std::string("the database does not answer. Check its URL. ") + away.what());
  }
  if (found.in_use)
    throw StartFailure(
        EX_CANTCREAT,
        "the database already has a ledger. Name an empty database, or copy the configuration and "
        "the secrets of that installation to this machine.");
}

class Installer {
 public:
  explicit Installer(const InitOptions& request) : wish_(request), people_(people_of(request)) {
    const bool root = ::geteuid() == 0;
    auto file = request.config_file.empty() ? variable("SETTLED_CONFIG") : request.config_file;
    if (file.empty()) file = root ? system_config_file : "settled.toml";
    config_file_ = whole(file);
    folder_ = config_file_.parent_path();
    of_system_ = config_file_ == system_config_file;
    data_dir_ = whole(flag("--data-dir", of_system_ ? system_data_folder : (folder_ / "data").c_str()));
    const auto user = request.user.empty() && of_system_ ? system_user : request.user;
    if (!user.empty() && !(user_ = unix_user(user)))
      throw StartFailure(EX_USAGE, "there is no user " + user + ". Make it (useradd --system " + user +
                                       "), or name another one with --user.");
    if (user_ && user_->uid == ::geteuid()) user_.reset();
    if (user_ && !root)
      throw StartFailure(EX_NOPERM, "only root can install for the user " + user + ". Use sudo.");
  }

  void run() {
    check_that_nothing_is_there();
    check_environment();
    made_.folder(folder_, 0755);
    made_.folder(folder_ / "secrets", 0700, user_);
    made_.folder(folder_ / "connectors", 0700, user_);
    made_.folder(data_dir_, 0700, user_);
    made_.folder(keys_folder_, 0700, caller());
    auto values = settings_without_port();
    const auto for_enrolment = config_text(before_operators_steps(values));
    add_port(values);
    const auto to_check = config_text(before_operators_steps(values));
    if (is_production()) add_backup_key(values);
    const auto text = config_text(values);
    fs::current_path("/");  // as the service: neither a file .env nor the files of this folder count
    const auto config = checked(to_check);
    for (const auto& file : {config.server.tls.certificate, config.server.tls.key})
      check_that_the_service_reads(file);
    check_port(config.server);
    for (const auto& person : people_) NewFiles().file(key_file(person), "", 0600);  // only a trial
    if (!wish_.standby.empty()) prepare_primary(config_file_, wish_.standby);
    if (!config.database.url.empty()) check_database(config.database.url);

    NewFiles draft;
    draft.file(draft_file(), for_enrolment, 0644);
    // Once more, because all that is in the folder from now on counts as ours.
    check_that_nothing_is_there();
    made_.lend(data_dir_);
    const auto keys = enrol({draft_file(), data_dir_, user_, config.security.api_key.reveal(),
                             config.security.approver_key.reveal()},
                            people_);
    for (std::size_t i = 0; i < keys.size(); ++i)
      made_.file(key_file(people_[i]), keys[i] + '\n', 0600, caller());
    made_.file(config_file_, text, 0644);
    made_.keep();
    tell(config);
  }

 private:
  std::string flag(const std::string& name, const std::string& otherwise) const {
    const auto given = wish_.flags.find(name);
    return given == wish_.flags.end() ? otherwise : given->second;
  }
  std::string environment() const { return flag("--environment", "production"); }
  bool is_production() const { return environment() == "production"; }
  fs::path backup_secret_file() const { return keys_folder_ / "backup-key.asc"; }
  fs::path draft_file() const { return config_file_.string() + ".new"; }
  fs::path key_file(const FirstPerson& person) const { return keys_folder_ / (person.name + ".key"); }
  /// Who has called sudo.
  static NewFiles::Owner caller() {
    return ::geteuid() == 0 ? unix_user(variable("SUDO_USER")) : std::nullopt;
  }

  void check_environment() const {
    if (environment() == "development")
      throw StartFailure(EX_USAGE,
                         "development needs no init: run `settled`. Or write --environment staging.");
    if (is_production() && wish_.standby.empty() && wish_.replication.empty())
      throw StartFailure(EX_USAGE,
                         "production needs a second copy of the ledger. Write --standby HOST for a second "
                         "machine, or --replication provider if a managed database keeps the copy. With "
                         "--replication accept_loss, a lost disk loses all orders since the last backup.");
  }

  void check_that_nothing_is_there() const {
    std::error_code unknown;
    if (fs::exists(config_file_, unknown))
      throw StartFailure(EX_CANTCREAT, config_file_.string() +
                                           " exists already. Check that installation with `settlectl "
                                           "doctor`. For a second one, name another folder with --config.");
    for (const auto& entry : fs::directory_iterator(data_dir_, unknown))
      if (entry.path().filename() != "lost+found")
        throw StartFailure(EX_CANTCREAT,
                           "the data folder " + data_dir_.string() +
                               " is not empty, and may have a ledger. Choose another --data-dir.");
    if (const auto why = why_not_our_folder(data_dir_); !why.empty()) throw StartFailure(EX_CANTCREAT, why);
  }

  /// Writes the secret, and returns the reference to it.
  std::string secret(const std::string& name, const std::string& value) {
    made_.file(folder_ / "secrets" / name, value + '\n', 0600, user_);
    return toml_text("file:secrets/" + name);
  }

  TomlValues settings_without_port() {
    TomlValues values{{"environment", toml_text(environment())},
                      {"archive.retain_days", "3653"},
                      {"statements.s3_retain_days", "3653"},
                      {"security.connector_secrets",
                       toml_list({"env:CONNECTOR_", "file:" + (folder_ / "connectors" / "").string()})},
                      {"storage.data_dir", toml_text(data_dir_)}};
    for (const std::string name : {"api_key", "approver_key", "secret_key"})
      values["security." + name] = secret(name, random_hex(32));
    if (const auto url = database_url(); !url.empty()) values["database.url"] = secret("database_url", url);
    if (!wish_.standby.empty()) secret("standby_password", random_hex(32));
    if (!wish_.replication.empty()) values["cluster.replication"] = toml_text(wish_.replication);
    if (const auto format = flag("--log-format", ""); !format.empty())
      values["log.format"] = toml_text(format);
    if (!wish_.daily_max.empty())
      values["limits.funding_alone_max"] = values["limits.on_behalf_max"] =
          values["limits.own_transfer_max"] = toml_list(wish_.daily_max);
    return values;
  }

  /// The standby joins, and the key for backups is confirmed, only after init. Its own run takes no order,
  /// and makes no backup.
  TomlValues before_operators_steps(TomlValues values) const {
    values["storage.accept_plain_copies"] = "true";
    if (!wish_.standby.empty()) values["cluster.replication"] = toml_text("accept_loss");
    return values;
  }

  void add_backup_key(TomlValues& values) {
    const auto key = PgpSecretKey::generate();
    made_.file(backup_secret_file(), key.secret_half(), 0600, caller());
    made_.file(UnconfirmedKey::note_for(folder_ / backup_key_file),
               UnconfirmedKey{key.fingerprint(), backup_secret_file()}.note(), 0644);
    values["storage.encrypt_for"] = toml_text(backup_key_file);
  }

  std::string database_url() const {
    auto given = flag("--database-url", variable("DATABASE_URL"));
    if (!wish_.standby.empty() && !given.empty())
      throw StartFailure(
          EX_USAGE,
          "--standby uses Debian's PostgreSQL on this machine. Leave out --database-url and DATABASE_URL.");
    if (!wish_.standby.empty()) return url_of_primary(config_file_, random_hex(32));
    if (!is_reference(given)) return given;
    const auto name = given.substr(given.find(':') + 1);
    const Variables named{{name, variable(name.c_str())}};
    Secret url;
    if (const auto wrong = resolve_secret(given, {.environment = &named}, url))
      throw StartFailure(EX_CONFIG, "--database-url " + *wrong);
    return url.reveal();
  }

  void add_port(TomlValues& values) {
    values["server.http_host"] = toml_text(wish_.host);
    if (const auto port = flag("--http-port", ""); !port.empty())
      values["server.http_port"] = setting::whole_number(port) ? port : toml_text(port);
    // Not resolved: a renewal often moves a link.
    if (!wish_.certificate.empty()) {
      values["server.tls_certificate"] = toml_text(fs::absolute(wish_.certificate));
      values["server.tls_key"] = toml_text(fs::absolute(wish_.key));
      return;
    }
    auto names = wish_.names;
    if (std::array<char, 256> host{}; names.empty() && ::gethostname(host.data(), host.size() - 1) == 0)
      names.emplace_back(host.data());
    names.insert(names.end(), {"localhost", "127.0.0.1"});
    const auto own = self_signed(names, std::chrono::days(365));
    made_.file(folder_ / "certificate.pem", own.certificate, 0644);
    made_.file(folder_ / "secrets" / "tls.key", own.key, 0600, user_);
    values["server.tls_certificate"] = toml_text("certificate.pem");
    values["server.tls_key"] = toml_text("secrets/tls.key");
  }

  Config checked(const std::string& text) const {
    NewFiles draft;
    draft.file(draft_file(), text, 0644);
    const auto file = draft_file().string();
    const std::array<const char*, 3> arguments{"settled", "--config", file.c_str()};
    const auto loaded = load_config(arguments.size(), arguments.data(), nullptr, connector_schemas());
    auto causes = loaded.problems;
    causes.insert(causes.end(), loaded.risks.begin(), loaded.risks.end());
    if (!causes.empty()) throw StartFailure(EX_CONFIG, setting::joined(causes, "\n"));
    return loaded.config;
  }

  void check_that_the_service_reads(const std::string& file) const {
    constexpr const char* setpriv = "/usr/bin/setpriv";  // with all groups of the user, as systemd starts it
    if (!user_ || !fs::exists(setpriv)) return;
    const auto as_user =
        run_to_end({.command = {setpriv, "--reuid", user_->name, "--regid", std::to_string(user_->gid),
                                "--init-groups", "/usr/bin/test", "-r", file}});
    if (as_user.code != 0)
      throw StartFailure(EX_NOPERM, "the user " + user_->name + " cannot read " + file +
                                        ". Give it to that user, in a folder that the user may enter.");
  }

  void tell(const Config& config) const {
    std::cout << "Made a " << to_string(config.environment) << " installation with schema "
              << this_build.schema << ".\n"
              << "  configuration  " << config_file_.string() << "\n"
              << "  secrets        " << (folder_ / "secrets").string() << " (keep a copy in a safe place)\n"
              << "  data           " << data_dir_.string() << "\n"
              << "  certificate    " << config.server.tls.certificate
              << (wish_.certificate.empty() ? " (self-signed, for a year: give it to your clients)\n" : "\n");
    for (const auto& person : people_)
      std::cout << "  key            " << key_file(person).string() << " (give it to " << person.title
                << " only, and delete it here)\n";
    if (is_production())
      std::cout << '\n'
                << say_history("key_to_confirm", backup_secret_file().string()).in(Lang::en) << "\n\n";
    std::cout << "Add your banks to the configuration. Then start it: "
              << (of_system_ ? "systemctl enable --now settled" : "settled --config " + config_file_.string())
              << '\n';
    if (!wish_.standby.empty()) std::cout << '\n' << standby_commands(config_file_, wish_.standby) << '\n';
  }

  const InitOptions& wish_;
  const std::vector<FirstPerson> people_;
  const fs::path keys_folder_ = whole(wish_.keys_folder);
  fs::path config_file_, folder_, data_dir_;
  bool of_system_ = false;
  NewFiles::Owner user_;  // of the service
  NewFiles made_;
};
}  // namespace

int init_installation(const InitOptions& request) {
  // It takes seconds. An interruption would leave half an installation, which the next init would refuse.
  for (const int signal : {SIGINT, SIGHUP, SIGPIPE}) std::signal(signal, SIG_IGN);
  const auto failed = [&request](const std::exception& why, int code) {
    std::cerr << "settled init: " << why.what() << "\nNo file "
              << (request.standby.empty() ? "" : "of settled ") << "was made or changed (" << code << ").\n";
    return code;
  };
  try {
    Installer(request).run();
    return 0;
  } catch (const StartFailure& failure) {
    return failed(failure, failure.code);
  } catch (const WrongTlsFile& wrong) {
    return failed(wrong, EX_USAGE);
  } catch (const std::exception& fault) {
    return failed(fault, EX_SOFTWARE);
  }
}

}  // namespace settled
