// How the routes ask the actors. The functions at the end make the usual tasks; a route that asks twice, or
// answers with a stream, writes its own with `Desk`.
#pragma once
#include "http/answers.hpp"
#include "http/front_actor.hpp"
#include "text/catalogue/general.hpp"

#include <chrono>
#include <utility>

namespace settled {

/// The front actor, as a task sees it. Copy it into whatever runs later.
class Desk {
 public:
  using Self = FrontActor::stateful_pointer<FrontState>;
  using LimitOf = std::chrono::milliseconds FrontLimits::*;
  Desk(Self front) : self(front) {}

  /// One question to one actor. `show(ticket, answer)` answers the client.
  template <class Answer, class Handle, class Question, class Show>
  void ask(Handle FrontActors::*whom, Question question, const TicketPtr& ticket, Show show,
           LimitOf most = &FrontLimits::answer_max) const {
    const auto& actor = self->state.actors.*whom;
    if (!actor) return answer_unavailable(*ticket, false);
    self->request(actor, self->state.limits.*most, std::move(question))
        .then([ticket, show](Answer& answer) { guarded(ticket, [&] { show(*ticket, answer); }); },
              [ticket](caf::error& why) { answer_failed(*ticket, why); });
  }

  /// A list from the database. One list is read at a time. `narrower` is what a client can add if the list
  /// would read too much.
  template <class Answer, class Question, class Show>
  void search(Question question, const TicketPtr& ticket, Show show, const Text& narrower) const {
    if (!self->state.actors.searcher) return answer_unavailable(*ticket, false);
    self->state.searches.add(ticket, [front = self, question = std::move(question), ticket, show, narrower] {
      front->request(front->state.actors.searcher, front->state.limits.answer_max, question)
          .then(
              [=](const Answer& found) {
                front->state.searches.ended();
                guarded(ticket, [&] { show(*ticket, found); });
              },
              [=](const caf::error& why) {
                front->state.searches.ended();
                if (why == search_too_long) return answer_search_too_long(*ticket, narrower);
                answer_unavailable(*ticket, why == caf::sec::request_timeout);
              });
    });
  }

  const Self self;
};

/// A place among the open event streams, which is free again when the last copy is gone. It must go on the
/// front actor's thread. Null: there is none, and the client has its answer.
std::shared_ptr<void> take_stream_place(Desk desk, Ticket& ticket);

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
      desk.self->send(desk.self->state.answer_maker,
                      MakeAnswer{ticket, [show, found = std::move(found)](Ticket& t) { show(t, found); }});
    });
  };
}

/// A list from the database.
template <class Answer, class Question, class Show>
Task search(Question question, Show show, Text narrower = say("also_settlement")) {
  return [=, question = std::move(question)](Desk desk, const TicketPtr& ticket) mutable {
    desk.search<Answer>(std::move(question), ticket, show, narrower);
  };
}

}  // namespace settled
