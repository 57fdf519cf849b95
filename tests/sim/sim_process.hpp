// One settled process without its port. It has the actors that runtime/parts/ starts, with their
// supervisors, over a ledger in memory and a simulated bank. It can be killed and started again.
#pragma once
#include "actors/intake/intake.hpp"
#include "actors/rails/circuit_breaker.hpp"
#include "actors/rails/connector.hpp"
#include "ledger/commit/ledger_writer.hpp"
#include "messages/bulk.hpp"
#include "tests/ledger/memory_ledger_store.hpp"
#include "tests/sim/sim_bank.hpp"

#include <caf/event_based_actor.hpp>

#include <functional>
#include <memory>

namespace settled::tests {

struct SimProcessSettings {
  MemoryLedgerSettings store;
  std::shared_ptr<SimBank> bank;
  SettlementSettings settlement;
  BreakerSettings breaker;
  std::size_t calls_under_way_max = 256;
  /// True if this answer of a rail is lost between two actors.
  std::function<bool()> loses_answer = [] { return false; };
};

/// The ledger writer. CAF does not print its errors when the store makes it fail.
LedgerWriterActor::behavior_type quiet_writer(LedgerWriterActor::stateful_pointer<LedgerWriterState> self,
                                              LedgerWriterSettings settings);

class SimProcess {
 public:
  SimProcess(VirtualActors& world, Verdict& verdict, SimProcessSettings settings);

  void start();
  /// From now on the process has a bulk supervisor, also after each start.
  void pay_files(std::function<BulkStoreActor()> spawn_store);
  /// From its next start the process also has this rail. Each start makes a connector.
  void add_rail(RailRule rule, std::function<std::shared_ptr<Connector>()> connect);
  /// All that is in memory is lost at once. What the bank has received remains there.
  void kill();
  bool runs() const { return runs_; }
  /// True if a supervisor has given up, or another writer has taken over. A real process would then end by
  /// itself.
  bool wants_to_end() const { return wants_to_end_; }
  /// True if a settlement is parked: it waits for a person or for the next start.
  bool has_parked() const { return parked_ > 0; }

  const LedgerActor& ledger() const { return ledger_; }
  const IntakeActor& intake() const { return intake_; }
  const BulkSupervisorActor& desk() const { return desk_; }
  const SimProcessSettings& settings() const { return settings_; }
  int restarts = 0;  // of actors by their supervisors
  int starts = 0;

 private:
  caf::actor supervised(const std::string& name,
                        std::function<caf::actor(caf::event_based_actor*)> start_child,
                        std::chrono::seconds window = std::chrono::minutes(1));
  RailActor lossy(RailActor next, bool watch);
  RailActor start_rail(const std::shared_ptr<Connector>& bank);
  void start_intake();
  void start_desk();
  void sender_seen(const caf::strong_actor_ptr& who, const std::string& reference);

  VirtualActors& world_;
  Verdict& verdict_;
  SimProcessSettings settings_;
  bool runs_ = false, wants_to_end_ = false;
  int parked_ = 0;
  Micros proven_ = 0;
  LedgerActor ledger_;
  RailActor rail_;
  IntakeActor intake_;
  std::function<BulkStoreActor()> spawn_bulk_store_;
  BulkSupervisorActor desk_;
  std::shared_ptr<std::vector<RailRule>> more_rules_ = std::make_shared<std::vector<RailRule>>();
  std::vector<std::function<std::shared_ptr<Connector>()>> more_connectors_;
  std::map<std::string, caf::actor_id> senders_;  // by reference: the newest actor that has sent it
};

}  // namespace settled::tests
