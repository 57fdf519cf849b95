// After a decision of people that can change what the statements prove or match.
#pragma once
#include "api/front/front_context.hpp"

#include <caf/send.hpp>

namespace settled {

/// Nobody waits for it. If it is lost, the next comparison finds the same.
inline void compare_again(const FrontContext& context) {
  if (const auto& reconciler = context.self->state.actors.reconciler) caf::anon_send(reconciler, Reconcile{});
}

}  // namespace settled
