// Questions about the actors themselves.
#pragma once
#include "domain/refusal.hpp"
#include "domain/supervision.hpp"
#include "messages/transport/interface.hpp"
#include "text/time.hpp"

#include <string>
#include <vector>

namespace settled {

struct ActorView {
  enum class State : std::uint8_t { running, restarting, parked };
  std::string name;  // "connector:sandbox". The actors of settlements and files share one row, with the name
                     // of their kind
  ActorKind kind = ActorKind::front;
  std::string parent = {};  // the actor that supervises it; empty: the process
  RestartPolicy policy = {};
  State state = State::running;
  std::int64_t restarts = 0, given_up = 0;  // since the process has started
  std::string last_error = {};
  Micros last_error_at = 0;
};

struct ReadActors {};
/// Starts an actor that is parked.
struct RestartActor {
  std::string name, client;
};
/// Makes an actor fail, to rehearse its policy. Production refuses it.
struct KillActor {
  std::string name, client;
};
struct ActorsFound {
  std::vector<ActorView> actors;  // each behind its parent
  Refusal refusal = {};
};

/// To an actor that supervises others: make one of them fail. See KillActor.
struct KillOneChild {};

/// runtime/supervision/actor_tree: the root of the supervision.
using SupervisorActor = caf::typed_actor<caf::replies_to<ReadActors>::with<ActorsFound>,
                                         caf::replies_to<RestartActor>::with<ActorsFound>,
                                         caf::replies_to<KillActor>::with<ActorsFound>>;

}  // namespace settled
