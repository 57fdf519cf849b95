// The parts of a System, and the functions that start them. For runtime/system*.cpp only. system.cpp has the
// order; each other file starts the parts of its name.
#pragma once
#include "api/published.hpp"
#include "connectors/connector.hpp"
#include "connectors/http_client.hpp"
#include "domain/bulk/bulk_check.hpp"
#include "http/front.hpp"
#include "messages/history.hpp"
#include "messages/payouts.hpp"
#include "postgres/private_postgres.hpp"
#include "rpc/server.hpp"
#include "runtime/actor_clock.hpp"
#include "runtime/actor_tree.hpp"
#include "runtime/books_guard.hpp"
#include "runtime/clock.hpp"
#include "runtime/connector_holds.hpp"
#include "runtime/data_folder.hpp"
#include "runtime/last_proof.hpp"
#include "runtime/money_figures.hpp"
#include "runtime/policy.hpp"
#include "runtime/port_certificate.hpp"
#include "runtime/rails/rail_yard.hpp"
#include "runtime/sandbox_child.hpp"
#include "runtime/supervisor.hpp"
#include "runtime/system.hpp"
#include "runtime/time_zone.hpp"
#include "runtime/trace_export.hpp"
#include "security/evidence/seal_key.hpp"
#include "security/hmac.hpp"
#include "security/secrets/file_cipher.hpp"
#include "storage/connectors/exchange_queue.hpp"
#include "storage/database_url.hpp"
#include "telemetry/log_readers.hpp"
#include "telemetry/metrics.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <sysexits.h>
#include <system_error>
#include <thread>
#include <unistd.h>
#include <vector>

namespace settled {

struct ActorConfig : caf::actor_system_config {
  ActorConfig() {
    // Half the cores. The port, the ledger writer and PostgreSQL use the other half. Fewer workers also wake
    // each other less often.
    set("scheduler.max-threads", std::max<std::size_t>(1, std::thread::hardware_concurrency() / 2));
    load<ActorScheduler>();
  }
};

struct System::Impl {
  Impl(Config c, std::string dir) : config(std::move(c)), program_dir(std::move(dir)) {}

  Config config;
  std::string program_dir;
  Metrics metrics;
  LogReaders log_readers;
  const Clock clock = system_clock();
  const Clock steady = steady_clock();
  MoneyFigures money_figures{metrics, clock};
  std::unique_ptr<TraceExport> traces;  // none: nobody has asked for them
  LastProof proof{clock, steady};       // that we own the ledger
  Words ledger_trouble;
  BooksGuard books{{.on_sends_stopped = [this](bool stopped) { metrics.sends_stopped(stopped); },
                    .on_lost = [this] { end_process(EX_UNAVAILABLE); }}};
  ConnectorHolds holds;
  RailBoard board{[this](const std::string& connector) { return !holds.why_held(connector).empty(); }};
  const std::string owner = "node-" + std::to_string(::getpid()) + '-' + random_hex(4);  // of the lease
  TimeZones time_zones;
  std::shared_ptr<const Policy> house_policy;
  Published<Records> records{Records()};  // as the ledger writer has them
  std::atomic<bool> ending{false};
  std::atomic<int> exit_code{0};

  std::unique_ptr<DataFolder> data_folder;
  std::unique_ptr<PortCertificate> certificate;  // none: plain HTTP
  std::unique_ptr<PrivatePostgres> postgres;
  DatabaseUrl database_url;
  std::shared_ptr<FileCipher> cipher;
  Words secrets_trouble;
  const Signers signers{config.hsm, !has_production_rules(config.environment)};
  std::unique_ptr<SandboxChild> sandbox;
  Words own_url;  // of our port, once it is open
  std::shared_ptr<HttpClient> http_client;
  ActorTree tree{clock};
  ActorConfig actor_config;
  std::unique_ptr<caf::actor_system> actors;
  std::unique_ptr<Front> front;
  std::unique_ptr<rpc::Server> grpc;
  Words grpc_trouble;
  std::vector<caf::actor> slots;  // in the order of their start
  LedgerActor ledger;
  ReaderActor reader, searcher, health_reader;
  IntakeActor intake_actor;
  SchedulerActor scheduler_actor;
  HubDeskActor hub;  // null: no hub is configured
  ReconcilerActor reconciler_actor;
  StatementReaderActor statement_reader;
  caf::actor bulk_slot;
  std::string api_key, approver_key, secret_key;
  std::atomic<bool> webhooks_changed{false};  // or the records, which have their participants

  RailDirectory rails;
  std::shared_ptr<RailYard> yard;
  const std::shared_ptr<ExchangeQueue> exchanges = std::make_shared<ExchangeQueue>();

  void start_log();
  void start_traces();
  void start_database();
  void start_sandbox();
  /// The handle stays valid when the actor is restarted. `name`: if there are several of its kind.
  caf::actor supervised(ActorKind kind, std::function<caf::actor(caf::event_based_actor*)> start,
                        const std::string& name = {});
  /// The same for an actor that its owner stops. From any thread.
  caf::actor new_slot(ActorKind kind, const std::string& name,
                      std::function<caf::actor(caf::event_based_actor*)> start);
  /// Adds the row of the actors that `parent` supervises. REQUIRES: the parent was started.
  void supervised_by(ActorKind parent, ActorKind kind);
  /// Counts the failure. Ends the process if the policy gives the actor up, and says so.
  void actor_failed(ActorKind kind, const std::string& name, const std::string& why, bool given_up);
  SupervisorActor start_supervisor();
  void end_process(int code);

  // Secrets that rotate.
  void start_secret_watch();
  /// With the newest login. Blocks, and throws SecurityError. REQUIRES: the database is not the private one.
  std::string current_database_url() const;

  // The ledger, and the actors that look after it.
  void start_ledger();
  ReaderActor start_reader(const char* name, const std::string& whose = {});
  /// Blocks until the writer owns the ledger. Throws StartFailure if it cannot, for instance because another
  /// process does.
  void wait_for_the_books();
  /// In quarantine: holds each connector that cannot find a payment by our reference, or that may not be the
  /// one to which a lost order went. The hold outlasts the quarantine.
  void hold_rails_after_restore();
  void start_scheduler();
  SealKey seal_key() const;
  ArchivistActor start_archivist(const char* name);
  /// Waits 0.5 s at most. If the ledger is small, its first check is then over, and the first order can leave
  /// at once. If it is large, orders are accepted and leave after the check.
  void wait_for_the_first_check();
  void start_figures();

  // Rails and settlements.
  void start_rails();
  void complete_breaker(CircuitBreakerSettings& breaker);
  SettlementContext context_for(const std::string& connector);
  /// Where the sandbox can call us back.
  std::function<std::string()> own_callback_url() const;

  void tell_call(const CallRecord& call);
  void start_intake();
  /// Until the intake has its rules, it refuses orders.
  void wait_for_the_rules();
  void tell_end(const Settlement& s);
  /// Waits for settlements whose bank answers quickly. The next start continues the others from their rows.
  void let_in_flight_end();

  // What people see and change of connectors.
  RailYardActor start_rail_yard();
  ExchangeLogActor start_exchange_log();
  CertifierActor start_certifier();
  void log_exchange(const CallRecord& call, const RailMaker::Secrets& secrets);
  void show_setups_in_metrics();
  std::vector<HealthItem> health_of_setups() const;

  // Files of payments.
  BulkDeskActor start_bulk();
  /// From now on, no row of a file is sent.
  void stop_bulk();
  BulkFacts bulk_facts(Currency currency);
  /// About.
  std::int64_t payments_per_second(const WalletRail& rail) const;

  // Banks that take files.

  /// Null: it takes none, or cannot be used now.
  std::shared_ptr<const FileChannel> channel_of(const std::string& connector) const;
  std::shared_ptr<FileTray> tray_of(const std::string& connector) const;
  caf::actor start_courier(const std::string& connector);
  PayoutReaderActor start_payout_reader();

  /// The desk and the sender.
  WebhookDeskActor start_webhooks();
  /// Null without NATS_URL.
  NatsBridgeActor start_nats();

  // The statements of banks.
  void start_statements();

  // The port.
  void take_certificate();
  void make_front();
  /// Runs on a thread of the port, so it must not wait. Values from the database were read before, by
  /// FIGURES.
  std::string exposition();
  HealthActor start_health();
  BankWatchActor start_bank_watch();
  HubDeskActor start_hub();
  void open_port();
  /// Returns its address; empty if it is not open. Payments go on without it.
  std::string open_grpc_port();
  std::string http_url() const;
};

}  // namespace settled
