// After a decision of people that can change what the statements prove or match.
#pragma once
#include "api/front/front_context.hpp"

#include <caf/send.hpp>

namespace settled {

/// Nobody waits for it. If it is lost, the next comparison finds the same.
inline void compare_again(const FrontContext& context) {
  if (const auto& reconciler = context.self->state.actors.reconciler) caf::anon_send(reconciler, Reconcile{});
}

/// For an order that was released: the intake books it within a second.
inline void compare_soon(const FrontContext& context) {
  auto& clock = context.self->system().clock();
  if (const auto& reconciler = context.self->state.actors.reconciler)
    clock.schedule_message(clock.now() + std::chrono::seconds(3),
                           caf::actor_cast<caf::strong_actor_ptr>(reconciler),
                           caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, Reconcile{}));
}

}  // namespace settled
