// The rails as they are now. The connector manager changes them, and all threads may look.
#pragma once
#include "actors/intake/intake.hpp"
#include "actors/rails/circuit_breaker.hpp"
#include "config/connectors/connector_config.hpp"
#include "connectors/connector.hpp"
#include "connectors/http_client.hpp"

#include <mutex>

namespace settled {

/// A connector with one version of its settings and secrets. Its actors outlast the versions.
struct Rail {
  ConnectorConfig config;
  ConnectorSetup setup = {};
  std::string address = {};
  RailRule rule = {};
  Capability capability = {};
  std::shared_ptr<Connector> connector = {};  // null: the ledger settles its orders
  std::shared_ptr<HttpClient> http = {};      // its client
  bool usable = true;                         // false: `connector` only says why not

  caf::actor connector_actor = {}, breaker = {};
  CircuitBreakerSettings breaker_settings = {};
  std::shared_ptr<const SettlementContext> context = {};  // null: it has been stopped
  Micros moved_at = 0;                                    // as in SettlementContext
  bool removed = false;                                   // it only ends what it has

  const std::string& name() const { return config.name; }
};
using RailPtr = std::shared_ptr<const Rail>;

/// A name keeps its place as long as the process runs.
struct Rails : IntakeRails {
  std::vector<RailPtr> all;

  /// Of a new name: the next one.
  std::size_t place_of(const std::string& name) const;
};

class ConnectorRegistry {
 public:
  std::shared_ptr<const Rails> now() const;
  // These know only the rails that have not been stopped.
  RailPtr at(std::size_t place) const;
  RailPtr find(const std::string& name) const { return at(now()->place_of(name)); }
  /// By rank.
  std::vector<RailPtr> running() const;

  /// With a clock, the rail gets its `moved_at` at the very moment from which calls go to its new address.
  void put(Rail rail, const Clock& moves = {});
  /// Gives up the handles, before the actor system ends.
  void clear();

 private:
  // Held only to swap or copy the pointer to a snapshot.
  mutable std::mutex mutex_;
  std::shared_ptr<const Rails> rails_ = std::make_shared<Rails>();
};
}  // namespace settled
