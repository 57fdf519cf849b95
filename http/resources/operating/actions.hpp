// What other resources need of the decisions of two people.
#pragma once
#include "http/ticket.hpp"
#include "messages/operating.hpp"

namespace settled {

/// Answers with an action that waits for its second person.
void answer_action(Ticket& ticket, int status, const OperatorAction& action);

}  // namespace settled
