// After a decision of people that can change what the statements prove or match. Nobody waits for the
// comparison. If it is lost, the next one finds the same.
#pragma once
#include "api/front/front_context.hpp"
#include "domain/books/own_transfer.hpp"

namespace settled {

inline void compare_again(const FrontContext& context, Reconcile what = {}) {
  context.state.actors.reconciler.tell(std::move(what));
}

inline Reconcile both_sides_of(const OwnTransfer& transfer) {
  return {.among = {transfer.from(), transfer.to()}};
}

/// For an order that was released: the intake books it within a second.
inline void compare_soon(const FrontContext& context, Reconcile what) {
  context.tell_after(std::chrono::seconds(3), context.state.actors.reconciler, std::move(what));
}

}  // namespace settled
