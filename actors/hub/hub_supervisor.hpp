// HUB SUPERVISOR: finds or starts the actor of a settlement of the hub. It also looks for settlements that
// are new at the hub, so that people see them and their participants are reminded.
//
// Spawned by   runtime/, one per process.
// Remembers    the actors, and whether the hub answers.
// On failure   it is restarted. Its settlements end with it, and are started again from storage/hub/pg_hub.
#pragma once
#include "actors/hub/hub_settlement.hpp"
#include "messages/supervision.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

namespace settled {

struct HubSupervisorSettings {
  std::shared_ptr<const HubContext> context;
  std::chrono::milliseconds look_every{30'000};
  /// A settlement that is parked gets an actor again with the next notice or question about it.
  RestartPolicy restarts = default_policy(ActorKind::hub_settlement);
  std::function<void(std::int64_t settlement, const std::string& why, bool given_up)> on_failure =
      [](std::int64_t, const std::string&, bool) {};
  std::function<void(bool answers)> on_reachable = [](bool) {};
};

// Messages to itself.
struct LookAtHub {};
struct HubListed {
  HubList list;
};
struct StartHubCase {
  std::int64_t settlement = 0;
};
using HubSupervisorWithTimers =
    HubSupervisorActor::extend<caf::reacts_to<LookAtHub>, caf::reacts_to<HubListed>,
                               caf::reacts_to<StartHubCase>, caf::reacts_to<KillOneChild>>;

struct HubSupervisorState {
  HubSupervisorSettings settings;
  std::map<std::int64_t, HubSettlementActor> actors;
  std::map<std::int64_t, Failures> failures;
  std::set<std::int64_t> parked;
  bool heard = false;  // the hub was asked once
  std::string trouble;
  Micros silent_since = 0;  // 0: it answers
  HubSupervisorState() = default;
  HubSupervisorState(const HubSupervisorState&) = delete;
  HubSupervisorState& operator=(const HubSupervisorState&) = delete;
  ~HubSupervisorState();
  static inline const char* name = "hub_desk";
};

HubSupervisorWithTimers::behavior_type hub_supervisor(
    HubSupervisorWithTimers::stateful_pointer<HubSupervisorState> self, HubSupervisorSettings settings);

}  // namespace settled
