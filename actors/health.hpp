// HEALTH: reports the state of the process. It asks the database reader, the intake and the rails.
//
// Spawned by   runtime/, one per process.
// Remembers    nothing. It asks again for each request, for at most `patience`. No answer counts as not
//              healthy.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/hub.hpp"
#include "messages/reader.hpp"
#include "messages/transport/local.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <functional>
#include <string>
#include <vector>

namespace settled {

struct HealthSources {
  IntakeActor intake;
  ReaderActor reader;
  HubSupervisorActor hub = {};  // null: no hub is configured
  std::function<std::vector<RailActor>()> rails = [] { return std::vector<RailActor>(); };
  /// Of the parts without which the process stays ready, such as the settings of a connector.
  std::function<std::vector<HealthItem>()> side_parts = [] { return std::vector<HealthItem>(); };
  /// Why the ledger writer cannot write. Empty: it can.
  std::function<std::string()> ledger_trouble;
  /// Why payments are not sent although orders are accepted. Empty: they are sent.
  std::function<std::string()> sends_stopped = [] { return std::string(); };
  /// Why payments are not sent yet, when this ends by itself. The process stays ready.
  std::function<std::string()> sends_wait = [] { return std::string(); };
  /// Why the disk will soon be full. Empty: there is room. The process stays ready.
  std::function<std::string()> disk_trouble = [] { return std::string(); };
  /// Why a secret cannot be read again. Empty: all can. The process stays ready, and uses what it has.
  std::function<std::string()> secrets_trouble = [] { return std::string(); };
  /// Of the port. Not set: it has no TLS. The process stays ready.
  std::function<HealthItem()> certificate = {};
  /// In quarantine: the changes that the restored backup has lost.
  std::function<std::vector<std::string>()> lost_in_restore = [] { return std::vector<std::string>(); };
  std::function<std::vector<std::string>()> parked_actors = [] { return std::vector<std::string>(); };
  /// Ours, to be compared with the database's. None: it is not shown.
  Clock clock = {};
  /// True while the process is ending.
  std::function<bool()> ending;
  std::chrono::milliseconds patience{800};
};

struct HealthState {
  HealthSources sources;
  static inline const char* name = "health";
};
HealthActor::behavior_type health(HealthActor::stateful_pointer<HealthState> self, HealthSources sources);

}  // namespace settled
