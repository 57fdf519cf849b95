#include "actors/settlement.hpp"

#include "actors/settlement_rules.hpp"
#include "domain/settlements/kinds.hpp"
#include "telemetry/failpoint.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/banks/rails.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/time.hpp"

#include <thread>

namespace settled {
namespace {
using SettlementSelf = SettlementActor::stateful_pointer<SettlementState>;

void next_step(SettlementSelf self);
void inquire(SettlementSelf self);

void stand_in_line(SettlementSelf self, bool to_ask);

/// Plans the next try after a back-off. If our own queues held the last call back, the settlement waits in
/// line at the breaker instead.
void wait(SettlementSelf self, const BackoffSettings& pause) {
  auto& state = self->state;
  if (std::exchange(state.held_back, false))
    return state.settlement->status == Status::FUNDS_LOCKED && state.asked ? next_step(self)
                                                                           : stand_in_line(self, true);
  std::chrono::microseconds time = backoff(pause, ++state.tries, state.context->chance());
  // The operator is asked when the customer's time ends. Otherwise a later approval would still count.
  if (needs_approval(state.settlement->order))
    if (const auto left = left_to_approve(state); left.count() > 0) time = std::min(time, left);
  self->delayed_send(self, time, NextStep{++state.pauses});
}

void finish(SettlementSelf self) {
  auto& state = self->state;
  for (auto& [n, waiter] : state.waiters) waiter.deliver(SettlementFound{true, state.settlement});
  state.waiters.clear();
  self->quit();
  state.context->on_final(state.settlement);
}

/// Does what the recorded status asks for.
void go_on(SettlementSelf self) {
  auto& state = self->state;
  if (final_status(state.settlement->status)) return finish(self);
  switch (state.settlement->status) {
    case Status::EXECUTING:
      return next_step(self);
    case Status::FUNDS_LOCKED:
      state.tries = std::max(state.tries, state.absences_in_outages);  // The pause grows with the outage.
      return wait(self, state.context->settings.resend);
    case Status::CONFIRMING:
      if (std::exchange(state.called_back, false)) return next_step(self);
      return wait(self, state.context->settings.inquiry);
    default:
      throw std::logic_error("a settlement in flight has its funds locked");
  }
}

/// Records the step, then continues from the recorded state.
void record(SettlementSelf self, AdvanceSettlement step) {
  auto& state = self->state;
  step.id = state.settlement->id;
  state.busy = true;
  // No time limit: the writer answers, or it ends and CAF reports an error. With a time limit, a step could
  // be recorded without our knowing it.
  self->request(state.context->ledger, caf::infinite, step)
      .then(
          [=](SettlementFound& recorded) {
            auto& s = self->state;
            s.busy = false;
            s.unrecorded.reset();
            ensure(recorded.found, "a settlement in flight is recorded");
            s.record_failures = 0;
            s.contradicted = s.contradicted || (step.contradicts && recorded.advanced);
            // The pause before the first inquiry is short again. After a send that did not leave, the pause
            // goes on growing.
            if (recorded.settlement->status == Status::CONFIRMING &&
                s.settlement->status == Status::EXECUTING)
              s.tries = 0;
            // Another request has recorded this state, so the payment may already have been sent. Ask the
            // bank first.
            if (!recorded.advanced) s.asked = false;
            if (final_status(recorded.settlement->status) &&
                (recorded.next->id || (!recorded.advanced && has_successors(recorded.settlement->order))))
              self->send(s.intake, SettlementFollows{recorded.next});
            s.settlement = std::move(recorded.settlement);
            go_on(self);
          },
          [=](const caf::error&) {
            // The writer has failed and comes back. The bank's answer must not be lost, so the same step is
            // recorded again before anything else. The ledger does not take a step twice.
            auto& s = self->state;
            s.busy = false;
            s.unrecorded = std::make_unique<AdvanceSettlement>(step);
            // This error ends the actor. The intake then starts it again, or parks the settlement for a
            // person.
            ensure(++s.record_failures < 25, "a step of this settlement can be recorded");
            self->delayed_send(self, std::chrono::milliseconds(200), NextStep{});
          });
}

/// Remembers what later steps need to know of a send.
void note_send(SettlementState& state, const RailAnswer& answer) {
  state.send_ended_at = state.approval_began_at = state.context->steady();
  state.refusal = answer.resend_refused ? std::make_unique<RailAnswer>(answer) : nullptr;
  // A fault of our own account or certificate is not held against the payment.
  const bool turned_away = answer.outcome == Outcome::not_sent && !state.held_back && !answer.about_us;
  if (!turned_away) state.refused_since = 0;
  state.sent_in_outage = answer.in_outage;
  // A few payments that the bank will never take look like an outage, so that excuse ends with the time-out.
  const bool is_excused = answer.busy() || (answer.in_outage && !timed_out(state));
  if (turned_away && answer.reached > Reached::nowhere && !is_excused) ++state.refusals;
}

/// Records the step that follows from an answer of the rail. `asked_at` is a time of the steady clock.
void take_attempt(SettlementSelf self, const Attempt& attempt, Micros asked_at) {
  auto& s = self->state;
  auto step = step_for(s, attempt, asked_at);
  const bool word = last_word(s, attempt, asked_at);
  if (s.settlement->status == Status::FUNDS_LOCKED && step.path.empty() && !word) {  // ask again
    self->send(s.intake, AskedOnce{s.settlement->id, false});
    return wait(self, s.context->settings.inquiry);
  }
  if (!s.asked) {
    s.asked = true;
    self->send(s.intake, AskedOnce{s.settlement->id});
  }
  if (step.path.empty()) return next_step(self);
  if (!step.proof.empty()) {
    ++s.absences;
    s.absences_in_outages += std::exchange(s.sent_in_outage, false) ? 1 : 0;
  }
  // The ledger already has the same answer, so it is not written again. If the settlement has ended in the
  // meantime, it is written all the same, because the ledger compares the answer with that end.
  if (!final_status(s.settlement->status) && nothing_new(s, step))
    return wait(self, s.context->settings.inquiry);
  record(self, std::move(step));
}

/// Calls the rail, and records the step that follows from the answer. No answer counts as `unknown`.
template <class Call>
void call_rail(SettlementSelf self, Attempt::Kind kind, std::chrono::milliseconds limit, Call call) {
  auto& state = self->state;
  state.busy = true;
  state.called_back = false;
  const Micros started = state.context->clock();
  const Micros asked_at = state.context->steady();
  const auto answered = [=](RailAnswer answer) {
    auto& s = self->state;
    s.busy = false;
    if (answer.not_asked())
      return final_status(s.settlement->status) ? finish(self) : wait(self, s.context->settings.inquiry);
    hide_numbers(answer, s.settlement->order);
    s.held_back = answer.reached == Reached::held_back;
    if (kind == Attempt::Kind::send) {
      note_send(s, answer);
      failpoint_of("answer_read_before_record", s.settlement->order.obligation_id);
    } else {
      failpoint_of("inquiry_answer_before_record", s.settlement->order.obligation_id);
    }
    take_attempt(self, {kind, std::move(answer), started, s.context->clock()}, asked_at);
  };
  self->request(state.context->rail, limit, std::move(call))
      .then([=](RailAnswer& answer) { answered(std::move(answer)); },
            [=](const caf::error&) {
              answered(own_answer(Outcome::unknown, "no_answer", say_rail("connector_late")));
            });
}

void send(SettlementSelf self) {
  auto& state = self->state;
  const auto& settings = state.context->settings;
  // If this process was suspended, another one may own the ledger by now and may have sent the payment. So
  // the deadline counts from the last commit that proved that we own the ledger, not from now.
  const Micros not_after =
      (mutant("send_without_lease") ? state.context->steady() + one_day : state.context->proven()) +
      std::chrono::microseconds(settings.send_begins_max).count() / 2;
  const bool slept = state.context->steady() > not_after;
  // If our intake has ended, the next one starts a new actor for this settlement. Then this actor must not
  // send.
  const auto* intake = caf::actor_cast<caf::abstract_actor*>(state.intake);
  if (intake->getf(caf::abstract_actor::is_terminated_flag))
    return self->quit(caf::exit_reason::user_shutdown);
  if (slept) {         // another process may have asked, got 'not found' and sent it
    --state.absences;  // we do not send, so the bank has lost nothing if it does not find the payment
    state.asked = false;
    return inquire(self);
  }
  if (state.refused_since == 0) state.refused_since = state.context->steady();
  call_rail(self, Attempt::Kind::send, settings.send_begins_max + settings.answer_max,
            SendPayment{state.settlement, not_after, settings.send_lasts_max});
}

void inquire(SettlementSelf self) {
  auto& state = self->state;
  failpoint_of("before_inquiry", state.settlement->order.obligation_id);
  call_rail(self, Attempt::Kind::inquiry, state.context->settings.answer_max,
            InquirePayment{state.settlement});
}

/// Waits until the breaker has a place for the payment or, with `to_ask`, for an inquiry. Waiting writes
/// nothing: the next intent is recorded when the place is there, and then the payment is sent.
void stand_in_line(SettlementSelf self, bool to_ask) {
  auto& state = self->state;
  state.in_line = true;
  // The longest wait before the clock is checked again: the cut-off may come before the place.
  std::chrono::microseconds longest = std::chrono::seconds(60);
  if (!to_ask && needs_approval(state.settlement->order) && !customer_has_left(state))
    longest = std::clamp(left_to_reach_customer(state), std::chrono::microseconds(1'000), longest);
  const Micros began = state.context->steady();
  const auto go = [=](bool its_turn) {
    auto& s = self->state;
    s.in_line = false;
    // The place was there at once, so the bank turned away only this payment. Only that time counts as
    // refused.
    const auto refused_since = std::exchange(s.refused_since, 0);
    constexpr Micros at_once = 1'000'000;
    if (its_turn && refused_since != 0 && s.context->steady() - began < at_once)
      s.refused_for += began - refused_since;
    if (its_turn && s.settlement->status == Status::FUNDS_LOCKED && s.asked && !customer_has_left(s))
      record(self, {.path = {Event::send}});
    else
      next_step(self);
  };
  const auto answered = [=](RailAnswer& answer) {
    if (!answer.overheard) return go(true);
    auto& s = self->state;
    s.in_line = false;
    s.refused_since = 0;
    hide_numbers(answer, s.settlement->order);
    const Micros now = s.context->clock();
    take_attempt(self, {Attempt::Kind::inquiry, std::move(answer), now, now}, s.context->steady());
  };
  self->request(state.context->rail, longest, AwaitRail{state.settlement, to_ask})
      .then(answered, [=](const caf::error& why) {
        if (why == caf::sec::request_timeout) return go(false);
        self->state.in_line = false;  // the breaker has failed and comes back
        wait(self, self->state.context->settings.resend);
      });
}

/// Reports that the order may fail. The order goes on waiting.
void warn(SettlementSelf self, Text warning) {
  auto& state = self->state;
  state.context->on_warning(state.settlement, warning.in(Lang::en));
  state.held_back = true;  // back in line without a pause
  record(self, {.path = {Event::postpone}, .warning = std::move(warning)});
}

/// Ends an order that the bank did not take in time. If a send may have left, the bank is asked first.
/// Otherwise the money is released at once.
void give_up(SettlementSelf self, Text why) {
  auto& state = self->state;
  state.gives_up = std::move(why);
  if (state.settlement->sent_at != 0 && !mutant("expire_without_asking")) {
    state.asked = false;
    return inquire(self);
  }
  AdvanceSettlement step;
  expire(step, state, state.gives_up);
  record(self, std::move(step));
}

/// Called before the cut-off and again after it. If a session is open at the time of the cut-off, the order
/// moves to that session.
void look_at_window(SettlementSelf self, Micros cut_off) {
  auto& state = self->state;
  const SettlementOrder& order = state.settlement->order;
  state.busy = true;
  self->request(state.intake, state.context->settings.answer_max,
                ReadWindow{order.amount.currency, order.method, cut_off})
      .then(
          [=](const WindowFound& found) {
            auto& s = self->state;
            s.busy = false;
            const auto& next = found.answer;
            const bool goes_on = next.state == WindowState::open;
            const auto& connector = s.settlement->connector;
            s.cut_off_seen = cut_off;
            if (s.context->clock() < cut_off) {
              if (goes_on) return stand_in_line(self, false);
              return warn(self, say_order("will_miss_cut_off", clock_time(cut_off), connector));
            }
            if (!goes_on) return give_up(self, say_order("cut_off_missed", connector, clock_time(cut_off)));
            s.held_back = true;  // back in line without a pause
            record(self, {.path = {Event::postpone},
                          .next_cut_off = next.next_cut_off * 1'000'000,
                          .value_date = to_string(next.value_date)});
          },
          [=](const caf::error&) {
            self->state.busy = false;
            wait(self, self->state.context->settings.resend);
          });
}

std::int64_t minutes_of(std::chrono::milliseconds time) {
  return std::chrono::ceil<std::chrono::minutes>(time).count();
}

/// REQUIRES: the money is held, and nothing is on its way to the bank.
void wait_for_bank(SettlementSelf self) {
  auto& state = self->state;
  const auto& settings = state.context->settings;
  const Micros most = std::chrono::microseconds(settings.transaction_timeout).count();
  const auto& connector = state.settlement->connector;
  const auto hold = state.context->hold();
  // During a recovery it may have left after the backup.
  if (customer_has_left(state) && !(hold.held() && state.context->recovering()))
    return give_up(self, say_payment("customer_not_reached", connector, minutes_of(settings.approval_max)));
  if (hold.held()) return stand_in_line(self, false);
  if (state.refused_for >= most)
    return give_up(self, say_order("turned_away", connector, state.refused_for / 1'000'000));
  const int absences = state.absences - state.absences_in_outages;
  const bool lost = absences >= settings.absences_max;
  const bool refused = state.refusals >= settings.refusals_max || attempts_spent(state, absences);
  // A bank may execute a send later than it has promised. So the money stays held until the time-out.
  if ((lost || refused) && state.absences > 0 && !timed_out(state))
    return self->delayed_send(self, settings.resend.max, NextStep{++state.pauses});
  if (lost) return give_up(self, say_rail("lost_too_often", connector, state.absences));
  if (refused) return give_up(self, say_rail("turned_away_too_often", connector, state.refusals));
  if (state.refused_for >= most / 2 && !std::exchange(state.warned, true))
    return warn(self, say_order("will_be_turned_away", connector, (most - state.refused_for) / 1'000'000));
  const Micros cut_off = cut_off_of(state, hold), now = state.context->clock();
  const Micros warned_from = cut_off - std::chrono::microseconds(settings.warns_before).count();
  if (cut_off != 0 && now >= (state.cut_off_seen == cut_off ? cut_off : warned_from))
    return look_at_window(self, cut_off);
  stand_in_line(self, false);
}

void next_step(SettlementSelf self) {
  auto& state = self->state;
  if (state.busy || state.in_line) return;
  if (auto newest = state.context->newest()) state.context = std::move(newest);
  if (std::exchange(state.untold, false)) self->send(state.intake, AskedOnce{state.settlement->id});
  if (state.unrecorded) return record(self, *state.unrecorded);
  const Status status = state.settlement->status;
  if (comes_unasked(state.settlement->order)) return inquire(self);
  if (status == Status::FUNDS_LOCKED && state.asked) return wait_for_bank(self);
  // For a payment that may have left before a restart, the bank is asked first (below).
  if (status == Status::EXECUTING && state.asked) return send(self);
  if (mutant("resend_without_inquiry")) return send(self);
  inquire(self);
}
}  // namespace

SettlementActor::behavior_type settlement(SettlementSelf self,
                                          std::shared_ptr<const SettlementContext> context,
                                          IntakeActor intake, SettlementPtr row, Start start) {
  auto& state = self->state;
  state.context = std::move(context);
  state.intake = std::move(intake);
  state.settlement = std::move(row);
  if (static volatile bool begun = false; mutant("unlocked_write")) {
    begun = !begun;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));  // or the scheduler's lock orders the writes
  }
  const Micros began_at = state.context->steady();
  state.earlier_sends_end_at =
      began_at + micros(state.context->settings.send_begins_max + state.context->settings.send_lasts_max);
  const bool recovering = state.context->recovering();
  const Settlement& recorded = state.settlement;
  // Only the wall clock lasts over a restart. If it was set back, the customer gets the whole time at most.
  const Micros since_send = recorded.last_sent_at == 0 ? 0 : state.context->clock() - recorded.last_sent_at;
  state.approval_began_at = began_at - std::max<Micros>(0, since_send);
  // It may have left us. A restore's stop outlasts the recovery, in which the bank may not have answered.
  const bool left = recorded.status != Status::FUNDS_LOCKED || recorded.accepted_at != 0 || recovering ||
                    recorded.stopped == Stop::restored;
  // During a recovery the bank may know even a new order: the restored database lost it, and the client sent
  // it again.
  state.asked = start == Start::fresh ? !recovering && recorded.stopped != Stop::restored : !left;
  if (mutant("no_look_up_after_restore")) state.asked = true;
  state.untold = start == Start::recovered && !left;
  // After a restart, the intake sends NextStep when this settlement may ask its bank.
  // A scheme decides after our yes, and its notice wakes this actor.
  if (start == Start::fresh && comes_unasked(recorded.order))
    self->delayed_send(self, std::chrono::seconds(2), NextStep{++state.pauses});
  else if (start == Start::fresh)
    self->send(self, NextStep{});
  return {
      [=](const AwaitSettlement& request) -> caf::result<SettlementFound> {
        auto& s = self->state;
        auto promise = self->make_response_promise<SettlementFound>();
        s.waiters.emplace(++s.next_waiter, promise);
        self->delayed_send(self, request.patience, PatienceOver{s.next_waiter});
        return promise;
      },
      [=](const NextStep& due) {
        auto& s = self->state;
        if (due.pause == 0 && s.busy) s.called_back = true;
        if (due.pause == 0 || due.pause == s.pauses) next_step(self);
      },
      [=](const SettlementMoved& moved) {
        self->state.settlement = moved.settlement;
        // A call in progress, or an answer that is not recorded yet, may contradict what people decided. The
        // ledger must compare them first.
        if (!self->state.busy && !self->state.unrecorded && final_status(moved.settlement->status))
          finish(self);
      },
      [=](const PatienceOver& over) {
        auto& s = self->state;
        const auto waiter = s.waiters.find(over.waiter);
        if (waiter == s.waiters.end()) return;
        waiter->second.deliver(SettlementFound{true, s.settlement});
        s.waiters.erase(waiter);
      },
  };
}
}  // namespace settled
