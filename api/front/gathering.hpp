// Gathers the orders of many requests into one question to the intake. For the front actor only.
#pragma once
#include "api/front/front_context.hpp"

namespace settled {

/// Takes the orders out of `asked`. The requester gets their results with `recorded`.
void gather(FrontContext::Self self, const RequesterPtr& requester, SubmitSettlements& asked);
void hand_gathered(FrontContext::Self self);
/// Ends the requests that have waited longer than `answer_max`.
void give_up_waiting(FrontContext::Self self);

}  // namespace settled
