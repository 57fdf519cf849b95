// The usual tasks of a route that asks one actor. A route with rules of its own calls a use case of api/.
#pragma once
#include "api/front/desk.hpp"
#include "http/answers.hpp"
#include "text/catalogue/requests.hpp"

#include <chrono>
#include <utility>

namespace settled {

/// Asks one actor: `ask<ActionAnswered>(&FrontActors::ledger, CloseBreak{…}, show_closed)`.
template <class Answer, class Handle, class Question, class Show>
Task ask(Handle FrontActors::*whom, Question question, Show show,
         Desk::LimitOf most = &FrontLimits::answer_max) {
  return [=, question = std::move(question)](Desk desk, const TicketPtr& ticket) mutable {
    desk.ask<Answer>(whom, std::move(question), ticket, show, most);
  };
}

/// The same for an answer that takes long to make: `show` runs on the answer maker's thread.
template <class Answer, class Handle, class Question, class Show>
Task ask_for_much(Handle FrontActors::*whom, Question question, Show show) {
  return [=, question = std::move(question)](Desk desk, const TicketPtr& ticket) mutable {
    desk.ask<Answer>(whom, std::move(question), ticket, [=](Ticket&, Answer& found) {
      desk.answer_later(ticket, [show, found = std::move(found)](Ticket& t) { show(t, found); });
    });
  };
}

/// A list from the database.
template <class Answer, class Question, class Show>
Task search(Question question, Show show, Text narrower = say_request("also_settlement")) {
  return [=, question = std::move(question)](Desk desk, const TicketPtr& ticket) mutable {
    desk.search<Answer>(std::move(question), ticket, show, narrower);
  };
}

}  // namespace settled
