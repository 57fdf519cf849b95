// The front actor as a use case sees it: how it asks the other actors.
#pragma once
#include "api/front/front_actor.hpp"
#include "text/catalogue/requests.hpp"

#include <chrono>
#include <utility>

namespace settled {

/// What an actor's error means for the client.
NoAnswer no_answer(const caf::error& why);

/// `is_long_work`: the question had a longer limit than an ordinary one.
void answer_error(Requester& asker, const caf::error& why, bool is_long_work = false);

/// Copy it into whatever runs later.
class FrontContext {
 public:
  using Self = FrontActor::stateful_pointer<FrontState>;
  using LimitOf = std::chrono::milliseconds FrontLimits::*;
  FrontContext(Self front) : self(front) {}

  /// One question to one actor. `then(*asker, answer)` continues; without an answer the asker fails.
  template <class Answer, class Handle, class Question, class Asker, class Then>
  void ask(Handle FrontActors::*whom, Question question, const std::shared_ptr<Asker>& asker, Then then,
           LimitOf most = &FrontLimits::answer_max) const {
    const auto& actor = self->state.actors.*whom;
    if (!actor) return asker->fail(NoAnswer::away);
    const FrontLimits& limits = self->state.limits;
    const bool is_long_work = limits.*most > limits.answer_max;
    self->request(actor, limits.*most, std::move(question))
        .then([asker, then](Answer& answer) { guarded(asker, [&] { then(*asker, answer); }); },
              [asker, is_long_work](caf::error& why) { answer_error(*asker, why, is_long_work); });
  }

  /// The same for what an answer can do without: if the actor fails, `then` gets null.
  template <class Answer, class Handle, class Question, class Asker, class Then>
  void ask_besides(Handle FrontActors::*whom, Question question, const std::shared_ptr<Asker>& asker,
                   Then then) const {
    const auto go_on = [asker, then](const Answer* answer) { guarded(asker, [&] { then(*asker, answer); }); };
    const auto& actor = self->state.actors.*whom;
    if (!actor) return go_on(nullptr);
    self->request(actor, self->state.limits.answer_max, std::move(question))
        .then([go_on](const Answer& answer) { go_on(&answer); },
              [go_on](const caf::error&) { go_on(nullptr); });
  }

  /// A list from the database. One list is read at a time. `narrower` is what a client can add if the list
  /// would read too much.
  template <class Answer, class Question, class Asker, class Then>
  void search(Question question, const std::shared_ptr<Asker>& asker, Then then, const Text& narrower) const {
    if (!self->state.actors.searcher) return asker->fail(NoAnswer::away);
    self->state.searches.add(asker, [front = self, question = std::move(question), asker, then, narrower] {
      front->request(front->state.actors.searcher, front->state.limits.answer_max, question)
          .then(
              [=](const Answer& found) {
                front->state.searches.ended();
                guarded(asker, [&] { then(*asker, found); });
              },
              [=](const caf::error& why) {
                front->state.searches.ended();
                if (why == search_too_long) return asker->decline(too_long(narrower));
                answer_error(*asker, why);
              });
    });
  }
  static Refusal too_long(Text narrower) {
    return {Errc::search_too_long, "", say_request("search_too_long"), std::move(narrower)};
  }

  /// For an answer that takes long to make: `make(*asker)` runs on the answer maker's thread.
  template <class Asker, class Make>
  void answer_later(const std::shared_ptr<Asker>& asker, Make make) const {
    self->send(self->state.answer_maker,
               MakeAnswer{asker, [asker, make = std::move(make)] { make(*asker); }});
  }

  /// Calls `then` when the settlement has ended, or the patience. It gets null if the intake does not know
  /// the settlement any more, or does not answer: then the database knows its state.
  void await(SettlementId id, std::chrono::milliseconds patience,
             const std::function<void(const SettlementPtr*)>& then) const;
  /// Calls `then` when the settlement has ended, or at `until`. The database can show a settlement before the
  /// intake has heard of it from the actor of its `parent`. So if there is a parent, this awaits it first.
  void await_after(SettlementId parent, SettlementId id, std::chrono::steady_clock::time_point until,
                   const std::function<void()>& then) const;

  const Self self;
};

}  // namespace settled
