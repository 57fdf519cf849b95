// Gathers the orders of many requests into one question to the intake. For the front actor only.
#pragma once
#include "api/front/desk.hpp"

namespace settled {

/// Takes the orders out of `asked`. The requester gets their results with `recorded`.
void gather(Desk::Self self, const RequesterPtr& requester, SubmitSettlements& asked);
void hand_gathered(Desk::Self self);
/// Ends the requests that have waited longer than `answer_max`.
void give_up_waiting(Desk::Self self);

}  // namespace settled
