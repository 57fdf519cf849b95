// After a decision of people that can change what the statements prove or match.
#pragma once
#include "api/front/front_context.hpp"

namespace settled {

/// Nobody waits for it. If it is lost, the next comparison finds the same.
inline void compare_again(const FrontContext& context) { context.state.actors.reconciler.tell(Reconcile{}); }

/// For an order that was released: the intake books it within a second.
inline void compare_soon(const FrontContext& context) {
  context.tell_after(std::chrono::seconds(3), context.state.actors.reconciler, Reconcile{});
}

}  // namespace settled
