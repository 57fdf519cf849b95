// CONCERNS: makes the one list of all that is not well, of health, the jobs and the database.
//
// Spawned by   runtime/, one per actor system.
// Remembers    the database's last answer, which stands while it gives none; and when it first saw each
//              concern.
// Waits for    the database and the ledger, 3 s for a client. It looks every 15 s by itself, for the metric,
//              and then waits 10 s.
// On failure   the supervisor spawns it again, and concerns without a time of their own are new.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/concerns.hpp"
#include "messages/transport/local.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <functional>
#include <map>

namespace settled {

struct ConcernSources {
  HealthActor health;
  // Null on a node that does not own the ledger.
  SchedulerActor scheduler = {};
  LedgerActor ledger = {};
  ConcernReaderActor database = {};
  Clock clock;
  /// What the process knows without asking an actor.
  std::function<std::vector<Concern>()> of_process = [] { return std::vector<Concern>(); };
  std::function<void(const std::vector<Concern>&)> on_list = [](const std::vector<Concern>&) {};
};

struct LookAtConcerns {};
using ConcernsWithTimer = ConcernsActor::extend<caf::reacts_to<LookAtConcerns>>;

struct ConcernsState {
  ConcernSources sources;
  Micros started_at = 0, read_at = 0;
  bool read_has_failed = false, ledger_is_silent = false;
  std::vector<Concern> stored;
  std::map<std::pair<ConcernKind, std::string>, Micros> first_seen;
  static inline const char* name = "concerns";
};
ConcernsWithTimer::behavior_type concerns(ConcernsWithTimer::stateful_pointer<ConcernsState> self,
                                          ConcernSources sources);

}  // namespace settled
