#include "runtime/supervision/supervisor.hpp"

#include <caf/all.hpp>

#include <deque>
#include <utility>

namespace settled {
namespace {
struct SlotState {
  Supervised spec;
  caf::actor child;
  Failures failures;
  bool parked = false;
  std::deque<std::pair<caf::response_promise, caf::message>> stash;
  static inline const char* name = "slot";
};
using Slot = caf::stateful_actor<SlotState>;
using start_atom = caf::atom_constant<caf::atom("start")>;
using wake_atom = caf::atom_constant<caf::atom("wake")>;
using kill_atom = caf::atom_constant<caf::atom("killchild")>;

void refuse_stash(Slot* self) {
  for (auto& [promise, message] : self->state.stash)
    promise.deliver(caf::make_error(caf::sec::request_receiver_down));
  self->state.stash.clear();
}

void give_up(Slot* self, const caf::error& why) {
  refuse_stash(self);
  self->quit(why);
}

void failed(Slot* self, const std::string& why) {
  auto& state = self->state;
  state.child = nullptr;
  if (!state.spec.may_restart()) return give_up(self, caf::make_error(caf::sec::runtime_error, why));
  // The actor system's clock, which tests can control.
  if (const auto pause = state.failures.add(state.spec.policy, self->clock().now())) {
    state.spec.on_restart(state.spec.name, why);
    return self->delayed_send(self, *pause, start_atom::value);
  }
  state.spec.on_give_up(state.spec.name, why);
  state.parked = state.spec.policy.then == GiveUp::park;
  if (state.parked) return refuse_stash(self);
  give_up(self, caf::make_error(caf::sec::runtime_error, why));
}

void start(Slot* self) {
  auto& state = self->state;
  try {
    state.child = state.spec.start(self);
  } catch (const std::exception& e) {
    return failed(self, e.what());
  }
  self->monitor(state.child);
  state.spec.on_started(state.spec.name);
  for (auto& [promise, message] : state.stash) promise.delegate(state.child, std::move(message));
  state.stash.clear();
}

caf::behavior slot(Slot* self, Supervised spec) {
  self->state.spec = std::move(spec);
  self->set_down_handler([=](const caf::down_msg& down) {
    if (self->state.child && down.source == self->state.child.address())
      failed(self, self->system().render(down.reason));
  });
  self->set_exit_handler([=](const caf::exit_msg& exit) {
    if (self->state.child) {
      self->demonitor(self->state.child);
      self->send_exit(self->state.child, exit.reason);
    }
    give_up(self, exit.reason);
  });
  // All other messages go to the child. Its answers go directly to the sender.
  self->set_default_handler([=](caf::scheduled_actor*, caf::message_view& view) -> caf::result<caf::message> {
    auto& state = self->state;
    auto promise = self->make_response_promise();
    auto message = view.move_content_to_message();
    if (state.child)
      promise.delegate(state.child, std::move(message));
    else if (!state.parked && state.stash.size() < state.spec.stash_max)
      state.stash.emplace_back(std::move(promise), std::move(message));
    else
      promise.deliver(caf::make_error(caf::sec::request_receiver_down));
    return caf::delegated<caf::message>{};
  });
  start(self);
  return {
      [=](start_atom) { start(self); },
      [=](wake_atom) {
        if (!std::exchange(self->state.parked, false)) return;
        self->state.failures = {};
        start(self);
      },
      [=](kill_atom) {
        if (self->state.child) self->send_exit(self->state.child, caf::exit_reason::kill);
      },
  };
}
}  // namespace

caf::actor supervise(caf::actor_system& system, Supervised spec) {
  return system.spawn(slot, std::move(spec));
}

void wake(const caf::actor& slot) { caf::anon_send(slot, wake_atom::value); }
void kill_child(const caf::actor& slot) { caf::anon_send(slot, kill_atom::value); }
}  // namespace settled
