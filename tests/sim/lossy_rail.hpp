// A rail that loses answers, so that the requester reaches its time limit.
#pragma once
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <functional>

namespace settled::tests {

struct LossyRail {
  RailActor next;
  /// Called for each answer. True: it is lost.
  std::function<bool()> loses;
  /// Called before a payment is passed on, with the actor that sends it and the reference.
  std::function<void(const caf::strong_actor_ptr& who, const std::string& reference)> on_send =
      [](const caf::strong_actor_ptr&, const std::string&) {};
};
struct LossyRailState {
  LossyRail settings;
  static inline const char* name = "lossy_rail";
};
RailActor::behavior_type lossy_rail(RailActor::stateful_pointer<LossyRailState> self, LossyRail settings);

}  // namespace settled::tests
