// The answers to orders, for the front actor, which hands the orders to the intake.
#pragma once
#include "http/tasks.hpp"

namespace settled {

/// `answer` has a result for each well-formed order of the request.
void answer_orders(FrontContext context, const PendingPtr& asker, const Submissions& answer);

}  // namespace settled
