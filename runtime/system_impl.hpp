// The parts of a System, and the functions that start them. For runtime/ only. system.cpp has the
// order; each other file starts the parts of its name.
#pragma once
#include "api/published.hpp"
#include "connectors/connector.hpp"
#include "connectors/http_client.hpp"
#include "domain/bulk/bulk_check.hpp"
#include "http/front/front.hpp"
#include "messages/history.hpp"
#include "messages/payouts.hpp"
#include "rpc/server.hpp"
#include "runtime/clock.hpp"
#include "runtime/connector_holds.hpp"
#include "runtime/guard/believed_clock.hpp"
#include "runtime/guard/books_guard.hpp"
#include "runtime/guard/last_proof.hpp"
#include "runtime/money_figures.hpp"
#include "runtime/policy.hpp"
#include "runtime/process/port_certificate.hpp"
#include "runtime/process/process.hpp"
#include "runtime/rails/connector_manager.hpp"
#include "runtime/supervision/actor_clock.hpp"
#include "runtime/supervision/actor_tree.hpp"
#include "runtime/supervision/supervisor.hpp"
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
#include <mutex>
#include <string>
#include <sysexits.h>
#include <system_error>
#include <thread>
#include <vector>

namespace settled {

struct ActorConfig : caf::actor_system_config {
  ActorConfig() {
    // Half the cores. The port, the ledger writer and PostgreSQL use the other half. Fewer workers also wake
    // each other less often.
    set("scheduler.max-threads", std::max<std::size_t>(1, std::thread::hardware_concurrency() / 2));
#ifdef __SANITIZE_THREAD__
    set("scheduler.max-threads", std::size_t{4});  // two cores would get one thread, on which no actors race
#endif
    load<ActorScheduler>();
  }
};

/// Gives each exception of `start` its exit code.
void or_start_failure(const std::function<void()>& start);

struct System::Impl {
  /// REQUIRES: the process has started.
  Impl(Process& in, std::string as_owner, Node* of_node)
      : process(in), node(of_node), owner(std::move(as_owner)) {}
  ~Impl() { stop(); }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  Process& process;
  Node* const node;         // null: the process is in no cluster
  const std::string owner;  // as in ledger_writers
  const Config& config = process.config;
  Metrics& metrics = process.metrics;
  LogReaders log_readers;
  const Clock clock = system_clock();
  const Clock steady = steady_clock();
  BelievedClock believed{clock, steady};
  MoneyFigures money_figures{metrics, clock};
  /// No id is older than the newest one of the owner before, whose clock may have been ahead.
  std::atomic<Micros> ids_from{0};
  const Ids ids = system_ids(0, [this] { return std::max(clock(), ids_from.load()); });
  LastProof proof{clock, steady};  // that we own the ledger
  SharedText ledger_trouble;
  BooksGuard books{process.books_seen,
                   {.on_sends_stopped = [this](bool stopped) { metrics.sends_stopped(stopped); },
                    .on_lost =
                        [this] {
                          if (!node) process.end_process(EX_UNAVAILABLE);
                        }}};
  ConnectorHolds holds;
  ConnectorHealth board{[this](const std::string& connector) { return !holds.why_held(connector).empty(); }};
  TimeZones time_zones;
  Published<Records> records{Records()};  // as the ledger writer has them
  std::atomic<bool> ending{false};
  /// For the requests that are open at the end. Those of a node may be waiting for the next owner.
  const std::chrono::seconds port_grace = node ? patience_max : std::chrono::seconds(2);
  /// For payments in flight. In a cluster, new requests wait meanwhile.
  const std::chrono::seconds sends_grace = std::min(
      config.settlement.shutdown_grace, node ? config.cluster.wait / 4 : std::chrono::seconds::max());

  DatabaseUrl database_url = process.database_url;
  std::shared_ptr<HttpClient> http_client;
  ActorTree tree{clock};
  ActorConfig actor_config;
  std::unique_ptr<caf::actor_system> actors = std::make_unique<caf::actor_system>(actor_config);
  std::shared_ptr<Front> front;
  std::unique_ptr<rpc::Server> grpc;
  std::vector<caf::actor> slots;  // in the order of their start
  LedgerActor ledger;
  ReaderActor reader, searcher, health_reader;
  IntakeActor intake_actor;
  SchedulerActor scheduler_actor;
  HubSupervisorActor hub;  // null: no hub is configured
  ReconcilerActor reconciler_actor;
  StatementReaderActor statement_reader;
  caf::actor bulk_slot;
  std::atomic<bool> webhooks_changed{false};  // or the records, which have their participants

  ConnectorRegistry rails;
  /// Held by the file sender that reads an inbox: connectors may share one.
  std::shared_ptr<std::mutex> shared_inbox = std::make_shared<std::mutex>();
  std::shared_ptr<ConnectorManager> manager;
  const std::shared_ptr<ExchangeQueue> exchanges = std::make_shared<ExchangeQueue>();

  /// Takes the ledger over, and starts all actors.
  FrontActors start_as_owner();
  /// Starts those that a node of a cluster always has.
  FrontActors start_as_reader();
  void stop();
  bool goes_on() const { return !ending && !books.lost(); }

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

  // Secrets that rotate.
  void start_secret_watch();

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
  ConnectorManagerActor start_connector_manager();
  ExchangeLogActor start_exchange_log();
  CertifierActor start_certifier();
  void log_exchange(const CallRecord& call, const ConnectorFactory::Secrets& secrets);
  void show_setups_in_metrics();
  std::vector<HealthItem> health_of_setups() const;

  // Files of payments.
  BulkSupervisorActor start_bulk();
  /// From now on, no row of a file is sent.
  void stop_bulk();
  BulkFacts bulk_facts(Currency currency);
  /// About.
  std::int64_t payments_per_second(const WalletRail& rail) const;

  // Banks that take files.

  /// Null: it takes none, or cannot be used now.
  std::shared_ptr<const FileChannel> channel_of(const std::string& connector) const;
  std::shared_ptr<FileQueue> queue_of(const std::string& connector) const;
  caf::actor start_file_sender(const std::string& connector);
  PayoutReaderActor start_payout_reader();

  /// The desk and the sender.
  WebhookStoreActor start_webhooks();
  /// Null without NATS_URL.
  NatsBridgeActor start_nats();

  // The statements of banks.
  void start_statements();
  void start_statement_reader();

  // In a cluster.
  /// Null without one.
  ClusterActor start_cluster_desk();
  HealthActor start_standby_health();

  // The port.
  void make_front();
  /// Runs on a thread of the port, so it must not wait. Values from the database were read before, by
  /// FIGURES.
  std::string exposition();
  HealthActor start_health();
  /// Adds the actor of concerns, which asks the others.
  FrontActors with_concerns(FrontActors others);
  BankWatchActor start_bank_watch();
  HubSupervisorActor start_hub();
  void open_port(FrontActors asked);
  /// Gives a request to the front of its protocol.
  void take(Request request, Responder responder);
  /// Returns its address; empty if it is not open. Payments go on without it.
  std::string open_grpc_port();
};

}  // namespace settled
