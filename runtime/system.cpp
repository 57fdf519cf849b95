#include "config/collector.hpp"
#include "config/load.hpp"
#include "runtime/endpoint.hpp"
#include "runtime/sandbox_connectors.hpp"
#include "runtime/system_impl.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/log.hpp"
#include "telemetry/version.hpp"

#include <caf/scoped_actor.hpp>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <iostream>

namespace settled {
namespace {
using namespace std::chrono_literals;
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

}  // namespace

void System::Impl::start_log() {
  std::function<void(std::string_view)> to;
  if (config.log.to == LogStream::out) to = [](std::string_view line) { std::cout << line << std::endl; };
  open_log(config.log.format == LogFormat::json ? LogShape::json : LogShape::text,
           static_cast<LogSeverity>(config.log.level), to);
  log_info("starting", {{"version", this_build.version}, {"commit", this_build.commit}});
  metrics.build(this_build.version, this_build.commit, this_build.schema);
}

void System::Impl::start_traces() {
  const auto& endpoint = config.telemetry.otlp_endpoint;
  if (endpoint.empty()) return;
  traces = std::make_unique<TraceExport>(
      TraceExportSettings{.endpoint = endpoint.substr(0, endpoint.find_last_not_of('/') + 1),
                          .clock = clock,
                          .on_dropped = [this](std::size_t spans) { metrics.spans_dropped(spans); },
                          .headers = collector_headers_from(config.telemetry.otlp_headers.reveal())
                                         .value_or(std::vector<std::string>{})});
}

void System::Impl::start_database() {
  if (!config.database.url.empty()) {
    database_url = current_database_url();
  } else {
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
  try {
    log_info("schema", {{"number", migrate(database_url.text())}});
  } catch (const UnsuitableDatabase& wrong) {
    throw StartFailure(exit_config, wrong.what());
  } catch (const WrongDatabaseUrl& wrong) {
    throw StartFailure(exit_config, wrong.what());
  }
}

void System::Impl::start_sandbox() {
  if (!config.sandbox.enabled) return;
  const fs::path folder = fs::absolute(config.storage.data_dir) / "sandbox";
  SandboxChild::Settings settings{.program = fs::path(program_dir) / "settled-sandbox",
                                  .data_dir = folder,
                                  .port = config.sandbox.port,
                                  .key_id = "settled",
                                  .key = sandbox_key(folder),
                                  .on_event = [](const std::string& what) {
                                    log_warning("sandbox", {{"what", what}});
                                  }};
  sandbox = std::make_unique<SandboxChild>(settings);
  sandbox->start();
  for (auto& connector : sandbox_connectors(sandbox->url(), settings.key_id, settings.key))
    config.connectors.push_back(std::move(connector));
  if (config.hub.base_url.empty()) {
    config.hub.base_url = sandbox->url() + "/hub/v2";
    config.hub.ledger_url = sandbox->url() + "/hub";
  }
}

void System::Impl::end_process(int code) {
  int none = 0;
  // Only one signal: a second one would end the process without an orderly shutdown.
  if (!ending && exit_code.compare_exchange_strong(none, code)) ::kill(::getpid(), SIGTERM);
}

System::System(Config config, std::string program_dir)
    : impl_(std::make_unique<Impl>(std::move(config), std::move(program_dir))) {}
System::~System() { stop(); }

void System::start() {
  auto& it = *impl_;
  it.start_log();
  it.start_traces();
  const fs::path data_dir = it.config.storage.data_dir;
  try {
    if (const auto why = why_not_our_folder(data_dir); !why.empty()) throw StartFailure(EX_CANTCREAT, why);
    it.data_folder = std::make_unique<DataFolder>(data_dir);
    remove_endpoint(data_dir);  // left by a killed process; a running one would hold the folder's lock
    it.take_certificate();
    it.cipher = std::make_shared<FileCipher>(it.config.secrets, it.config.storage.encrypt_files);
    it.start_database();
    it.start_sandbox();
    it.actors = std::make_unique<caf::actor_system>(it.actor_config);
    it.start_secret_watch();
    it.books.look_for_older_books(it.database_url.text(), data_dir, it.config.settlement.lift_quarantine);
    it.make_front();
    it.start_ledger();
    it.wait_for_the_books();
    it.start_rails();
    it.hold_rails_after_restore();
    it.start_intake();
    it.start_statements();
    it.start_scheduler();
    it.start_figures();
    it.wait_for_the_rules();
    it.wait_for_the_first_check();
    it.open_port();
    const auto grpc_address = it.open_grpc_port();
    const bool development = it.config.environment == Environment::development;
    // A login of Vault is this process's own.
    const auto database = it.postgres ? it.database_url.text() : it.config.database.url;
    write_endpoint(data_dir, {.http = it.http_url(),
                              .grpc = grpc_address,
                              .sandbox = it.sandbox ? it.sandbox->url() : "",
                              .certificate = it.certificate ? it.certificate->shown_file() : "",
                              .database_url = development ? database : without_password(database),
                              .api_key = development ? it.api_key : "",
                              .approver_key = development ? it.approver_key : ""});
  } catch (const StartFailure&) {
    throw;
  } catch (const SecurityError& e) {
    throw StartFailure(dynamic_cast<const SecretsAway*>(&e) ? EX_UNAVAILABLE : exit_config,
                       e.what() + std::string("."));
  } catch (const CannotWrite& e) {
    throw StartFailure(EX_CANTCREAT, e.what());
  } catch (const std::exception& e) {
    throw StartFailure(EX_UNAVAILABLE, e.what());
  }
}

void System::stop() {
  auto& it = *impl_;
  if (!it.actors || it.ending.exchange(true)) return;
  log_info("stopping");
  remove_endpoint(it.config.storage.data_dir);
  if (it.front) it.front->drain();
  it.stop_bulk();
  if (it.intake_actor) it.let_in_flight_end();
  it.grpc.reset();
  if (it.front) it.front->stop(2s);
  for (auto slot = it.slots.rbegin(); slot != it.slots.rend(); ++slot) {
    caf::scoped_actor self{*it.actors};
    self->send_exit(*slot, caf::exit_reason::user_shutdown);
    self->wait_for(*slot);
  }
  if (it.yard) it.yard->close();
  it.yard.reset();
  it.http_client.reset();  // completes all calls in progress; nothing waits for them any more

  it.ledger = nullptr;
  it.reader = it.searcher = it.health_reader = nullptr;
  it.intake_actor = nullptr;
  it.scheduler_actor = nullptr;
  it.hub = nullptr;
  it.reconciler_actor = nullptr;
  it.statement_reader = nullptr;
  it.slots.clear();
  it.tree.clear();
  it.front.reset();
  it.actors.reset();
  it.traces.reset();
  it.sandbox.reset();
  if (it.postgres) it.postgres->stop();
  log_info("stopped");
}

std::string System::http_url() const { return impl_->http_url(); }

int System::wait_for_end() {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  int signal = 0;
  sigwait(&ends, &signal);
  // A second signal ends the process at once. This loses nothing, because all that counts is in the database.
  std::thread([ends] {
    int again = 0;
    sigwait(&ends, &again);
    ::_exit(128 + again);
  }).detach();
  return impl_->exit_code;
}
}  // namespace settled
