#include "actors/intake/intake_parts.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/tries.hpp"
#include "text/catalogue/orders.hpp"

#include <algorithm>

namespace settled {
namespace {
/// People or a statement have moved the settlement in the ledger. `waited`: it held nothing before.
void moved_by_people(IntakeSelf self, const SettlementPtr& row, bool waited) {
  auto& state = self->state;
  const Settlement& s = row;
  if (const auto actor = state.in_flight.actor_of(s.id)) {
    self->send(actor, SettlementMoved{row});
  } else if (final_status(s.status)) {
    state.in_flight.remove(s.id);
    state.recovery.ended(s.id);
  } else {
    state.in_flight.unpark(s.id);
  }
  note_waiting(self, s);  // released from compliance: it is in the queue again
  if (waited && final_status(s.status)) state.waiting -= std::min<std::int64_t>(state.waiting, 1);
}

/// The ledger cancels nothing that a rail has accepted. But a rail of files may not have written it yet.
void withdraw(IntakeSelf self, const CancelSettlement& request, const ActionAnswered& refused,
              caf::typed_response_promise<ActionAnswered> promise) {
  constexpr std::chrono::seconds patience{5};
  const auto context = context_of(self->state, refused.settlement);
  const auto actor = self->state.in_flight.actor_of(request.id);
  const Refusal why{Errc::cancelled, "", say_order("cancelled_by", request.caller.client, request.reason)};
  if (!context || !actor || context->recovering() || !context->withdraw(refused.settlement, why)) {
    promise.deliver(refused);
    return;
  }
  self->request(actor, 2 * patience, AwaitSettlement{request.id, patience})
      .then(
          [=](const SettlementFound& now) mutable {
            const bool cancelled = now.settlement->failure_code == to_string(Errc::cancelled);
            if (!final_status(now.settlement->status))
              promise.deliver(caf::make_error(caf::sec::request_timeout));  // it may still happen
            else
              promise.deliver(cancelled ? ActionAnswered{.settlement = now.settlement} : refused);
          },
          [=](caf::error& failure) mutable { promise.deliver(std::move(failure)); });
}

/// Asks the ledger writer. `tell(answer)` is called if it has carried the request out.
template <class Request, class Tell>
caf::result<ActionAnswered> ask_ledger(IntakeSelf self, const Request& request, Tell tell) {
  auto promise = self->make_response_promise<ActionAnswered>();
  self->request(self->state.settings.ledger, caf::infinite, request)
      .then(
          [=](ActionAnswered& answer) mutable {
            if constexpr (std::is_same_v<Request, CancelSettlement>)
              if (answer.refusal.code == Errc::illegal_transition && !request.dismisses)
                return withdraw(self, request, answer, promise);
            if (answer.refusal.code == Errc::ok) tell(answer);
            for (const SettlementPtr& next : answer.successors) take_up_next(self, next);
            promise.deliver(std::move(answer));
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
  return promise;
}
}  // namespace

caf::result<ActionAnswered> approve(IntakeSelf self, const ApproveAction& request) {
  return ask_ledger(self, request, [=](const ActionAnswered& answer) {
    if (answer.action.kind == ActionKind::recall) {
      // Its file sender would keep it out of the next file, too. This does not wait for that file.
      if (const auto context = context_of(self->state, answer.settlement); context && !context->recovering())
        context->withdraw(answer.settlement, refusal_of(Stop::recalled));
      return;
    }
    const bool waited = answer.action.kind == ActionKind::decide;
    if (answer.parts.empty()) return moved_by_people(self, answer.settlement, waited);
    for (const auto& part : answer.parts)
      if (part.refusal.code == Errc::ok) moved_by_people(self, part.settlement, waited);
  });
}

caf::result<ActionAnswered> cancel(IntakeSelf self, const CancelSettlement& request) {
  return ask_ledger(self, request, [=](const ActionAnswered& answer) {
    if (!request.dismisses)
      moved_by_people(self, answer.settlement, answer.settlement->status == Status::FAILED);
  });
}

caf::result<ActionAnswered> prove(IntakeSelf self, const ProveByStatement& request) {
  return ask_ledger(self, request, [=](const ActionAnswered& answer) {
    for (const auto& part : answer.parts) moved_by_people(self, part.settlement, false);
  });
}

caf::result<ActionAnswered> tell_facts(IntakeSelf self, const TellFacts& request) {
  return ask_ledger(self, request, [=](const ActionAnswered& answer) {
    for (const auto& part : answer.parts)
      if (final_status(part.settlement->status)) moved_by_people(self, part.settlement, false);
  });
}

Count retry_parked(IntakeSelf self) {
  auto& table = self->state.in_flight;
  std::vector<SettlementId> parked;
  for (const auto& [id, one] : table.all())
    if (one.phase == Phase::parked) parked.push_back(id);
  for (const SettlementId id : parked) table.remove(id);  // and its count of failures
  take_up(self);
  return {static_cast<std::int64_t>(parked.size())};
}

/// The actor of a settlement lets its hold expire. This is for holds whose settlement has no actor, because
/// it was parked after failures.
caf::result<Count> look_after_locks(IntakeSelf self, const LookAfterLocks& request) {
  auto promise = self->make_response_promise<Count>();
  const auto before = request.locked_before;
  self->request(self->state.settings.ledger, caf::infinite, ReadInFlight{})
      .then(
          [=](const InFlight& ledger) mutable {
            auto& state = self->state;
            Count taken;
            for (const SettlementPtr& row : ledger.settlements) {
              const Settlement& s = *row;
              if (s.status != Status::FUNDS_LOCKED || s.locked_at >= before ||
                  state.in_flight.has_actor(s.id) || !context_of(state, s))
                continue;
              state.in_flight.remove(s.id);  // and its count of failures
              start(self, row, Start::recovered);
              ++taken.value;
            }
            begin_inquiries(self);
            promise.deliver(taken);
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
  return promise;
}

Count watch(IntakeSelf self, const WatchEnded& ended) {
  Count asked;
  for (const Settlement& s : ended.settlements) {
    if (const auto actor = self->state.in_flight.actor_of(s.id)) {  // it asks by itself: now, and not later
      self->send(actor, NextStep{});
      ++asked.value;
      continue;
    }
    const auto context = context_of(self->state, s);
    if (!context) continue;
    ++asked.value;
    const Micros started = context->clock();
    const bool needs_verdict = ended.need_verdict.contains(s.id) || abandoned(s);
    self->request(context->rail, context->settings.answer_max, InquirePayment{s})
        .then(
            [=](RailAnswer& answer) {
              if (answer.not_asked()) {  // spread over a minute
                const std::chrono::seconds pause(answer.pause_s + context->chance() % 60);
                return self->delayed_send(
                    self, pause,
                    WatchAgain{{{s}, needs_verdict ? std::set{s.id} : std::set<SettlementId>()}});
              }
              // The system at a new address may never have seen it.
              if (answer.outcome == Outcome::not_found && s.last_sent_at != 0 &&
                  s.last_sent_at < context->moved_at())
                return;
              hide_numbers(answer, s.order);
              const bool paid = s.status == Status::COMPLETED;
              // The bank may call a second copy a duplicate for ever.
              if (paid && class_of_reason(answer.code) == ReasonClass::duplicate &&
                  answer.outcome == Outcome::rejected)
                return;
              const bool denied = answer.outcome == Outcome::rejected || answer.outcome == Outcome::not_found;
              if (answer.outcome != Outcome::completed && !denied) return;
              if (paid != denied && !needs_verdict) return;  // the bank agrees
              // The ledger writer compares the answer with the end of the settlement.
              const AdvanceSettlement late{
                  .id = s.id,
                  .path = {Event::confirm},
                  .attempt = {Attempt::Kind::inquiry, answer, started, context->clock()},
                  .ends_watch = needs_verdict};
              self->request(context->ledger, caf::infinite, late)
                  .then(
                      [=](const SettlementFound& found) {
                        if (found.next->id)
                          take_up_next(self, found.next);  // the money goes back to the customer
                      },
                      [](const caf::error&) {});
            },
            [](const caf::error&) {});  // the next run asks again
  }
  return asked;
}
}  // namespace settled
