#include "api/front/front_context.hpp"

#include "api/front/front_actor.hpp"
#include "domain/archived.hpp"
#include "messages/transport/errors.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>

namespace settled {
namespace {
/// `narrower` is what the client can add to a search that reads too much.
void answer_error(Requester& asker, const caf::error& why, const Text& narrower = {}) {
  if (why == search_too_long)
    return asker.decline({Errc::search_too_long, "", say_request("search_too_long"), narrower});
  if (why != in_archive) return asker.fail(no_answer(why));
  asker.decline(in_the_archive());
}
}  // namespace

NoAnswer no_answer(const caf::error& why) {
  if (why == query_is_faulty) return NoAnswer::fault;
  return why == not_recorded                ? NoAnswer::not_recorded
         : why == caf::sec::request_timeout ? NoAnswer::silent
                                            : NoAnswer::away;
}

FrontContext::FrontContext(Self front) : self(front), state(front->state) {}

ActorRef<FrontActor> FrontContext::front() const { return caf::actor_cast<FrontActor>(self); }

void FrontContext::send(ActorRequest request, OnResponse on_response) const {
  const auto sent = self->request(request.whom.untyped(), request.limit, std::move(request.question));
  self->add_multiplexed_response_handler(sent.id(),
                                         response_behavior(request.answer, std::move(on_response)));
}

void FrontContext::ask_or_fail(ActorRequest request, const RequesterPtr& asker, Continuation then) const {
  if (!request.whom) return asker->fail(NoAnswer::away);
  const bool is_long_work = request.limit > state.limits.answer_max;
  send(std::move(request), [=, then = std::move(then)](void* answer, const caf::error& why) {
    if (answer) return guarded(asker, [&] { then(*asker, answer); });
    if (is_long_work && why == caf::sec::request_timeout) return asker->fail(NoAnswer::unfinished);
    answer_error(*asker, why);
  });
}

void FrontContext::ask_or_go_on(ActorRequest request, const RequesterPtr& asker, Continuation then) const {
  if (!request.whom) return guarded(asker, [&] { then(*asker, nullptr); });
  send(std::move(request), [asker, then = std::move(then)](void* answer, const caf::error&) {
    guarded(asker, [&] { then(*asker, answer); });
  });
}

void FrontContext::ask_in_turn(ActorRequest request, const RequesterPtr& asker, const Text& narrower,
                               Continuation then) const {
  if (!request.whom) return asker->fail(NoAnswer::away);
  OnResponse on_response = [front = self, asker, narrower, then = std::move(then)](void* answer,
                                                                                   const caf::error& why) {
    front->state.searches.ended();
    if (!answer) return answer_error(*asker, why, narrower);
    guarded(asker, [&] { then(*asker, answer); });
  };
  state.searches.add(asker,
                     [*this, request = std::move(request), on_response = std::move(on_response)]() mutable {
                       send(std::move(request), std::move(on_response));
                     });
}

void FrontContext::post_after(std::chrono::milliseconds delay, const AnyActorRef& whom,
                              Envelope message) const {
  if (!whom) return;
  auto& clock = self->system().clock();
  clock.schedule_message(clock.now() + delay, caf::actor_cast<caf::strong_actor_ptr>(whom.untyped()),
                         mailbox_element_with(nullptr, caf::make_message_id(), {}, std::move(message)));
}

void FrontContext::await(SettlementId id, std::chrono::milliseconds patience,
                         const std::function<void(const SettlementPtr*)>& then) const {
  if (state.waits_ended) return then(nullptr);
  state.waits.emplace(++state.last_wait, then);
  const auto end = [front = self, number = state.last_wait](const SettlementPtr* now) {
    if (const auto wait = front->state.waits.extract(number)) wait.mapped()(now);
  };
  self->request(state.actors.intake.handle(), patience + state.limits.answer_max,
                AwaitSettlement{id, patience})
      .then([end](const SettlementFound& found) { end(found.found ? &found.settlement : nullptr); },
            [end](caf::error&) { end(nullptr); });
}

void FrontContext::await_after(SettlementId parent, SettlementId id,
                               std::chrono::steady_clock::time_point until,
                               const std::function<void()>& then) const {
  using namespace std::chrono;
  if (parent) return await_after({}, parent, until, [=, *this] { await_after({}, id, until, then); });
  const auto patience = std::max(milliseconds(0), duration_cast<milliseconds>(until - steady_clock::now()));
  await(id, patience, [then](const SettlementPtr*) { then(); });
}

}  // namespace settled
