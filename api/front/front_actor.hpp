// FRONT: turns a request of a client into questions to the actors that know, and gives it their answers. It
// knows no protocol.
//
// Spawned by   a front, such as http/front/front.cpp, under a supervisor.
// Remembers    the event streams that are open, and for pictures how the banks answered; nothing that a
//              restart must rebuild.
// Gives away   the answers that take long to make: to ANSWER MAKER.
// Gathers      orders while earlier ones are being written down: one question to the intake for many clients.
// Waits for    an answer at most `answer_max`, or that plus the client's patience. Then the client's key
//              finds out what happened.
// On failure   it is restarted. The clients that waited learn that the outcome is unknown; streams are
//              closed.
#pragma once
#include "api/front/front_state.hpp"
#include "messages/transport/local.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace settled {

/// Once a second, with EventFeed::slowest.
using OnSlowestStream = std::function<void(std::optional<std::int64_t>)>;

struct FrontActorSettings {
  FrontLimits limits;
  std::shared_ptr<Backlog> backlog;
  std::shared_ptr<const KeyRing> keys;
  OnSlowestStream on_slowest_stream;
};
FrontActor::behavior_type front_actor(FrontActor::stateful_pointer<FrontState> self,
                                      const FrontActorSettings& settings);

}  // namespace settled

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(settled::RequesterPtr)
