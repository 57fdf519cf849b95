#include "runtime/process/process.hpp"

#include "config/cluster.hpp"
#include "config/load.hpp"
#include "config/sources/collector.hpp"
#include "runtime/oidc_provider.hpp"
#include "runtime/process/endpoint.hpp"
#include "runtime/process/fit_database.hpp"
#include "runtime/process/sandbox_connectors.hpp"
#include "runtime/system.hpp"
#include "security/hmac.hpp"
#include "storage/installation.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/spare_sessions.hpp"
#include "storage/refused_pins.hpp"
#include "telemetry/log.hpp"
#include "telemetry/version.hpp"

#include <pqxx/except>

#include <csignal>
#include <fstream>
#include <iostream>
#include <sysexits.h>

namespace settled {
namespace {
namespace fs = std::filesystem;

/// The sandbox's HMAC key, made once per data folder.
std::string sandbox_key(const fs::path& folder) {
  const auto file = folder / "hmac_key";
  std::string key;
  if (std::ifstream in(file); in && std::getline(in, key) && !key.empty()) return key;
  fs::create_directories(folder);
  key = random_hex(32);
  std::ofstream out(file);
  fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write);
  out << key << '\n';
  if (!out.flush()) throw StartFailure(EX_CANTCREAT, "cannot write " + file.string());
  return key;
}

/// Returns the id of the only ledger that this process may use. Empty: it may use any, or begin one.
std::string own_ledger(const Config& config) {
  const fs::path folder = config.storage.data_dir;
  // Development keeps its keys in the folder. One without them is that of a server whose configuration is
  // missing.
  const bool lacks_configuration =
      config.database.url.empty() && !fs::exists(folder / "api_key") && !fs::exists(folder / "secret_key");
  return has_production_rules(config.environment) || lacks_configuration ? HighWater::ledger_of(folder) : "";
}

/// `found` is the id of the database's ledger, or empty.
[[noreturn]] void refuse_database(const Config& config, const std::string& found) {
  throw UnsuitableDatabase(
      "the data folder " + config.storage.data_dir + " belongs to the ledger " + own_ledger(config) +
      (found.empty() ? ", but the database is missing or empty"
                     : ", but the database has the ledger " + found) +
      ". Nothing was changed. If the configuration is missing, name it with --config. If database.url is "
      "wrong, correct it. If the database was lost, promote its standby, or run `settlectl server restore "
      "FILE` and keep this data folder. To begin a new ledger, name an empty folder in storage.data_dir.");
}
}  // namespace

void Process::start() {
  start_log();
  start_traces();
  const fs::path data_dir = config.storage.data_dir;
  if (const auto why = why_not_our_folder(data_dir); !why.empty()) throw StartFailure(EX_CANTCREAT, why);
  data_folder = std::make_unique<DataFolder>(data_dir);
  remove_endpoint(data_dir);  // left by a killed process; a running one would hold the folder's lock
  if (!config.server.tls.certificate.empty())
    certificate = std::make_unique<PortCertificate>(config.server.tls, data_dir);
  cipher = std::make_shared<FileCipher>(config.secrets, config.storage.encrypt_files);
  if (const auto read = blocked_list.read(); !read)
    throw StartFailure(exit_config, read.refusal().detail.in(Lang::en));
  house_policy = std::make_shared<const Policy>(policy_of(config));
  watchdog = std::make_unique<PgWatchdog>();
  start_database();
  start_sandbox();
  take_keys();
  guard_seals();
}

void Process::announce(const std::string& grpc_address) const {
  const bool development = config.environment == Environment::development;
  // A login of Vault is this process's own.
  const auto database = postgres ? database_url.text() : config.database.url;
  write_endpoint(config.storage.data_dir,
                 {.http = own_url.get(),
                  .grpc = grpc_address,
                  .sandbox = sandbox_url(),
                  .certificate = certificate ? certificate->shown_file() : "",
                  .database_url = development ? database : without_password(database),
                  .api_key = development ? api_key : "",
                  .approver_key = development ? approver_key : ""});
}

bool Process::try_pin(const std::string& pin, const std::function<bool()>& log_in) const try {
  return try_pin_once(database_url, digest_of_pin(secret_key, config.hsm.token, pin), log_in);
} catch (const pqxx::failure& away) {
  throw SecretsAway(verbatim(away.what()));
}

void Process::stop() {
  identity_provider.reset();
  traces.reset();
  sandbox.reset();
  spare_sessions.reset();
  watchdog.reset();
  if (postgres) postgres->stop();
}

void Process::start_log() {
  std::function<void(std::string_view)> to;
  if (config.log.to == LogStream::out) to = [](std::string_view line) { std::cout << line << std::endl; };
  open_log(config.log.format == LogFormat::json ? LogShape::json : LogShape::text,
           static_cast<LogSeverity>(config.log.level), to);
  log_info("starting", {{"version", this_build.version}, {"commit", this_build.commit}});
  metrics.build(this_build.version, this_build.commit, this_build.schema);
}

void Process::start_traces() {
  const auto& endpoint = config.telemetry.otlp_endpoint;
  if (endpoint.empty()) return;
  traces = std::make_unique<TraceExport>(
      TraceExportSettings{.endpoint = endpoint.substr(0, endpoint.find_last_not_of('/') + 1),
                          .clock = clock,
                          .on_dropped = [this](std::size_t spans) { metrics.spans_dropped(spans); },
                          .headers = collector_headers_from(config.telemetry.otlp_headers.reveal())
                                         .value_or(std::vector<std::string>{})});
}

void Process::start_database() {
  if (!config.database.url.empty()) {
    database_url = current_url_of(config.database, config);
  } else {
    if (!own_ledger(config).empty() && !cluster_version(cluster_paths(config.storage.data_dir)))
      refuse_database(config, "");
    postgres = std::make_unique<PrivatePostgres>(config.storage.data_dir, PrivatePostgresSettings{},
                                                 [](bool up, const std::string& why) {
                                                   if (up)
                                                     log_info("database_up");
                                                   else
                                                     log_warning("database_down", {{"why", why}});
                                                 });
    postgres->start();
    database_url = postgres->database_url();
  }
  spare_sessions = std::make_shared<SpareSessions>();
  database_url.spares = spare_sessions;
  database_url.needs_standby = needs_synchronous_standby(config);
  try {
    expect_fit_database();
  } catch (const pqxx::failure&) {
    if (!config.cluster.enabled()) throw;  // A node waits for its database, and checks each new session.
  }
  if (config.cluster.replica.url.empty()) return;
  replica_url = current_url_of(config.cluster.replica, config);
  replica_url.replica = true;
}

void Process::expect_fit_database() {
  if (const auto own = own_ledger(config); !own.empty())
    if (const auto found = ledger_id_in(database_url.text()); found != own) refuse_database(config, found);
  if (was_fit_) return;
  const auto survey = survey_database(database_url.text());
  if (const auto causes = objections_to(survey, config); !causes.empty())
    throw UnsuitableDatabase(setting::joined(causes, "\n") + " Nothing was changed.");
  if (survey.is_rehearsal) keep_rehearsal_inside(config);  // only a single server, before its actors
  was_fit_ = true;
}

std::string current_url_of(const DatabaseConfig& database, const Config& config) {
  const Secret latest = database.source.latest();
  const auto& url = latest.reveal() == database.source.reveal() ? database.url : latest.reveal();
  const auto login = config.secrets->has_store() ? config.secrets->store().database_login() : std::nullopt;
  return login ? with_login(url, login->user, login->password) : url;
}

void Process::take_keys() {
  const auto kept_in_folder = [this](const char* name) {
    try {
      return development_api_key(config.storage.data_dir, name).reveal();
    } catch (const std::runtime_error& e) {
      throw StartFailure(EX_CANTCREAT, e.what());
    }
  };
  api_key = config.security.api_key.empty() ? kept_in_folder("api_key") : config.security.api_key.reveal();
  approver_key = config.security.approver_key.reveal();
  if (approver_key.empty() && config.environment == Environment::development && !config.cluster.enabled())
    approver_key = kept_in_folder("approver_key");
  secret_key =
      config.security.secret_key.empty() ? kept_in_folder("secret_key") : config.security.secret_key.reveal();
  if (!config.oidc.issuer.empty()) identity_provider = oidc_provider(config.oidc);
  if (config.cluster.enabled()) sign_in.secret = hmac_sha256_hex(secret_key, "sessions");
}

void Process::start_sandbox() {
  if (!config.sandbox.enabled) return;
  const bool own = config.sandbox.url.empty();
  const fs::path folder = fs::absolute(config.storage.data_dir) / "sandbox";
  SandboxChild::Settings settings{.program = fs::path(program_dir) / "settled-sandbox",
                                  .data_dir = folder,
                                  .port = config.sandbox.port,
                                  .key_id = "settled",
                                  .key = own ? sandbox_key(folder) : config.sandbox.key.reveal(),
                                  .on_event = [](const std::string& what) {
                                    log_warning("sandbox", {{"what", what}});
                                  }};
  if (own) {
    sandbox = std::make_unique<SandboxChild>(settings);
    sandbox->start();
  }
  for (auto& connector : sandbox_connectors(sandbox_url(), settings.key_id, settings.key))
    config.connectors.push_back(std::move(connector));
  if (config.hub.base_url.empty()) {
    config.hub.base_url = sandbox_url() + "/hub/v2";
    config.hub.ledger_url = sandbox_url() + "/hub";
  }
}

void Process::end_process(int code) {
  int none = 0;
  // Only one signal: a second one would end the process without an orderly shutdown.
  if (!ending && exit_code.compare_exchange_strong(none, code)) ::kill(::getpid(), SIGTERM);
}

}  // namespace settled
