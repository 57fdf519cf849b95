#include "actors/rails/circuit_breaker.hpp"

#include "actors/rails/rail_condition.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/banks/rails.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace settled {
namespace {
using namespace std::chrono_literals;
using BreakerSelf = BreakerActor::stateful_pointer<CircuitBreakerState>;

/// How long a place is kept for a settlement. Its payment normally comes one commit later. It never comes if
/// the settlement was given up in the meantime.
constexpr std::chrono::microseconds place_is_kept = 10s;
/// For the answer times that people see.
constexpr std::chrono::microseconds answers_count_for = 5min, failures_count_for = 1min;
/// A check that has no answer for this long is shown as failed.
constexpr std::chrono::microseconds check_patience = 1s;
constexpr std::size_t answers_max = 1'000;
constexpr std::chrono::microseconds shortest_look = 10ms, stopped_look = 100ms, usual_look = 1s;

Breaker::Time now(const CircuitBreakerState& state) {
  return Breaker::Time{std::chrono::microseconds(state.settings.clock())};
}

void tell(CircuitBreakerState& state) {
  if (state.breaker.state() == state.told) return;
  state.told = state.breaker.state();
  state.status.since = state.settings.wall();
  state.settings.on_state(state.told);
}

/// True if the bank is working. A refusal counts as healthy, and so does an answer that we can read but not
/// accept. No answer, 5xx, 429 and an error about our own account do not.
bool healthy(const RailAnswer& answer) {
  if (answer.about_us) return false;
  switch (answer.outcome) {
    case Outcome::accepted:
    case Outcome::completed:
    case Outcome::rejected:
    case Outcome::not_found:
      return true;
    case Outcome::unknown:
      return answer.reached == Reached::bank;
    case Outcome::not_sent:
      return false;
  }
  return false;
}

/// REQUIRES: the answer is not healthy. So an unknown outcome means no answer, or a 5xx.
bool seems_down(const RailAnswer& answer) {
  return answer.outcome == Outcome::unknown || answer.unavailable();
}

void count_answer(CircuitBreakerState& state, BreakerTicket ticket, const Settlement& payment) {
  state.breaker.succeeded(ticket, now(state));
  if (ticket.kind == CallKind::payment) return state.suspects.payment_answered(payment);
  state.suspects.inquiry_answered(payment);
  if (mutant("health_closes_breaker")) {
    state.breaker = Breaker(state.settings.breaker);
    state.suspects.acquit_banks();
  }
}

Blame blame_for(CircuitBreakerState& state, CallKind kind, const Settlement& payment,
                const RailAnswer& answer) {
  if (answer.reached == Reached::nowhere || !payment.id) return Blame::bank;  // it has not seen a payment
  if (kind == CallKind::question) return state.suspects.inquiry_failed(payment, now(state));
  return answer.about_us ? state.suspects.access_refused(payment, now(state))
                         : state.suspects.payment_failed(payment, now(state));
}

Blame count_failure(CircuitBreakerState& state, BreakerTicket ticket, const Settlement& payment,
                    const RailAnswer& answer) {
  // Calls that were in progress when the breaker opened fail together. They say nothing about their payees.
  if (!state.breaker.heeds(ticket)) return Blame::bank;
  const Blame blame = blame_for(state, ticket.kind, payment, answer);
  state.breaker.failed(ticket, now(state), blame);
  if (state.breaker.state() != BreakerState::OPEN || state.breaker.heeds(ticket)) return blame;
  // This failure has opened the breaker, or kept it open.
  const auto blameless = [&](const auto& one) { return !state.suspects.suspected(one.second.settlement); };
  if (ticket.kind == CallKind::question && !payment.id)
    state.suspects.acquit_banks();
  else if (blame != Blame::bank && std::any_of(state.line.begin(), state.line.end(), blameless))
    state.breaker.try_another(now(state));
  return blame;
}

/// For people: whether the bank lets us in. It may answer inquiries and still refuse our payments.
void note_access(CircuitBreakerState& state, const RailAnswer& answer, CallKind kind,
                 const Settlement& payment) {
  const bool question = kind == CallKind::question;
  auto& lock_out =
      question ? state.inquiries_locked_out : state.payments_locked_out.at(direction_of(payment.order));
  if (answer.about_us) {
    lock_out.last = state.settings.wall();
    if (lock_out.since == 0) lock_out.since = lock_out.last;
    state.status.lock_out = answer.detail.empty() ? answer.code : answer.detail;
  } else if (lock_out.since != 0 && healthy(answer)) {
    lock_out = {};
    // What had stopped the inquiries is mended. The payments probably failed for the same reason.
    if (question) state.payments_locked_out = {};
  }
}

/// For people: what the bank has answered, and how fast.
void note(CircuitBreakerState& state, const RailAnswer& answer, CallKind kind, Micros took) {
  const Micros at = state.settings.wall();
  if (healthy(answer)) {
    state.status.last_answer_at = at;
    state.checked_at = 0;
    state.check_failed = false;
    if (kind == CallKind::question) return;
    state.answered.push_back({at, took});
    if (state.answered.size() > answers_max) state.answered.pop_front();
  } else if (answer.reached != Reached::held_back) {
    state.status.failed_at = at;
    state.status.failure = cause_of(answer);
    state.check_failed = state.checked_at != 0;
    state.failures.push_back(at);
    while (state.failures.front() < at - failures_count_for.count()) state.failures.pop_front();
  }
}

Micros locked_out_since(const CircuitBreakerState& state, Micros wall) {
  Micros since = 0;
  for (const auto& one :
       {state.payments_locked_out[0], state.payments_locked_out[1], state.inquiries_locked_out})
    if (one.since != 0 && wall - one.last < micros(state.settings.breaker.remembers()))
      since = since == 0 ? one.since : std::min(since, one.since);
  return since;
}

/// Since when the bank takes no payment although it answers, on the steady clock. Adds the banks concerned.
std::optional<Breaker::Time> unpaid_since(const CircuitBreakerState& state, std::vector<std::string>& banks) {
  const bool takes_none = state.breaker.takes_no_payment();
  if (state.breaker.state() == BreakerState::OPEN && !takes_none) return std::nullopt;  // it is silent
  // A payment that waits is tried again within the breaker's time-out. So after twice that time none waits,
  // and only the next order could show whether the bank is back.
  const bool is_idle = state.line.empty() && state.aside.empty() && state.status.in_progress == 0;
  if (is_idle && state.settings.wall() - state.status.failed_at > 2 * micros(state.settings.breaker.timeout))
    return std::nullopt;
  std::optional<Breaker::Time> since;
  for (auto& bank : state.suspects.failing_banks()) {
    if (!bank.stalled && !takes_none) continue;
    since = std::min(since.value_or(bank.since), bank.since);
    banks.push_back(std::move(bank.name));
  }
  const bool tried_lately =
      state.settings.wall() - state.status.failed_at < micros(state.settings.breaker.remembers());
  return !since && takes_none && tried_lately ? state.breaker.opened_at() : since;
}

RailStatus status_of(const CircuitBreakerState& state) {
  RailStatus status = state.status;
  const Micros wall = state.settings.wall();
  const auto ago = [&](Breaker::Time then) {
    return std::chrono::duration_cast<std::chrono::microseconds>(now(state) - then).count();
  };
  status.breaker = state.breaker.state();
  status.inquiries_paused = !state.breaker.answers_questions();
  if (status.breaker == BreakerState::OPEN) {
    status.since = wall - ago(state.breaker.opened_at());
    status.next_check_at = std::max(wall, wall - ago(state.breaker.next_question()));
  }
  status.locked_out_since = locked_out_since(state, wall);
  if (const auto since = unpaid_since(state, status.unpaid_banks)) status.unpaid_since = wall - ago(*since);
  if (state.check_failed || wall - state.checked_at >= check_patience.count())
    status.unreached_since = state.checked_at;
  status.failed_calls = std::count_if(state.failures.begin(), state.failures.end(),
                                      [&](Micros at) { return at >= wall - failures_count_for.count(); });
  std::vector<Micros> took;
  for (const auto& one : state.answered)
    if (one.at >= wall - answers_count_for.count()) took.push_back(one.took);
  if (took.empty()) return status;
  const auto within = [&](std::size_t percent) {
    const auto at = took.begin() + static_cast<std::ptrdiff_t>((took.size() - 1) * percent / 100);
    std::nth_element(took.begin(), at, took.end());
    return *at / 1'000;
  };
  status.answer_times = RailStatus::AnswerTimes{within(50), within(95)};
  return status;
}

RailAnswer held_back(std::string code, Text why) {
  RailAnswer answer = own_answer(Outcome::not_sent, std::move(code), std::move(why));
  answer.reached = Reached::held_back;
  return answer;
}

std::string seconds_since(const CircuitBreakerState& state) {
  return std::to_string((now(state) - state.breaker.opened_at()) / 1s) + " s";
}

/// The answer to a payment that the breaker does not let through.
RailAnswer paused(const CircuitBreakerState& state, const Settlement& payment) {
  // These words are recorded and shown later, so they name no duration.
  const auto& connector = state.settings.connector;
  if (locked_out_since(state, state.settings.wall()) != 0)
    return held_back("breaker_open", say_rail("held_back_locked_out", connector, state.status.lock_out));
  const bool answers = state.breaker.state() != BreakerState::OPEN || state.breaker.takes_no_payment();
  if (answers && state.suspects.stalled(payment))
    return held_back("breaker_open", say_rail("held_back_unpaid_for", connector, far_bank(payment.order)));
  return held_back("breaker_open", state.breaker.takes_no_payment()
                                       ? say_rail("held_back_unpaid", connector)
                                       : say_rail("held_back_silent", connector));
}

void go_on(BreakerSelf self);

std::int64_t& in_progress(CircuitBreakerState& state, CallKind kind) {
  return kind == CallKind::payment ? state.status.in_progress : state.asking;
}

/// Counts an inquiry against the bank's limit. Those of one second may go at once.
bool may_inquire(CircuitBreakerState& state) {
  const Micros time = state.settings.clock();
  if (time < state.next_inquiry) return false;
  if (const auto limit = static_cast<Micros>(state.settings.inquiries_per_s); limit > 0)
    state.next_inquiry = std::max(state.next_inquiry, time - one_second + 1) + one_second / limit;
  return true;
}

CircuitBreakerState::Place place_of(const Settlement& payment) {
  return {-static_cast<int>(payment.order.priority), payment.id};
}

/// Gives the answer to an inquiry to the settlement that waits here, if it is a verdict.
void hand_over(CircuitBreakerState& state, const Settlement& asked, const RailAnswer& answer) {
  if (answer.outcome != Outcome::completed && answer.outcome != Outcome::rejected &&
      answer.outcome != Outcome::accepted)
    return;
  // A refusal of what never left us is about an order of a restored backup, which its settlement has asked
  // about.
  if (answer.outcome == Outcome::rejected && asked.sent_at == 0) return;
  for (auto* line : {&state.line, &state.aside, &state.doubts}) {
    const auto at = line->find(place_of(asked));
    if (at == line->end()) continue;
    // After another send, the answer may be about an earlier transfer.
    const Settlement& waiting = at->second.settlement;
    if (waiting.attempts != asked.attempts || waiting.bank_reference != asked.bank_reference) continue;
    RailAnswer verdict = answer;
    verdict.overheard = true;
    at->second.promise.deliver(std::move(verdict));
    line->erase(at);
  }
}

void hear(BreakerSelf self, BreakerTicket ticket, const Settlement& payment, const RailAnswer& answer,
          Micros took);

/// An inquiry of the breaker's own.
void ask_about(BreakerSelf self, BreakerTicket ticket, const SettlementPtr& payment) {
  const bool probe = !payment->id;
  if (probe) self->state.probing = true;
  self->request(self->state.connector, self->state.settings.answer_max, InquirePayment{payment})
      .then(
          [=](const RailAnswer& answer) {
            if (probe) self->state.probing = false;
            self->state.asked_in_vain = !probe && !healthy(answer);
            hear(self, ticket, payment, answer, 0);
            go_on(self);
          },
          [=](const caf::error&) {
            if (probe) self->state.probing = false;
          });
}

/// Takes the connector's answer to a call about this payment.
void hear(BreakerSelf self, BreakerTicket ticket, const Settlement& payment, const RailAnswer& answer,
          Micros took) {
  auto& state = self->state;
  if (answer.remembered) return hand_over(state, payment, answer);
  note(state, answer, ticket.kind, took);
  note_access(state, answer, ticket.kind, payment);
  if (answer.pause_s > 0) state.next_inquiry = state.settings.clock() + answer.pause_s * one_second;
  const bool question = ticket.kind == CallKind::question;
  if (healthy(answer)) {
    count_answer(state, ticket, payment);
    if (question) hand_over(state, payment, answer);
  } else if (answer.reached == Reached::held_back) {
    // Our own queues held it back. That says nothing about the bank, and was no trial.
    state.breaker.abandoned(ticket);
    if (!question) state.suspects.next_trial_at(payment, now(state));
  } else if (count_failure(state, ticket, payment, answer) == Blame::payment && question && !state.probing &&
             state.breaker.state() != BreakerState::OPEN && may_inquire(state)) {
    // The bank may fail on this one payment, or on all. An inquiry about no payment shows which.
    if (const auto probe = state.breaker.may_call(now(state), CallKind::question))
      ask_about(self, *probe, no_payment());
  }
  tell(state);
}

template <class Call>
void pass_on(BreakerSelf self, BreakerTicket ticket, const Call& call, CircuitBreakerState::Promise promise) {
  const Micros began = self->state.settings.clock();
  ++in_progress(self->state, ticket.kind);
  self->request(self->state.connector, self->state.settings.answer_max, call)
      .then(
          [=](RailAnswer& answer) mutable {
            --in_progress(self->state, ticket.kind);
            if (answer.about_us && ticket.kind == CallKind::payment && answer.reached == Reached::bank)
              answer.about_us = !self->state.suspects.refused_alone(call.settlement);
            hear(self, ticket, call.settlement, answer, self->state.settings.clock() - began);
            answer.in_outage = ticket.kind == CallKind::payment && !healthy(answer) && !answer.about_us &&
                               answer.reached != Reached::held_back &&
                               self->state.suspects.is_in_outage(call.settlement, seems_down(answer));
            promise.deliver(std::move(answer));
            go_on(self);
          },
          [=](const caf::error&) mutable {
            // The connector also answers when its bank does not. So this error says nothing about the bank.
            --in_progress(self->state, ticket.kind);
            self->state.breaker.abandoned(ticket);
            promise.deliver(own_answer(Outcome::unknown, "no_answer", say_rail("connector_mute")));
            go_on(self);
          });
}

/// Free places at the bank, without those that are kept for a settlement.
int free_places(CircuitBreakerState& state) {
  return state.breaker.room(now(state)) - static_cast<int>(state.expected.size());
}

void begin_sends(BreakerSelf self) {
  auto& state = self->state;
  if (state.sends.empty()) return;
  if (const auto why = state.settings.sends_stopped(); !why.empty() && !mutant("send_without_lease")) {
    for (auto& [payment, promise] : std::exchange(state.sends, {}))
      promise.deliver(held_back("sends_stopped", verbatim(why)));
    return;
  }
  while (!state.sends.empty()) {
    auto& [payment, promise] = state.sends.front();
    // The last check before the connector gets the payment. After `not_after`, another process may own the
    // ledger.
    if (state.settings.clock() > payment.not_after) {
      promise.deliver(held_back("rail_busy", say_rail("held_back_busy", state.settings.connector)));
    } else if (const auto ticket = free_places(state) > 0
                                       ? state.breaker.may_call(now(state), CallKind::payment)
                                       : std::nullopt) {
      pass_on(self, *ticket, payment, promise);
    } else if (state.breaker.state() != BreakerState::CLOSED) {
      promise.deliver(paused(state, payment.settlement));
    } else {
      return;
    }
    state.sends.pop_front();
  }
}

void begin_inquiries(BreakerSelf self) {
  auto& state = self->state;
  for (; !state.inquiries.empty(); state.inquiries.pop_front()) {
    auto& [waiter, not_after] = state.inquiries.front();
    const bool too_old = state.settings.clock() > not_after;
    if (!too_old && state.asking >= state.settings.inquiries_max) return;
    if (too_old || !may_inquire(state))
      waiter.promise.deliver(RailAnswer{.code = "not_asked", .reached = Reached::held_back, .pause_s = 1});
    else if (const auto ticket = state.breaker.may_call(now(state), CallKind::question))
      pass_on(self, *ticket, InquirePayment{waiter.settlement}, waiter.promise);
    else
      waiter.promise.deliver(
          RailAnswer{.outcome = Outcome::unknown,
                     .code = "breaker_open",
                     .detail = state.settings.connector + " was not asked: " +
                               (state.inquiries_locked_out.since != 0 ? "our access has failed for "
                                                                      : "it has not answered for ") +
                               seconds_since(state),
                     .reached = Reached::held_back});
  }
}

void let_go(CircuitBreakerState::Waiter& waiter) {
  waiter.promise.deliver(RailAnswer{.outcome = Outcome::completed});
}

/// Asks the bank about one payment in doubt or, if there is none, about one that waits. A bank may fail on
/// some payments only. So it takes a different one each time, and after a failure it asks about no payment.
void ask_the_bank(BreakerSelf self) {
  auto& state = self->state;
  const auto& whom = !state.doubts.empty() ? state.doubts : !state.line.empty() ? state.line : state.aside;
  if (whom.empty() || !state.settings.breaker.answers_questions) return;
  const auto ticket = state.breaker.may_call(now(state), CallKind::question);
  if (!ticket) return;
  if (std::exchange(state.asked_in_vain, false)) return ask_about(self, *ticket, no_payment());
  auto next = whom.upper_bound(state.last_asked);
  if (next == whom.end()) next = whom.begin();
  state.last_asked = next->first;
  ask_about(self, *ticket, next->second.settlement);
}

void look_soon(BreakerSelf self) {
  auto& state = self->state;
  if (state.looks) return;
  if (state.line.empty() && state.aside.empty() && state.doubts.empty() && state.expected.empty() &&
      state.sends.empty())
    return;
  state.looks = true;
  auto pause = usual_look;
  if (state.breaker.state() == BreakerState::OPEN)
    pause = std::clamp(
        std::chrono::duration_cast<std::chrono::microseconds>(state.breaker.next_question() - now(state)),
        shortest_look, usual_look);
  else if (!state.line.empty() && !state.settings.sends_stopped().empty())
    pause = stopped_look;
  self->delayed_send(self, pause, LookAtRail{});
}

/// True if the settlement ended while it waited, because people cancelled it.
bool has_ended(CircuitBreakerState::Waiter waiter) {
  const caf::response_promise& promise = waiter.promise;
  const auto* settlement = caf::actor_cast<caf::abstract_actor*>(promise.source());
  return settlement && settlement->getf(caf::abstract_actor::is_terminated_flag);
}

/// The settlement that gets the next place. A trial goes to the payment that is most likely to pass it.
CircuitBreakerState::Line::iterator next_in_line(CircuitBreakerState& state) {
  auto& line = state.line;
  const auto time = now(state);
  const Suspects& suspects = state.suspects;
  while (!line.empty() && !suspects.may_send(line.begin()->second.settlement, time))
    state.aside.insert(line.extract(line.begin()));
  if (line.empty()) return line.end();
  const Settlement& first = line.begin()->second.settlement;
  const bool closed = state.breaker.state() == BreakerState::CLOSED;
  if (closed && !suspects.stalled(first)) return line.begin();
  const auto doubts = [&](const Settlement& one) {
    // In CLOSED the trial is that of the first payment's bank. Else it is the connector's.
    const bool unfit = closed ? far_bank(one.order) != far_bank(first.order) : !suspects.may_send(one, time);
    return std::tuple(unfit, suspects.stalled(one), suspects.failures_of(one));
  };
  return std::min_element(line.begin(), line.end(), [&](const auto& a, const auto& b) {
    return doubts(a.second.settlement) < doubts(b.second.settlement);
  });
}

/// Gives free places to the settlements in the line. They go before newer payments.
void call_the_line(BreakerSelf self) {
  auto& state = self->state;
  if (state.line.empty() || !state.settings.sends_stopped().empty()) return;
  for (int places = free_places(state); places > 0;) {
    const auto next = next_in_line(state);
    if (next == state.line.end()) return;
    if (!has_ended(next->second)) {
      state.expected[next->first.id] = state.settings.clock() + place_is_kept.count();
      state.suspects.next_trial_at(next->second.settlement, now(state) + state.settings.breaker.timeout);
      let_go(next->second);
      --places;
    }
    state.line.erase(next);
  }
}

/// Call after every change: it starts all calls that are possible now.
void go_on(BreakerSelf self) {
  auto& state = self->state;
  const auto time = state.settings.clock();
  std::erase_if(state.expected, [&](const auto& one) { return one.second < time; });
  call_the_line(self);
  begin_sends(self);
  begin_inquiries(self);
  if (state.breaker.answers_questions())
    for (auto& [place, waiter] : std::exchange(state.doubts, {})) let_go(waiter);
  if (state.breaker.state() == BreakerState::OPEN && now(state) >= state.breaker.next_question())
    ask_the_bank(self);
  look_soon(self);
}

void forget_failures(CircuitBreakerState& state) {
  state.breaker.reset();
  state.suspects = Suspects(state.settings.breaker);
  state.payments_locked_out = {};
  state.inquiries_locked_out = {};
  state.checked_at = 0;
  state.check_failed = false;
  state.line.merge(state.aside);
  tell(state);
}

HealthReport health_of(const CircuitBreakerState& state) {
  const auto condition = condition_of(status_of(state));
  std::string words;
  if (condition.state == ConnectorState::working)
    words = "answers;";
  else if (condition.state == ConnectorState::recovering)
    words = "answers again after " + seconds_since(state) + ", and gets payments one by one;";
  else if (condition.state == ConnectorState::silent && condition.outage())
    words = "no answer for " + seconds_since(state) + ": payments are paused;";
  else
    words = (condition.outage() ? condition.cause : condition.text).in(Lang::en);
  const auto waiting = state.line.size() + state.aside.size() + state.sends.size();
  words += ' ' + std::to_string(waiting) + " payments wait for it";
  // Only new orders can end a recovery, so an idle connector would raise its alert all night.
  const bool is_well = condition.state == ConnectorState::working ||
                       (condition.state == ConnectorState::recovering && waiting == 0);
  return {.ready = true, .items = {{"rail:" + state.settings.connector, is_well, words}}};
}
}  // namespace

BreakerActor::behavior_type circuit_breaker(BreakerSelf self, ConnectorActor connector,
                                            CircuitBreakerSettings settings) {
  auto& state = self->state;
  state.connector = std::move(connector);
  state.breaker = Breaker(settings.breaker);
  state.suspects = Suspects(settings.breaker);
  state.settings = std::move(settings);
  state.told = state.settings.last_state();
  state.breaker.resume(state.told, now(state));
  if (state.told != BreakerState::CLOSED) {
    state.status.since = state.settings.wall();
    state.status.failure = say_rail("failed_before_restart");
  }
  return {
      [=](ChangeBreaker& change) {
        auto& s = self->state;
        s.settings = std::move(change.settings);
        s.breaker.change(s.settings.breaker);
        s.suspects.change(s.settings.breaker);
        s.breaker.ask_at_once(now(s));
        go_on(self);
      },
      [=](const ResetBreaker&) {
        forget_failures(self->state);
        go_on(self);
      },
      [=](const SendPayment& payment) -> caf::result<RailAnswer> {
        auto& s = self->state;
        const bool promised = !s.expected.empty() && s.expected.erase(payment.settlement->id) > 0;
        if (!promised && s.suspects.stalled(payment.settlement)) return paused(s, payment.settlement);
        auto promise = self->make_response_promise<RailAnswer>();
        if (promised)
          s.sends.emplace_front(payment, promise);
        else
          s.sends.emplace_back(payment, promise);
        // Use the place that was kept for this payment before `go_on` gives it to the line.
        if (promised || s.line.empty()) begin_sends(self);
        if (!s.line.empty() || !s.sends.empty()) go_on(self);
        return promise;
      },
      [=](const InquirePayment& inquiry) -> caf::result<RailAnswer> {
        auto& s = self->state;
        auto promise = self->make_response_promise<RailAnswer>();
        s.inquiries.push_back(
            {{inquiry.settlement, promise}, s.settings.clock() + micros(s.settings.answer_max)});
        begin_inquiries(self);
        return promise;
      },
      [=](const AwaitRail& request) -> caf::result<RailAnswer> {
        auto& s = self->state;
        auto promise = self->make_response_promise<RailAnswer>();
        const Settlement& one = request.settlement;
        auto& queue = request.to_ask ? s.doubts : s.line;
        // Replaces an earlier request of the same settlement: nothing waits for that one any more.
        const auto place = place_of(one);
        s.aside.erase(place);
        if (!request.to_ask && !s.suspects.suspected(one)) s.breaker.try_another(now(s));
        queue.insert_or_assign(place, CircuitBreakerState::Waiter{request.settlement, promise});
        go_on(self);
        return promise;
      },
      [=](const ReadHealth&) {
        auto& s = self->state;
        for (auto* line : {&s.line, &s.aside})
          std::erase_if(*line, [](const auto& one) { return has_ended(one.second); });
        return health_of(s);
      },
      [=](const LookAtRail&) {
        auto& s = self->state;
        s.looks = false;
        s.line.merge(s.aside);
        go_on(self);
      },
      [=](const ReadRail&) {
        self->state.suspects.forget_old(now(self->state));  // actors/rails/bank_watch asks once a second
        return status_of(self->state);
      },
      [=](const CheckRail& check) -> caf::result<RailAnswer> {
        auto& s = self->state;
        if (!s.settings.breaker.answers_questions)
          return RailAnswer{.code = "cannot_ask",
                            .detail = s.settings.connector + " cannot be asked about payments",
                            .reached = Reached::held_back};
        if (s.checked_at == 0) s.checked_at = s.settings.wall();
        s.breaker.ask_at_once(now(s));
        const auto ticket = s.breaker.may_call(now(s), CallKind::question);
        ensure(ticket.has_value(), "an inquiry that need not wait may go");
        auto promise = self->make_response_promise<RailAnswer>();
        pass_on(self, *ticket, InquirePayment{check.settlement, true}, promise);
        return promise;
      },
  };
}
}  // namespace settled
