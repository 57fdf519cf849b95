// Puts actors under supervision, with the policies of the configuration.
#include "runtime/system_impl.hpp"
#include "telemetry/log.hpp"

namespace settled {

caf::actor System::Impl::supervised(ActorKind kind, std::function<caf::actor(caf::event_based_actor*)> start,
                                    const std::string& name) {
  return slots.emplace_back(
      new_slot(kind, name.empty() ? std::string(to_string(kind)) : name, std::move(start)));
}

caf::actor System::Impl::new_slot(ActorKind kind, const std::string& name,
                                  std::function<caf::actor(caf::event_based_actor*)> start) {
  metrics.supervised(name);
  tree.add({.name = name, .kind = kind, .policy = config.supervision.of(kind)});
  const auto restarts = [this, kind](const std::string& who, const std::string& why) {
    if (kind == ActorKind::ledger_writer) ledger_trouble.set("the writer starts again: " + why);
    log_error("actor_restarts", {{"actor", who}, {"why", why}});
    actor_failed(kind, who, why, false);
  };
  const auto given_up = [this, kind](const std::string& who, const std::string& why) {
    log_error("actor_given_up", {{"actor", who}, {"why", why}});
    actor_failed(kind, who, why, true);
  };
  auto slot =
      supervise(*actors, {.name = name,
                          .start = std::move(start),
                          .policy = config.supervision.of(kind),
                          // A process that has lost the ledger must not take it over again while it ends.
                          .may_restart = [this] { return !books.lost(); },
                          .on_restart = restarts,
                          .on_give_up = given_up,
                          .on_started = [this](const std::string& who) { tree.started(who); }});
  tree.set_slot(name, slot);

  return slot;
}

void System::Impl::supervised_by(ActorKind parent, ActorKind kind) {
  metrics.supervised(to_string(kind));
  tree.add({.name = std::string(to_string(kind)),
            .kind = kind,
            .parent = std::string(to_string(parent)),
            .policy = config.supervision.of(kind)});
}

void System::Impl::actor_failed(ActorKind kind, const std::string& name, const std::string& why,
                                bool given_up) {
  metrics.restarted(name);
  tree.failed(name, why, given_up);
  if (given_up && config.supervision.of(kind).then == GiveUp::exit) process.end_process(EX_SOFTWARE);
}

SupervisorActor System::Impl::start_supervisor() {
  SupervisorActor root = actors->spawn(supervisor, &tree, config.environment == Environment::development);
  slots.push_back(caf::actor_cast<caf::actor>(root));
  return root;
}

}  // namespace settled
