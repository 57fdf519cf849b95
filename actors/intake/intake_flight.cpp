#include "actors/intake/intake_parts.hpp"
#include "domain/settlements/kinds.hpp"
#include "telemetry/failpoint.hpp"

#include <algorithm>

namespace settled {

void follow_rails(IntakeState& state) {
  auto now = state.settings.rails_now();
  if (now == state.rails_seen || now->rules.size() < state.settings.rules.size())
    return;  // fewer: the process ends
  state.settings.rules = now->rules;
  state.settings.rails = now->contexts;
  state.in_flight.grow_to(now->rules.size());
  state.rails_seen = std::move(now);
}

std::size_t rail_of(const IntakeState& state, const Settlement& s) {
  const auto& rules = state.settings.rules;
  const auto at = std::find_if(rules.begin(), rules.end(),
                               [&](const RailRule& rule) { return rule.connector == s.connector; });
  return static_cast<std::size_t>(at - rules.begin());
}

std::shared_ptr<const SettlementContext> context_of(const IntakeState& state, const Settlement& s) {
  const auto rail = rail_of(state, s);
  return rail < state.settings.rails.size() ? state.settings.rails[rail] : nullptr;
}

const std::string& sharer_of(const SettlementOrder& order) {
  return among_banks(order) ? order.payer.bank : order.owner;
}

std::size_t room_on(const IntakeState& state, std::size_t rail) {
  return room_on_rail(state.settings.rules, state.in_flight.load(), rail, state.settings.in_flight_max);
}

namespace {
void park(IntakeSelf self, SettlementId id) {
  auto& state = self->state;
  state.in_flight.park(id);
  state.recovery.asked(id);
  // No actor asks its bank now. If the payment may have left, its outcome is recorded as unknown, so that it
  // has an age and a place in the work list. If it did not leave, the ledger refuses this step, and only
  // health shows it.
  self->request(state.settings.ledger, caf::infinite, AdvanceSettlement{.id = id, .path = {Event::doubt}})
      .then([](const SettlementFound&) {}, [](const caf::error&) {});
}
}  // namespace

void start(IntakeSelf self, const SettlementPtr& s, Start how) {
  auto& state = self->state;
  follow_rails(state);
  state.in_flight.add(s->id, rail_of(state, s), sharer_of(s->order));
  const auto context = context_of(state, s);
  if (!context) {
    state.settings.on_without_connector(s->id,
                                        "its connector " + s->connector + " is not configured any more");
    return park(self, s->id);
  }
  const auto actor = self->spawn(settlement, context, caf::actor_cast<IntakeActor>(self), s, how);
  self->monitor(actor);
  state.in_flight.set_actor(s->id, actor, how == Start::fresh ? Phase::working : Phase::queued);
}

void begin_inquiries(IntakeSelf self) {
  auto& table = self->state.in_flight;
  while (table.count(Phase::inquiring) < self->state.settings.asking_at_once) {
    const auto next = table.next_inquiry();
    if (!next) return;
    self->send(table.actor_of(*next), NextStep{});
  }
}

void asked(IntakeSelf self, const AskedOnce& one) {
  auto& state = self->state;
  if (one.done) state.recovery.asked(one.id);
  state.in_flight.inquired(one.id);
  begin_inquiries(self);
  report_recovered(self);
}

void now_ready(IntakeSelf self) {
  if (std::exchange(self->state.ready, true)) return;
  self->state.settings.on_ready();
}

void report_recovered(IntakeSelf self) {
  auto& state = self->state;
  if (!state.recovery.can_end()) return;
  now_ready(self);
  state.recovery.end(state.settings.clock());
  state.settings.on_recovered(recovery_report(state));
}

RecoveryReport recovery_report(const IntakeState& state) {
  RecoveryReport report = state.recovery.report();
  report.parked = static_cast<std::int64_t>(state.in_flight.count(Phase::parked));
  return report;
}

namespace {
/// What the ledger has in flight, after the question of `take_up`.
void compare(IntakeSelf self, const InFlight& ledger) {
  auto& state = self->state;
  const bool at_start = !state.recovery.loaded();
  if (at_start) self->delayed_send(self, state.settings.recovery_wait, RecoveryWaited{});
  std::unordered_set<SettlementId> open;
  state.waiting = 0;
  for (const SettlementPtr& one : ledger.settlements) {
    open.insert(one->id);
    state.waiting += holds_nothing(one->status);
    const auto known = state.in_flight.all().find(one->id);
    if (known != state.in_flight.all().end() &&
        (known->second.phase != Phase::to_start || known->second.not_before > self->clock().now()))
      continue;
    if (at_start) state.recovery.take_up(one);
    if (note_waiting(self, one)) continue;
    start(self, one, Start::recovered);
  }
  // An actor may have failed after the end of its settlement was recorded.
  std::vector<SettlementId> over;
  for (const auto& [id, one] : state.in_flight.all())
    if (!one.actor && !open.contains(id)) over.push_back(id);
  for (const SettlementId id : over) {
    state.in_flight.remove(id);
    state.recovery.ended(id);
  }
  plan_queue(self);
  state.recovery.all_taken_up();
  begin_inquiries(self);
  report_recovered(self);
}
}  // namespace

void take_up(IntakeSelf self) {
  auto& state = self->state;
  if (state.taking_up != TakingUp::no) {
    state.taking_up = TakingUp::and_once_more;
    return;
  }
  state.taking_up = TakingUp::yes;
  self->request(state.settings.ledger, caf::infinite, ReadInFlight{})
      .then(
          [=](const InFlight& ledger) {
            const auto was = std::exchange(self->state.taking_up, TakingUp::no);
            failpoint("takeover_between_take_and_recover");
            compare(self, ledger);
            if (was == TakingUp::and_once_more) take_up(self);
          },
          [=](const caf::error&) {
            self->state.taking_up = TakingUp::no;
            self->delayed_send(self, std::chrono::milliseconds(200), TakeUp{});
          });
}

void take_up_next(IntakeSelf self, const SettlementPtr& next) {
  if (!next->id) return take_up(self);
  if (note_waiting(self, next))
    ++self->state.waiting;
  else if (!self->state.in_flight.has_actor(next->id))
    start(self, next, Start::fresh);
}

void ended(IntakeSelf self, const caf::down_msg& down) {
  auto& state = self->state;
  const auto id = state.in_flight.actor_ended(down.source);
  if (!id) return;
  state.recovery.asked(*id);
  begin_inquiries(self);  // it may have been inquiring
  if (!down.reason || down.reason == caf::exit_reason::normal) {
    state.in_flight.remove(*id);
    state.recovery.ended(*id);
    return report_recovered(self);
  }
  const auto why = self->system().render(down.reason);
  const auto pause = state.in_flight.add_failure(*id, state.settings.restarts, self->clock().now());
  state.settings.on_failure(*id, why, !pause);
  if (!pause)
    park(self, *id);
  else if (pause->count() > 0)
    self->delayed_send(self, *pause, TakeUp{});
  take_up(self);  // also when it is parked: its last step may have been its end
  report_recovered(self);
}

}  // namespace settled
