// The usual tasks of a route that asks one actor. A route with rules of its own calls a use case of api/.
#pragma once
#include "api/front/front_context.hpp"
#include "http/answers.hpp"
#include "text/catalogue/requests.hpp"

#include <chrono>
#include <utility>

namespace settled {

/// Asks one actor: `ask<ActionAnswered>(&FrontActors::ledger, CloseBreak{…}, show_closed)`.
template <class Answer, class Handle, class Question, class Show>
Task ask(Handle FrontActors::*whom, Question question, Show show,
         FrontContext::LimitOf most = &FrontLimits::answer_max) {
  return [=, question = std::move(question)](FrontContext context, const PendingPtr& asker) mutable {
    context.ask<Answer>(whom, std::move(question), asker, show, most);
  };
}

/// The same for an answer that takes long to make: `show` runs on the answer maker's thread.
template <class Answer, class Handle, class Question, class Show>
Task ask_for_much(Handle FrontActors::*whom, Question question, Show show) {
  return [=, question = std::move(question)](FrontContext context, const PendingPtr& asker) mutable {
    context.ask<Answer>(whom, std::move(question), asker, [=](PendingRequest&, Answer& found) {
      context.answer_later(asker, [show, found = std::move(found)](PendingRequest& t) { show(t, found); });
    });
  };
}

/// A list from the database.
template <class Answer, class Question, class Show>
Task search(Question question, Show show, Text narrower = say_request("also_settlement")) {
  return [=, question = std::move(question)](FrontContext context, const PendingPtr& asker) mutable {
    context.search<Answer>(std::move(question), asker, show, narrower);
  };
}

}  // namespace settled
