#include "api/front/gathering.hpp"

#include "api/front/front_actor.hpp"
#include "telemetry/failpoint.hpp"

namespace settled {
namespace {
/// Each request gets its own part of the answer.
void distribute(FrontContext::Self self, GatheredOrders& asked, Submissions& all) {
  auto next = all.results.begin();
  for (auto& [requester, orders] : asked.calls) {
    Submissions own;
    const auto end = next + static_cast<std::ptrdiff_t>(orders);
    own.results.assign(std::make_move_iterator(next), std::make_move_iterator(end));
    next = end;
    guarded(requester, [&, &one = requester] { one->recorded(self, own); });
    // The answer is given: whatever happens now must not give another one.
    static_cast<void>(failpoint_fails("after_ack"));
  }
}

void tell_turn(FrontState& state) {
  state.backlog->waits_since(state.gathered.empty() ? std::nullopt
                                                    : std::optional(state.gathered.front().since));
}
}  // namespace

// Self-clocking: an idle service hands a call on at once, a busy one gathers while it writes.
void hand_gathered(FrontContext::Self self) {
  auto& state = self->state;
  state.handing = false;
  while (!state.gathered.empty() && state.asked.size() < state.limits.submissions_max) {
    const auto next = state.gathered_turns.next_in(
        state.gathered,
        [](const GatheredOrders& one) -> const std::string& { return one.question.caller.participant; });
    const auto asked = std::make_shared<GatheredOrders>(std::move(*next));
    state.gathered.erase(next);
    if (!state.actors.intake) {
      for (const auto& call : asked->calls) call.requester->fail(NoAnswer::away);
      continue;
    }
    for (const auto& call : asked->calls) call.requester->place.reset();
    asked->since = std::chrono::steady_clock::now();
    state.asked.push_back(asked);
    // The time limit is `give_up_waiting`: one look a second at all of them.
    self->request(state.actors.intake.handle(), caf::infinite, std::move(asked->question))
        .then(
            [=](Submissions& answer) {
              std::erase(self->state.asked, asked);
              hand_gathered(self);
              distribute(self, *asked, answer);
            },
            [=](caf::error& why) {
              std::erase(self->state.asked, asked);
              hand_gathered(self);
              for (const auto& call : asked->calls) call.requester->fail(no_answer(why));
            });
  }
  tell_turn(state);
}

void gather(FrontContext::Self self, const RequesterPtr& requester, SubmitSettlements& asked) {
  failpoint("after_parse");
  auto& state = self->state;
  const auto count = asked.orders.size();
  if (count == 0) return requester->recorded(self, {});  // no order of the batch was well formed
  const auto newest = std::find_if(state.gathered.rbegin(), state.gathered.rend(),
                                   [&](const auto& one) { return one.question.caller == asked.caller; });
  auto* open = newest == state.gathered.rend() ? nullptr : &*newest;
  if (!open || open->question.orders.size() + count > state.limits.gathered_max) {
    open = &state.gathered.emplace_back();
    open->question.caller = asked.caller;
    open->question.may_wait = true;
    open->since = std::chrono::steady_clock::now();
    tell_turn(state);
  }
  open->calls.push_back({requester, count});
  auto& orders = open->question.orders;
  orders.insert(orders.end(), std::make_move_iterator(asked.orders.begin()),
                std::make_move_iterator(asked.orders.end()));
  asked.orders.clear();
  // Behind the calls that have come in already.
  if (!std::exchange(state.handing, true)) self->send(self, HandGathered{});
}

void give_up_waiting(FrontContext::Self self) {
  auto& state = self->state;
  const auto limit = std::chrono::steady_clock::now() - state.limits.answer_max;
  std::vector<RequesterPtr> late;
  const auto too_long = [&](GatheredOrders& orders) {
    for (const auto& call : orders.calls) late.emplace_back(call.requester)->place.reset();
    orders.calls.clear();  // their places are free; should an answer still come, nobody waits for it
  };
  while (!state.gathered.empty() && state.gathered.front().since < limit) {
    too_long(state.gathered.front());
    state.gathered.pop_front();
  }
  while (!state.asked.empty() && state.asked.front()->since < limit) {
    too_long(*state.asked.front());
    state.asked.pop_front();
  }
  hand_gathered(self);
  // Only now: a client that tries again at once must not find its own old order in the queue.
  for (const auto& requester : late) requester->fail(NoAnswer::silent);
}

}  // namespace settled
