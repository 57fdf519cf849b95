// CONNECTOR MANAGER: keeps the rails as the configuration, the records and the secrets say.
//
// Spawned by   runtime/, one per process. It waits for Vault and the HSM, so it has a thread of its own.
// Starts       a connector actor and a circuit breaker for each new name, and a file sender for files.
// Replaces     only what is behind these actors. Calls in progress end with the old settings, and each
//              payment takes the new ones with its next step. What fails its checks replaces nothing.
// Drains       a removed rail: it takes no new order, and stops when the ledger has none left for it.
// Records      the rails, their secrets' ages and their breakers in the registry.
// On failure   the rails go on, and the next actor goes on with the same ConnectorManager.
#pragma once
#include "messages/connectors.hpp"
#include "runtime/rails/connector_factory.hpp"
#include "runtime/rails/connector_health.hpp"
#include "storage/connectors/connector_registry.hpp"

#include <map>

namespace settled {

struct ConnectorManagerSettings {
  ConnectorFactory factory;
  ConnectorRegistry& registry;
  ConnectorHealth& health;
  DatabaseUrl database;
  LedgerActor ledger;
  Clock clock, steady;
  std::function<std::vector<ConnectorRecord>()> records;
  /// What a rail's breaker and its settlements need of the process.
  std::function<void(CircuitBreakerSettings&)> complete_breaker;
  std::function<SettlementContext(const std::string& connector)> context_for;
  std::function<caf::actor(ActorKind, const std::string& name,
                           std::function<caf::actor(caf::event_based_actor*)>)>
      supervise;
  std::function<void(const std::string& name)> on_actor_stopped;
  std::function<void(const Rail&)> on_rail_started;
  /// Is called only by `look`, when the other actors run.
  std::function<caf::actor(const std::string& connector)> start_file_sender;
};

/// The name of the setting that a problem is about.
std::string setting_of(const Refusal& problem);

/// Thread-safe. Its functions block.
class ConnectorManager {
 public:
  /// It and `start` throw if the database is away.
  ConnectorManager(caf::actor_system& system, ConnectorManagerSettings settings);
  void start();

  /// With `at_once`, what has failed is tried without its pause.
  void look(bool at_once);
  std::vector<Refusal> check(const CheckConnectorChange& change);
  /// Returns null if the connector must not log in before its approval.
  /// REQUIRES: `check` has no objection to it.
  std::shared_ptr<Connector> connector_to_test(const TestConnector& test) const;
  caf::expected<ManagerAnswer> reset(const ResetCircuit& request);
  /// Stops all rails. Later calls do nothing.
  void close();

 private:
  struct Replaced {
    Micros calls_end_at = 0;
    RailPtr rail;
  };

  // REQUIRES: the caller holds the lock.
  void follow_all(bool at_start);
  void follow(const std::string& name, std::int64_t version, const std::function<MadeRail()>& make);
  void keep_running(const Rail& rail, const MadeRail& failed);
  void close_to_orders(Rail rail);
  void show_trouble(const Rail& rail, Text trouble);
  void install(Rail rail);
  void start_actors(Rail& rail, std::size_t place);
  void drain(const Rail& rail);
  void stop_actors(const Rail& rail);
  void stop(const std::string& name, const caf::actor& slot);
  bool may_have_payments(const std::string& name);
  void write_registry();
  const ConnectorConfig* in_file(const std::string& name) const;

  caf::actor_system& system_;
  ConnectorManagerSettings settings_;
  // The start and the stop use it without its actor.
  std::mutex mutex_;
  bool closed_ = false;
  std::map<std::string, RegisteredConnector> known_;  // each name that has ever run, as it ran last
  std::optional<std::vector<RegisteredConnector>> written_;
  std::map<std::string, Micros> tries_at_, stops_at_;  // steady
  std::vector<Replaced> replaced_;
  std::map<std::string, caf::actor> file_senders_;
};

/// connector_manager_actor.cpp
ConnectorManagerActor spawn_connector_manager(caf::actor_system& system,
                                              const std::shared_ptr<ConnectorManager>& manager);
}  // namespace settled
