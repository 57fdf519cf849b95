// The answers to orders, for the front actor, which hands the orders to the intake.
#pragma once
#include "http/desk.hpp"

namespace settled {

/// `answer` has a result for each well-formed order of the ticket.
void answer_orders(Desk desk, const TicketPtr& ticket, const Submissions& answer);

}  // namespace settled
