#include "actors/circuit_breaker.hpp"

#include "telemetry/mutant.hpp"

#include <algorithm>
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
/// accept. No answer, 5xx and 429 do not.
bool healthy(const RailAnswer& answer) {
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

void judge(CircuitBreakerState& state, BreakerTicket ticket, const RailAnswer& answer) {
  const bool answered = healthy(answer);
  if (answer.pause_s > 0) state.next_inquiry = state.settings.clock() + answer.pause_s * one_second;
  if (answered)
    state.breaker.succeeded(ticket, now(state));
  else if (answer.reached == Reached::held_back)
    state.breaker.abandoned(ticket);  // held back by our own queues: this says nothing about the bank
  else
    state.breaker.failed(ticket, now(state));
  if (mutant("health_closes_breaker") && answered && ticket.kind == CallKind::question)
    state.breaker = Breaker(state.settings.breaker);
  tell(state);
}

/// For people: what the bank has answered, and how fast.
void note(CircuitBreakerState& state, const RailAnswer& answer, CallKind kind, Micros took) {
  const Micros at = state.settings.wall();
  if (healthy(answer)) {
    state.status.last_answer_at = at;
    if (kind == CallKind::question) return;
    state.answered.push_back({at, took});
    if (state.answered.size() > answers_max) state.answered.pop_front();
  } else if (answer.reached != Reached::held_back) {
    state.status.failed_at = at;
    state.status.failure = answer.detail.empty() ? answer.code : answer.detail;
    state.failures.push_back(at);
    while (state.failures.front() < at - failures_count_for.count()) state.failures.pop_front();
  }
}

RailStatus status_of(const CircuitBreakerState& state) {
  RailStatus status = state.status;
  const Micros wall = state.settings.wall();
  const auto ago = [&](Breaker::Time then) {
    return std::chrono::duration_cast<std::chrono::microseconds>(now(state) - then).count();
  };
  status.breaker = state.breaker.state();
  if (status.breaker == BreakerState::OPEN) {
    status.since = wall - ago(state.breaker.opened_at());
    status.next_check_at = std::max(wall, wall - ago(state.breaker.next_question()));
  }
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

RailAnswer held_back(std::string code, std::string detail) {
  return {.outcome = Outcome::not_sent,
          .code = std::move(code),
          .detail = std::move(detail),
          .reached = Reached::held_back};
}

std::string seconds_since(const CircuitBreakerState& state) {
  return std::to_string((now(state) - state.breaker.opened_at()) / 1s) + " s";
}

RailAnswer bank_is_away(const CircuitBreakerState& state) {
  // These words are recorded and shown later, so they name no duration.
  return held_back("breaker_open", state.settings.connector + " did not answer");
}

void go_on(BreakerSelf self);

std::int64_t& in_progress(CircuitBreakerState& state, CallKind kind) {
  return kind == CallKind::payment ? state.status.in_progress : state.asking;
}

template <class Call>
void pass_on(BreakerSelf self, BreakerTicket ticket, const Call& call, CircuitBreakerState::Promise promise) {
  const Micros began = self->state.settings.clock();
  ++in_progress(self->state, ticket.kind);
  self->request(self->state.connector, self->state.settings.answer_max, call)
      .then(
          [=](RailAnswer& answer) mutable {
            --in_progress(self->state, ticket.kind);
            note(self->state, answer, ticket.kind, self->state.settings.clock() - began);
            judge(self->state, ticket, answer);
            promise.deliver(std::move(answer));
            go_on(self);
          },
          [=](const caf::error&) mutable {
            // The connector also answers when its bank does not. So this error says nothing about the bank.
            --in_progress(self->state, ticket.kind);
            self->state.breaker.abandoned(ticket);
            promise.deliver(RailAnswer{
                .outcome = Outcome::unknown, .code = "no_answer", .detail = "the connector did not answer"});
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
  if (const auto why = state.settings.sends_stopped(); !why.empty()) {
    for (auto& [payment, promise] : std::exchange(state.sends, {}))
      promise.deliver(held_back("sends_stopped", why));
    return;
  }
  while (!state.sends.empty()) {
    auto& [payment, promise] = state.sends.front();
    // The last check before the connector gets the payment. After `not_after`, another process may own the
    // ledger.
    if (state.settings.clock() > payment.not_after) {
      promise.deliver(held_back("rail_busy", state.settings.connector + " has as many payments as it takes"));
    } else if (const auto ticket = free_places(state) > 0
                                       ? state.breaker.may_call(now(state), CallKind::payment)
                                       : std::nullopt) {
      pass_on(self, *ticket, payment, promise);
    } else if (state.breaker.state() != BreakerState::CLOSED) {
      promise.deliver(bank_is_away(state));
    } else {
      return;
    }
    state.sends.pop_front();
  }
}

/// Counts an inquiry against the bank's limit. Those of one second may go at once.
bool may_inquire(CircuitBreakerState& state) {
  const Micros time = state.settings.clock();
  if (time < state.next_inquiry) return false;
  if (const auto limit = static_cast<Micros>(state.settings.inquiries_per_s); limit > 0)
    state.next_inquiry = std::max(state.next_inquiry, time - one_second + 1) + one_second / limit;
  return true;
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
      waiter.promise.deliver(RailAnswer{
          .outcome = Outcome::unknown,
          .code = "breaker_open",
          .detail =
              state.settings.connector + " was not asked: it has not answered for " + seconds_since(state),
          .reached = Reached::held_back});
  }
}

void let_go(CircuitBreakerState::Waiter& waiter) {
  waiter.promise.deliver(RailAnswer{.outcome = Outcome::completed});
}

/// Asks the bank about one payment in doubt or, if there is none, about one that waits. It takes a different
/// payment each time, because a bank may fail on a single one of them.
void ask_the_bank(BreakerSelf self) {
  auto& state = self->state;
  auto& whom = state.doubts.empty() ? state.line : state.doubts;
  if (whom.empty() || !state.settings.breaker.answers_questions) return;
  const auto ticket = state.breaker.may_call(now(state), CallKind::question);
  if (!ticket) return;
  auto next = whom.upper_bound(state.last_asked);
  if (next == whom.end()) next = whom.begin();
  state.last_asked = next->first;
  self->request(state.connector, state.settings.answer_max, InquirePayment{next->second.settlement})
      .then(
          [=](const RailAnswer& answer) {
            note(self->state, answer, CallKind::question, 0);
            judge(self->state, *ticket, answer);
            go_on(self);
          },
          [=](const caf::error&) { self->state.breaker.abandoned(*ticket); });
}

void look_soon(BreakerSelf self) {
  auto& state = self->state;
  if (state.looks) return;
  if (state.line.empty() && state.doubts.empty() && state.expected.empty() && state.sends.empty()) return;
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

/// Gives free places to the settlements in the line. They go before newer payments.
void call_the_line(BreakerSelf self) {
  auto& state = self->state;
  if (state.line.empty() || !state.settings.sends_stopped().empty()) return;
  for (int places = free_places(state); places > 0 && !state.line.empty();) {
    const auto first = state.line.begin();
    if (!has_ended(first->second)) {
      state.expected[first->first.id] = state.settings.clock() + place_is_kept.count();
      let_go(first->second);
      --places;
    }
    state.line.erase(first);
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

std::string words_for_operators(const CircuitBreakerState& state) {
  auto waiting = std::to_string(state.line.size() + state.sends.size()) + " payments wait for it";
  switch (state.breaker.state()) {
    case BreakerState::CLOSED:
      return "answers; " + waiting;
    case BreakerState::OPEN:
      return "no answer for " + seconds_since(state) + ": payments are paused; " + waiting;
    case BreakerState::HALF_OPEN:
      return "answers again after " + seconds_since(state) + ", and gets payments one by one; " + waiting;
  }
  return waiting;
}
}  // namespace

BreakerActor::behavior_type circuit_breaker(BreakerSelf self, ConnectorActor connector,
                                            CircuitBreakerSettings settings) {
  auto& state = self->state;
  state.connector = std::move(connector);
  state.breaker = Breaker(settings.breaker);
  state.settings = std::move(settings);
  return {
      [=](const SendPayment& payment) -> caf::result<RailAnswer> {
        auto& s = self->state;
        auto promise = self->make_response_promise<RailAnswer>();
        const bool promised = !s.expected.empty() && s.expected.erase(payment.settlement->id) > 0;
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
      [=](const AwaitRail& wish) -> caf::result<RailAnswer> {
        auto& s = self->state;
        auto promise = self->make_response_promise<RailAnswer>();
        const Settlement& one = wish.settlement;
        auto& queue = wish.to_ask ? s.doubts : s.line;
        // Replaces an earlier request of the same settlement: nothing waits for that one any more.
        const CircuitBreakerState::Place place{-static_cast<int>(one.order.priority), one.id};
        queue.insert_or_assign(place, CircuitBreakerState::Waiter{wish.settlement, promise});
        go_on(self);
        return promise;
      },
      [=](const ReadHealth&) {
        auto& s = self->state;
        std::erase_if(s.line, [](const auto& one) { return has_ended(one.second); });
        return HealthReport{.ready = true,
                            .items = {{"rail:" + s.settings.connector,
                                       s.breaker.state() == BreakerState::CLOSED, words_for_operators(s)}}};
      },
      [=](const LookAtRail&) {
        self->state.looks = false;
        go_on(self);
      },
      [=](const ReadRail&) { return status_of(self->state); },
      [=](const CheckRail& check) -> caf::result<RailAnswer> {
        auto& s = self->state;
        if (!s.settings.breaker.answers_questions)
          return RailAnswer{.code = "cannot_ask",
                            .detail = s.settings.connector + " cannot be asked about payments",
                            .reached = Reached::held_back};
        s.breaker.ask_at_once(now(s));
        const auto ticket = s.breaker.may_call(now(s), CallKind::question);
        ensure(ticket.has_value(), "an inquiry that need not wait may go");
        auto promise = self->make_response_promise<RailAnswer>();
        pass_on(self, *ticket, InquirePayment{check.settlement}, promise);
        return promise;
      },
  };
}
}  // namespace settled
