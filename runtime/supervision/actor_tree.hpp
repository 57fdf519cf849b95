// The supervision tree of the process: each actor with its policy, its restarts and its last error.
//
// SUPERVISOR answers the API's questions about it. It remembers nothing itself, and nothing supervises it.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/supervision.hpp"
#include "messages/transport/local.hpp"

#include <caf/actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <mutex>
#include <string>
#include <vector>

namespace settled {

/// Thread-safe.
class ActorTree {
 public:
  explicit ActorTree(Clock clock) : clock_(std::move(clock)) {}

  /// Before the actor starts. REQUIRES: its parent, if it has one, was added.
  void add(ActorView actor);
  void set_slot(const std::string& name, caf::actor slot);
  void remove(const std::string& name);
  /// Gives up the handles, before the actor system ends.
  void clear();

  void started(const std::string& name);
  /// `given_up`: it will not be restarted.
  void failed(const std::string& name, const std::string& why, bool given_up);

  std::vector<ActorView> all() const;
  std::vector<std::string> parked() const;
  ActorsFound restart(const std::string& name);
  ActorsFound kill(const std::string& name);

 private:
  struct Node {
    ActorView view;
    caf::actor slot = {};  // null: its parent supervises it
  };
  /// REQUIRES: the caller holds the lock.
  Node* find(const std::string& name);

  const Clock clock_;
  // It must be right while any actor is down.
  mutable std::mutex mutex_;
  std::vector<Node> nodes_;
};

/// The tree must outlive the actor.
SupervisorActor::behavior_type supervisor(SupervisorActor::pointer self, ActorTree* tree, bool may_kill);

}  // namespace settled
