// ANSWER MAKER: makes the answers that take long to work out, such as a netting of 10,000 obligations.
//
// Spawned by   api/front/front_actor, detached: on a worker of the actor system, orders would wait behind it.
// Remembers    nothing; answers are made one after the other.
// On failure   it catches what is thrown, and the client learns of the fault.
#pragma once
#include "api/front/front_state.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

AnswerMaker::behavior_type answer_maker(AnswerMaker::pointer self);

}  // namespace settled
