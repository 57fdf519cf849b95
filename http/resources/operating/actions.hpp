// What other resources need of the decisions of two people.
#pragma once
#include "http/pending_request.hpp"
#include "messages/operating.hpp"

namespace settled {

/// Answers with an action that waits for its second person.
void answer_action(PendingRequest& asker, int status, const OperatorAction& action);

}  // namespace settled
