#include "runtime/supervision/supervision.hpp"

#include "runtime/clock.hpp"
#include "runtime/supervision/actor_clock.hpp"
#include "runtime/supervision/supervisor.hpp"
#include "telemetry/log.hpp"

#include <caf/scoped_actor.hpp>

#include <sysexits.h>
#include <thread>

namespace settled {

Supervision::Supervision(Process& process, Links links)
    : process_(process), links_(std::move(links)), tree_(system_clock()) {
  // Half the cores. The port, the ledger writer and PostgreSQL use the other half. Fewer workers also wake
  // each other less often.
  config_.set("scheduler.max-threads", std::max<std::size_t>(1, std::thread::hardware_concurrency() / 2));
#ifdef __SANITIZE_THREAD__
  config_.set("scheduler.max-threads", std::size_t{4});  // on one thread, no actors race
#endif
  config_.load<ActorScheduler>();
  system_ = std::make_unique<caf::actor_system>(config_);
}

caf::actor Supervision::new_slot(ActorKind kind, const std::string& name,
                                 std::function<caf::actor(caf::event_based_actor*)> spawn) {
  const RestartPolicy policy = process_.config.supervision.of(kind);
  process_.metrics.supervised(name);
  tree_.add({.name = name, .kind = kind, .policy = policy});
  const auto restarts = [this, kind](const std::string& who, const std::string& why) {
    links_.on_restart(kind, why);
    log_error("actor_restarts", {{"actor", who}, {"why", why}});
    failed({kind, who}, why, false);
  };
  const auto given_up = [this, kind](const std::string& who, const std::string& why) {
    log_error("actor_given_up", {{"actor", who}, {"why", why}});
    failed({kind, who}, why, true);
  };
  auto slot = supervise(*system_, {.name = name,
                                   .start = std::move(spawn),
                                   .policy = policy,
                                   .may_restart = links_.may_restart,
                                   .on_restart = restarts,
                                   .on_give_up = given_up,
                                   .on_started = [this](const std::string& who) { tree_.started(who); }});
  tree_.set_slot(name, slot);
  return slot;
}

void Supervision::add_children(ActorKind parent, ActorKind kind) {
  process_.metrics.supervised(to_string(kind));
  tree_.add({.name = std::string(to_string(kind)),
             .kind = kind,
             .parent = std::string(to_string(parent)),
             .policy = process_.config.supervision.of(kind)});
}

void Supervision::failed(const ActorName& name, const std::string& why, bool given_up) {
  process_.metrics.restarted(name.text);
  tree_.failed(name.text, why, given_up);
  if (given_up && process_.config.supervision.of(name.kind).then == GiveUp::exit)
    process_.end_process(EX_SOFTWARE);
}

SupervisorActor Supervision::start_supervisor() {
  SupervisorActor root =
      system_->spawn(supervisor, &tree_, process_.config.environment == Environment::development);
  slots_.push_back(caf::actor_cast<caf::actor>(root));
  return root;
}

void Supervision::stop_actors() {
  for (auto slot = slots_.rbegin(); slot != slots_.rend(); ++slot) {
    caf::scoped_actor self{*system_};
    self->send_exit(*slot, caf::exit_reason::user_shutdown);
    self->wait_for(*slot);
  }
}

void Supervision::end() {
  slots_.clear();
  tree_.clear();
  system_.reset();
}

}  // namespace settled
