// Supervision. Other actors have a handle to the slot of a child. So they do not notice when the child is
// restarted.
//
// A slot restarts its child after a pause. It keeps the messages that arrive in the meantime, up to a limit.
// If the child fails more often than its policy allows, the slot reports it. Then it ends, or it parks the
// child: each message gets an error until `wake`.
#pragma once
#include "domain/supervision.hpp"
#include "messages/transport/local.hpp"

#include <caf/actor.hpp>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace settled {

struct Supervised {
  std::string name;
  /// Creates a new child. An exception counts as a failure.
  std::function<caf::actor(caf::event_based_actor* supervisor)> start;
  RestartPolicy policy;
  std::size_t stash_max = 4'096;  // messages kept while the child is down
  /// Called when the child has failed. Return false to stop restarting. The slot then ends without a
  /// callback: report the reason yourself.
  std::function<bool()> may_restart = [] { return true; };
  /// Called when the child has failed and will be restarted.
  std::function<void(const std::string& name, const std::string& why)> on_restart;
  /// Called when the child has failed too often and will not be restarted.
  std::function<void(const std::string& name, const std::string& why)> on_give_up;
  std::function<void(const std::string& name)> on_started = [](const std::string&) {};
};

/// Returns the slot's handle. Cast it to the child's interface with caf::actor_cast.
caf::actor supervise(caf::actor_system& system, Supervised spec);
/// Starts a parked child, and forgets its failures.
void wake(const caf::actor& slot);
/// Makes the child fail.
void kill_child(const caf::actor& slot);

}  // namespace settled
