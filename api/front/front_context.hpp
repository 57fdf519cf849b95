// The front actor as a use case sees it: how it asks the other actors. The templates only check a message
// against the actor's interface and put it into an envelope, so their callers need not include CAF.
#pragma once
#include "api/front/front_state.hpp"

#include <chrono>
#include <functional>
#include <utility>

namespace settled {

/// What an actor's error means for the client.
NoAnswer no_answer(const caf::error& why);

/// Copy it into whatever runs later.
class FrontContext {
 public:
  using Self = InterfaceOf<FrontActor>::Self<FrontState>;
  using LimitOf = std::chrono::milliseconds FrontLimits::*;
  FrontContext(Self front);

  /// One question to one actor. `then(*asker, answer)` continues; without an answer the asker fails.
  template <class Answer, class Handle, class Question, class Asker, class Then>
  void ask(ActorRef<Handle> FrontActors::*whom, Question question, const std::shared_ptr<Asker>& asker,
           Then then, LimitOf most = &FrontLimits::answer_max) const {
    ask_or_fail(request_to<Answer>(state.actors.*whom, std::move(question), most), asker,
                [then = std::move(then)](Requester& one, void* answer) {
                  then(static_cast<Asker&>(one), *static_cast<Answer*>(answer));
                });
  }

  /// The same for what an answer can do without: if the actor fails, `then` gets null.
  template <class Answer, class Handle, class Question, class Asker, class Then>
  void ask_besides(ActorRef<Handle> FrontActors::*whom, Question question,
                   const std::shared_ptr<Asker>& asker, Then then,
                   LimitOf most = &FrontLimits::answer_max) const {
    ask_or_go_on(request_to<Answer>(state.actors.*whom, std::move(question), most), asker,
                 [then = std::move(then)](Requester& one, void* answer) {
                   then(static_cast<Asker&>(one), static_cast<const Answer*>(answer));
                 });
  }

  /// A list from the database. One list is read at a time. `narrower` is what a client can add if the list
  /// would read too much.
  template <class Answer, class Question, class Asker, class Then>
  void search(Question question, const std::shared_ptr<Asker>& asker, Then then, const Text& narrower) const {
    ask_in_turn(request_to<Answer>(state.actors.searcher, std::move(question), &FrontLimits::answer_max),
                asker, narrower, [then = std::move(then)](Requester& one, void* answer) {
                  then(static_cast<Asker&>(one), *static_cast<const Answer*>(answer));
                });
  }

  /// For an answer that takes long to make: `make(*asker)` runs on the answer maker's thread.
  template <class Asker, class Make>
  void answer_later(const std::shared_ptr<Asker>& asker, Make make) const {
    state.answer_maker.tell(MakeAnswer{asker, [asker, make = std::move(make)] { make(*asker); }});
  }

  /// Sends the message after a delay, and drops the answer.
  template <class Handle, class Message>
  void tell_after(std::chrono::milliseconds delay, const ActorRef<Handle>& whom, Message message) const {
    static_assert(InterfaceOf<Handle>::template takes<Message>, "the actor does not take this message");
    post_after(delay, whom, Envelope::of(std::move(message)));
  }

  /// Calls `then` when the settlement has ended, or the patience. It gets null if the intake does not know
  /// the settlement any more, or does not answer: then the database knows its state.
  void await(SettlementId id, std::chrono::milliseconds patience,
             const std::function<void(const SettlementPtr*)>& then) const;
  /// Calls `then` when the settlement has ended, or at `until`. The database can show a settlement before the
  /// intake has heard of it from the actor of its `parent`. So if there is a parent, this awaits it first.
  void await_after(SettlementId parent, SettlementId id, std::chrono::steady_clock::time_point until,
                   const std::function<void()>& then) const;

  /// The front actor, for other threads.
  ActorRef<FrontActor> front() const;

  const Self self;
  FrontState& state;

 private:
  struct ActorRequest {
    const AnyActorRef& whom;  // a member of `state.actors`
    Envelope question;
    const std::type_info& answer;
    std::chrono::milliseconds limit;
  };
  /// `answer` is an object of the request's answer type.
  using Continuation = std::move_only_function<void(Requester& asker, void* answer) const>;

  template <class Answer, class Handle, class Question>
  ActorRequest request_to(const ActorRef<Handle>& whom, Question&& question, LimitOf most) const {
    static_assert(InterfaceOf<Handle>::template answers<Question, Answer>,
                  "the actor does not answer this question with this answer");
    return {whom, Envelope::of(std::forward<Question>(question)), typeid(Answer), state.limits.*most};
  }
  void send(ActorRequest request, OnResponse on_response) const;
  void ask_or_fail(ActorRequest request, const RequesterPtr& asker, Continuation then) const;
  void ask_or_go_on(ActorRequest request, const RequesterPtr& asker, Continuation then) const;
  void ask_in_turn(ActorRequest request, const RequesterPtr& asker, const Text& narrower,
                   Continuation then) const;
  void post_after(std::chrono::milliseconds delay, const AnyActorRef& whom, Envelope message) const;
};

}  // namespace settled
