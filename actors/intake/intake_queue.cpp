#include "actors/intake/intake_parts.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/windows.hpp"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <unordered_set>

namespace settled {
namespace {

/// `at`: 0 means the current time.
WindowAnswer window_at(IntakeState& state, Currency currency, Method method, Micros at = 0,
                       std::optional<Date> not_before = std::nullopt) {
  return state.judge.window(
      {currency, method, (at != 0 ? at : state.settings.clock()) / one_second, not_before}, state.rules,
      *state.settings.policy, state.settings.zone_offset);
}

ReleaseWaiting::Gate gate_of(Currency currency, Method method, const WindowAnswer& window) {
  return {.currency = currency,
          .method = method,
          .open = window.state == WindowState::open,
          .opens_at = window.opens_at * one_second,
          .next_cut_off = window.next_cut_off * one_second,
          .value_date = to_string(window.value_date),
          .reason = window.reason};
}

/// One for each currency and method of a waiting order.
WindowGates gates_now(IntakeState& state) {
  WindowGates gates;
  if (!state.rules_known) return gates;
  for (const auto& [currency, method, date] : state.waiting_for)
    if (gates.empty() || gates.back().currency != currency || gates.back().method != method)
      gates.push_back(gate_of(currency, method, window_at(state, currency, method)));
  return gates;
}

caf::result<RecordsFound> decide_recovery(IntakeSelf self, const DecideRecord& approval) {
  auto promise = self->make_response_promise<RecordsFound>();
  self->request(self->state.settings.ledger, caf::infinite, DecideRecovery{approval})
      .then(
          [=](RecoveryDecided& decided) mutable {
            ended_in_ledger(self->state,
                            decided.ended);  // the next look at the queue counts what still waits
            promise.deliver(std::move(decided.record));
          },
          [=](caf::error& why) mutable {
            promise.deliver(std::move(why));
            take_up(self);  // it may have been recorded, and its answer lost
          });
  return promise;
}

/// `bank_is_full`: a place at the bank may be free very soon.
void look_soon(IntakeSelf self, bool bank_is_full = false) {
  auto& state = self->state;
  if (state.looking) return;
  state.looking = true;
  self->delayed_send(self, bank_is_full ? state.settings.look_every / 10 : state.settings.look_every,
                     LookAtQueue{});
}

/// Why this change is not allowed; empty if it is.
std::vector<Refusal> wrong_with(const IntakeState& state, const ChangeRules& request) {
  if (request.put_window) return problems(state.rules, *request.put_window, state.settings.zone_offset);
  if (request.put_calendar) return problems(state.rules, *request.put_calendar);
  const Calendar* calendar = find_calendar(state.rules.calendars, request.calendar);
  if (!request.put_holiday || !calendar) return {};
  if (const auto known = holiday_on(*calendar, *request.put_holiday->date))
    return {{Errc::invalid_value, "/date", say_window("holiday_exists", to_string(known->date), known->name),
             say_window("another_day")}};
  Calendar with = *calendar;
  with.rules.push_back(*request.put_holiday);
  return problems(with);
}

/// `then` follows the first try, whatever comes of it.
void load_rules_and(IntakeSelf self, const std::function<void()>& then) {
  self->request(self->state.settings.ledger, caf::infinite, ReadRules{})
      .then(
          [=](RulesFound& found) {
            self->state.rules = std::move(found.rules);
            self->state.judge.rules_changed();
            self->state.rules_known = true;
            if (self->state.waiting > 0) look_soon(self);
            plan_queue(self);
            then();
          },
          // The ledger writer is restarting. Until it answers, it could not record an order either.
          [=](const caf::error&) {
            self->delayed_send(self, std::chrono::milliseconds(200), LoadRules{});
            then();
          });
}
}  // namespace

void load_rules(IntakeSelf self) {
  load_rules_and(self, [] {});
}

bool note_waiting(IntakeSelf self, const Settlement& s) {
  if (!holds_nothing(s.status)) return false;
  auto& state = self->state;
  state.waiting_for.emplace(s.order.amount.currency, s.order.method, s.order.settlement_date);
  look_soon(self);
  return true;
}

void look_at_queue(IntakeSelf self) {
  auto& state = self->state;
  if (!state.rules_known || state.waiting == 0) {  // `load_rules` looks again when it has them
    state.looking = false;
    if (state.waiting == 0 && state.being_recorded == 0) state.waiting_for.clear();
    return;
  }
  ReleaseWaiting request{.gates = gates_now(state)};
  // Twice as many as the bank takes at once, so that the next ones are ready when it has finished some.
  follow_rails(state);
  for (std::size_t i = 0; i < state.settings.rails.size(); ++i) {
    if (!state.settings.rails[i]) continue;
    if (state.settings.rules[i].wallets) {  // most of its load waits for customers, and not for the operator
      request.rooms.push_back(
          {state.settings.rules[i].connector,
           static_cast<std::int64_t>(std::min(room_on(state, i), state.settings.rails[i]->payments_max))});
    } else if (state.settings.rules[i].terms.takes_files) {  // its load waits for verdicts
      request.rooms.push_back(
          {state.settings.rules[i].connector, static_cast<std::int64_t>(room_on(state, i))});
    } else if (!state.settings.rules[i].on_us) {
      const auto most = static_cast<std::int64_t>(2 * state.settings.rails[i]->payments_max);
      request.rooms.push_back(
          {state.settings.rules[i].connector, most - static_cast<std::int64_t>(state.in_flight.load()[i])});
    }
  }
  self->request(state.settings.ledger, caf::infinite, std::move(request))
      .then(
          [=](const Released& released) {
            auto& s = self->state;
            s.looking = false;
            for (const auto& one : released.started)
              if (!s.in_flight.has_actor(one->id)) start(self, one, Start::fresh);
            ended_in_ledger(s, released.ended);
            for (const SettlementPtr& next : released.successors) take_up_next(self, next);
            s.waiting = released.still_waiting;
            if (released.still_waiting > 0) look_soon(self, released.bank_is_full);
          },
          [=](const caf::error&) {
            self->state.looking = false;
            look_soon(self);
            take_up(self);  // what was released may have been recorded, and its answer lost
          });
}

void plan_queue(IntakeSelf self) {
  auto& state = self->state;
  if (!state.rules_known || state.waiting_for.empty()) return;
  ReleaseWaiting request{.gates = {}, .plan = true};
  for (const auto& [currency, method, date] : state.waiting_for) {
    const auto window = window_at(state, currency, method, 0, date_from(date));
    if (window.state == WindowState::none) continue;  // its time may still come by another change
    request.gates.push_back(gate_of(currency, method, window));
    request.gates.back().settlement_date = date;
  }
  self->request(state.settings.ledger, caf::infinite, std::move(request))
      .then([=](const Released&) { look_soon(self); },
            [=](const caf::error&) { take_up(self); });  // which plans anew
}

void ended_in_ledger(IntakeState& state, const std::vector<SettlementPtr>& settlements) {
  for (const auto& one : settlements) {
    state.recovery.ended(one->id);
    state.settings.on_ended(one);
  }
}

caf::result<NettingBooked> book_netting(IntakeSelf self, BookNetting& request) {
  auto& state = self->state;
  if (!request.by_window) return self->delegate(state.settings.ledger, std::move(request));
  // A restored ledger may show as waiting what a bank has executed since. That money must not move a second
  // time.
  if (std::any_of(state.settings.rails.begin(), state.settings.rails.end(),
                  [](const auto& rail) { return rail && rail->recovering(); }))
    return NettingBooked{.refusal = {Errc::illegal_transition, "", say_decision("no_netting_in_quarantine"),
                                     say_decision("after_quarantine")}};
  auto promise = self->make_response_promise<NettingBooked>();
  self->request(state.settings.ledger, caf::infinite, request)
      .then(
          [=](NettingBooked& booked) mutable {
            auto& s = self->state;
            ended_in_ledger(s, booked.ended);
            s.waiting -= std::min(s.waiting, static_cast<std::int64_t>(booked.ended.size()));
            promise.deliver(std::move(booked));
          },
          [=](caf::error& why) mutable {
            promise.deliver(std::move(why));
            take_up(self);  // it may have been recorded, and its answer lost
          });
  return promise;
}

caf::result<RulesFound> change_rules(IntakeSelf self, const ChangeRules& request) {
  auto wrong = wrong_with(self->state, request);
  if (!wrong.empty()) return RulesFound{{}, std::move(wrong.front())};
  auto promise = self->make_response_promise<RulesFound>();
  self->request(self->state.settings.ledger, caf::infinite, request)
      .then(
          [=](RulesFound& found) mutable {
            self->state.rules = found.rules;
            self->state.judge.rules_changed();
            plan_queue(self);
            promise.deliver(std::move(found));
          },
          [=](caf::error& why) mutable {
            promise.deliver(std::move(why));
            self->state.rules_known = false;
            load_rules(self);  // it may have been recorded all the same
          });
  return promise;
}

caf::result<RecordsFound> decide_record(IntakeSelf self, const DecideRecord& request) {
  if (request.approve && is_decided_by_recovery(request.kind)) return decide_recovery(self, request);
  // Whoever has the answer may order at once, and that order must meet the new windows.
  auto promise = self->make_response_promise<RecordsFound>();
  self->request(self->state.settings.ledger, caf::infinite, request)
      .then(
          [=](RecordsFound& found) {
            load_rules_and(
                self, [promise, found = std::move(found)]() mutable { promise.deliver(std::move(found)); });
          },
          [=](caf::error& why) mutable {
            promise.deliver(std::move(why));
            load_rules(self);  // it may have been recorded all the same
          });
  return promise;
}

std::string calendars_to_look_at(const IntakeState& state) {
  if (state.settings.policy->windows_always_open) return {};
  constexpr std::chrono::days ahead{90};  // announcements are expected by then
  const std::chrono::sys_seconds now{std::chrono::seconds{state.settings.clock() / one_second}};
  const std::chrono::year_month_day then{std::chrono::floor<std::chrono::days>(now) + ahead};
  const int year = static_cast<int>(then.year());
  std::string names;
  for (const Calendar& calendar : state.rules.calendars)
    if (lacks_announced_days(calendar, year)) names += (names.empty() ? "" : ", ") + calendar.name;
  return names.empty() ? names : "no announced holidays of " + std::to_string(year) + " yet: " + names;
}

WindowFound read_window(IntakeState& state, const ReadWindow& question) {
  return {window_at(state, question.currency, question.method, question.at)};
}

SessionsFound read_sessions(IntakeState& state, const ReadSessions& question) {
  SessionsFound found;
  const Micros now = state.settings.clock();
  for (const Currency currency : question.currencies) {
    const auto [entry, fresh] = found.sessions.try_emplace(currency);
    for (Micros at = now; fresh && at < now + one_week;) {
      auto session = window_at(state, currency, Method::LOCAL_ACH, at);
      if (session.state == WindowState::none || session.next_cut_off * one_second <= at) break;
      at = session.next_cut_off * one_second;
      entry->second.push_back(std::move(session));
    }
  }
  return found;
}
}  // namespace settled
