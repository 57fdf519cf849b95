// One actor system, whose actors run under the policies of the configuration.
#pragma once
#include "runtime/process/process.hpp"
#include "runtime/supervision/actor_tree.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>

namespace settled {

struct ActorName {
  ActorName(ActorKind of_kind) : kind(of_kind), text(to_string(of_kind)) {}
  /// If there are several of its kind.
  ActorName(ActorKind of_kind, std::string own) : kind(of_kind), text(std::move(own)) {}

  ActorKind kind;
  std::string text;
};

class Supervision {
 public:
  struct Links {
    std::function<bool()> may_restart;
    std::function<void(ActorKind, const std::string& why)> on_restart;
  };
  Supervision(Process& process, Links links);

  /// `spawn(system)` makes the actor, now and after each failure. The handle stays valid.
  template <class Spawn>
  auto start_with(const ActorName& name, const Spawn& spawn) {
    slots_.push_back(new_slot(name.kind, name.text, [spawn](caf::event_based_actor* slot) {
      return caf::actor_cast<caf::actor>(spawn(slot->system()));
    }));
    return caf::actor_cast<std::invoke_result_t<Spawn, caf::actor_system&>>(slots_.back());
  }
  /// The same for a behaviour and its arguments. One that blocks is caf::detached.
  template <caf::spawn_options options = caf::no_spawn_options>
  auto start(const ActorName& name, auto behavior, const auto&... arguments) {
    return start_with(name, [=](caf::actor_system& in) { return in.spawn<options>(behavior, arguments...); });
  }
  /// For an actor that its owner stops. From any thread.
  caf::actor new_slot(ActorKind kind, const std::string& name,
                      std::function<caf::actor(caf::event_based_actor*)> spawn);
  /// Adds the row of the actors that `parent` supervises. REQUIRES: the parent was started.
  void add_children(ActorKind parent, ActorKind kind);
  /// Counts the failure. Ends the process if the policy gives the actor up, and says so.
  void failed(const ActorName& name, const std::string& why, bool given_up);
  SupervisorActor start_supervisor();

  /// The last one first. Blocks until each has ended.
  void stop_actors();
  /// REQUIRES: all handles were given up.
  void end();

  caf::actor_system& system() { return *system_; }
  ActorTree& tree() { return tree_; }

 private:
  Process& process_;
  const Links links_;
  ActorTree tree_;
  caf::actor_system_config config_;
  std::unique_ptr<caf::actor_system> system_;
  std::vector<caf::actor> slots_;  // in the order of their start
};

}  // namespace settled
