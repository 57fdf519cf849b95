#include "actors/intake/intake_parts.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/controls.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
Refusal bank_is_full(const IntakeState& state, std::size_t rail) {
  const auto& rules = state.settings.rules;
  return {Errc::overloaded, "",
          say_account("bank_full", state.in_flight.load()[rail],
                      rail < rules.size() ? verbatim(rules[rail].connector) : say_account("the_ledger"))};
}

/// The ledger will choose the way of a payment over operators, and of a payout. Until then it takes a place
/// where most are free.
std::size_t rail_for(const IntakeState& state, const SettlementOrder& order) {
  const auto& rules = state.settings.rules;
  std::size_t best = rules.size();
  if (!at_operators(order) && !from_treasury(order))
    return route(rules, order, state.settings.works).value_or(best);
  for (std::size_t i = 0; i < rules.size(); ++i)
    if (may_carry(rules[i], order) && (best == rules.size() || room_on(state, i) > room_on(state, best)))
      best = i;
  return best;
}

/// Connectors to operators that have no room for a new order of a participant with so many places.
std::vector<std::string> full_wallet_rails(const IntakeState& state, std::size_t own_places) {
  std::vector<std::string> full;
  const auto& rules = state.settings.rules;
  for (std::size_t i = 0; i < rules.size(); ++i)
    if (rules[i].wallets && room_on(state, i) <= own_places) full.push_back(rules[i].connector);
  return full;
}

/// After the ledger writer's answer: starts an actor for what is in flight, and counts what waits.
void take_over(IntakeSelf self, const Submissions& answer) {
  auto& state = self->state;
  for (const Submission& one : answer.results) {
    for (const SettlementPtr& slice : one.other_slices) take_up_next(self, slice);
    if (one.kind == Submission::Kind::accepted && final_status(one.settlement->status))
      state.settings.on_ended(one.settlement);
    if (one.kind == Submission::Kind::refused || final_status(one.settlement->status)) continue;
    if (note_waiting(self, one.settlement)) {
      state.waiting += one.kind == Submission::Kind::accepted;
      continue;
    }
    if (state.in_flight.has_actor(one.settlement->id)) continue;
    if (one.kind == Submission::Kind::accepted)
      start(self, one.settlement, Start::fresh);
    else
      take_up(self);  // a repeated order: it should be in flight, and it has no actor
  }
}

caf::result<Submissions> submit(IntakeSelf self, SubmitSettlements& call) {
  auto& state = self->state;
  if (!state.rules_known) return caf::make_error(caf::sec::runtime_error, "the house rules are being read");
  follow_rails(state);
  const auto& rules = state.settings.rules;
  const Micros now = state.settings.clock();
  OpenSettlements open{.caller = call.caller, .items = {}};
  open.items.reserve(call.orders.size());
  std::vector<std::pair<std::size_t, Submission>> full;           // place in the call
  std::vector<std::size_t> taken(state.in_flight.load().size());  // places, per rail
  const auto full_rails = full_wallet_rails(state, state.in_flight.places_of(call.caller.participant));
  std::vector<std::string> sharers;  // one for each place that an order of a participant has taken
  for (std::size_t i = 0; i < call.orders.size(); ++i) {
    NewSettlement& order = call.orders[i];
    order.order.purpose = without_card_numbers(std::move(order.order.purpose));
    order.order.metadata = json_without_card_numbers(std::move(order.order.metadata));
    const bool inside = needs_no_rail(order.order);
    if (order.order.method == Method::SEPA && order.order.payout.has_usual_method)
      order.order.method = method_within_reach(rules, order.order);
    const auto rail = order.arrival ? rail_of(state, {.connector = order.arrival->connector})
                                    : rail_for(state, order.order);
    auto admission =
        state.judge(order.order, state.rules, *state.settings.policy, now, state.settings.zone_offset);
    if (among_banks(order.order) && rail < rules.size() && rules[rail].terms.objection &&
        admission.refusal.code == Errc::ok)
      admission.refusal = rules[rail].terms.objection(order.order).value_or(Refusal{});
    // An order that waits for its window holds nothing, and takes no place.
    if (admission.reasons.empty()) {
      if (room_on(state, rail) == 0) {
        full.emplace_back(i, Submission{.refusal = bank_is_full(state, rail)});
        continue;
      }
      // A participant takes no more places than it leaves free, so the others always find some.
      if (!call.caller.participant.empty() && !inside && rail < rules.size()) {
        const auto& sharer = sharer_of(order.order);
        if (const auto own = state.in_flight.places_of(sharer); own >= room_on(state, rail)) {
          full.emplace_back(i, Submission{.refusal = {Errc::overloaded, "",
                                                      say_control("share_of_places", call.caller.participant,
                                                                  own, rules[rail].connector)}});
          continue;
        }
        state.in_flight.count_places(sharers.emplace_back(sharer), 1);
      }
      ++taken[rail];
      state.in_flight.take_place(rail);
    }
    order.order.settlement_date = admission.settlement_date;
    // Before it is recorded, because a change of the rules may follow it to the ledger writer.
    if (!admission.reasons.empty())
      state.waiting_for.emplace(order.order.amount.currency, order.order.method, order.order.settlement_date);
    const bool known = rail < rules.size();
    open.items.push_back({SettlementId{state.settings.ids()}, std::move(order),
                          inside  ? std::string(house_connector)
                          : known ? rules[rail].connector
                                  : "",
                          std::move(admission), inside || (known && rules[rail].on_us), full_rails});
  }
  const auto answer_with = [full = std::move(full)](Submissions& answer) {
    for (const auto& [place, refused] : full)  // in ascending order: each finds its place
      answer.results.insert(answer.results.begin() + static_cast<std::ptrdiff_t>(place), refused);
  };
  if (open.items.empty()) {
    Submissions answer;
    answer_with(answer);
    return answer;
  }
  ++state.being_recorded;
  const auto written = [self, taken = std::move(taken), sharers = std::move(sharers)] {
    auto& s = self->state;
    --s.being_recorded;
    s.in_flight.free_places(taken);
    for (const std::string& sharer : sharers) s.in_flight.count_places(sharer, -1);
  };
  auto promise = self->make_response_promise<Submissions>();
  // Without a time limit: a recorded settlement must get its actor, however late the answer comes. If the
  // ledger writer ends without an answer, `take_up` finds what it recorded.
  self->request(state.settings.ledger, caf::infinite, std::move(open))
      .then(
          [=](Submissions& answer) mutable {
            written();
            take_over(self, answer);
            answer_with(answer);
            promise.deliver(std::move(answer));
          },
          [=](caf::error& why) mutable {
            written();
            promise.deliver(std::move(why));
            take_up(self);
          });
  return promise;
}

void look_at_slowed(IntakeSelf self) {
  if (self->state.settings.orders_must_wait())
    return self->delayed_send(self, std::chrono::milliseconds(5), LookAtSlowed{});
  for (auto& [call, promise] : std::exchange(self->state.slowed, {})) {
    call.may_wait = false;
    promise.delegate(caf::actor_cast<IntakeActor>(self), std::move(call));
  }
}

caf::result<Submissions> submit_in_its_turn(IntakeSelf self, SubmitSettlements& call) {
  auto& slowed = self->state.slowed;
  if (!call.may_wait || (slowed.empty() && !self->state.settings.orders_must_wait()))
    return submit(self, call);
  if (slowed.empty()) self->send(self, LookAtSlowed{});
  return slowed.emplace_back(std::move(call), self->make_response_promise<Submissions>()).second;
}
}  // namespace

// The settlements do not monitor their intake instead: each monitor would leave data at the intake, and with
// it the settlement's memory, for as long as the intake lives.
IntakeState::~IntakeState() {
  for (const auto& [id, one] : in_flight.all())
    if (one.actor) caf::anon_send_exit(one.actor, caf::exit_reason::user_shutdown);
}

IntakeWithTimers::behavior_type intake(IntakeSelf self, IntakeSettings settings) {
  self->state.settings = std::move(settings);
  self->state.in_flight = InFlightTable(self->state.settings.rails.size());
  follow_rails(self->state);
  self->state.recovery = StartRecovery(self->state.settings.clock());
  self->set_down_handler([=](const caf::down_msg& down) { ended(self, down); });
  load_rules(self);
  take_up(self);
  return {
      [=](SubmitSettlements& call) { return submit_in_its_turn(self, call); },
      [=](const LookAtSlowed&) { look_at_slowed(self); },
      [=](const AwaitSettlement& wish) -> caf::result<SettlementFound> {
        const auto actor = self->state.in_flight.actor_of(wish.id);
        if (!actor) return SettlementFound{};
        return self->delegate(actor, wish);
      },
      [=](const AskedOnce& one) { asked(self, one); },
      [=](const SettlementFollows& chain) { take_up_next(self, chain.next); },
      [=](const LookAtQueue&) { look_at_queue(self); },
      [=](const RecoveryWaited&) { now_ready(self); },
      [=](const TakeUp&) { take_up(self); },
      [=](const KillOneChild&) {
        for (const auto& [id, one] : self->state.in_flight.all())
          if (one.actor) return self->send_exit(one.actor, caf::exit_reason::kill);
      },
      [=](const LoadRules&) { load_rules(self); },
      [=](const ApproveAction& request) { return approve(self, request); },
      [=](const CancelSettlement& request) { return cancel(self, request); },
      [=](const ProveByStatement& request) { return prove(self, request); },
      [=](const TellFacts& request) { return tell_facts(self, request); },
      [=](const ChangeRules& request) { return change_rules(self, request); },
      [=](const DecideRecord& request) { return decide_record(self, request); },
      [=](const ReadSessions& question) { return read_sessions(self->state, question); },
      [=](const ReadWindow& question) { return read_window(self->state, question); },
      [=](const RetryParked&) { return retry_parked(self); },
      [=](const LookAfterLocks& request) { return look_after_locks(self, request); },
      [=](const WatchEnded& ended) { return watch(self, ended); },
      [=](const WatchAgain& again) { watch(self, again.ended); },
      [=](const ReadRecovery&) { return recovery_report(self->state); },
      [=](BookNetting& request) { return book_netting(self, request); },
      [=](const ReadHealth&) {
        follow_rails(self->state);
        const auto& s = self->state;
        HealthReport report{.ready = s.ready && s.rules_known,
                            .in_flight = static_cast<std::int64_t>(s.in_flight.all().size()),
                            .recovering = static_cast<std::int64_t>(s.recovery.to_ask()),
                            .waiting = s.waiting};
        report.items.push_back(
            {"recovery", s.ready,
             s.recovery.done()
                 ? std::to_string(s.recovery.report().taken_up) + " settlements were taken up at the start"
                 : std::to_string(s.recovery.to_ask()) + " settlements are still to be asked for"});
        report.items.push_back({"rules", s.rules_known, s.rules_known ? "known" : "being read"});
        if (const auto look = calendars_to_look_at(s); !look.empty())
          report.items.push_back({"calendars", false, look});
        // Orders for a full rail are refused. If all rails are full, a load balancer should choose another
        // server.
        bool any_open = false, any_room = false;
        for (std::size_t i = 0; i < s.settings.rules.size(); ++i) {
          if (!s.settings.rails[i]) continue;
          const auto& connector = s.settings.rules[i].connector;
          const auto room = static_cast<std::int64_t>(room_on(s, i));
          any_open = any_open || s.settings.rules[i].open;
          any_room = any_room || (room > 0 && s.settings.rules[i].open);
          if (room == 0)
            report.items.push_back({"room:" + connector, false, bank_is_full(s, i).detail.in(Lang::en)});
          report.rails.push_back({connector, static_cast<std::int64_t>(s.in_flight.load()[i]), room});
        }
        if (!any_open)
          report.items.push_back({"connectors", false, say_concern("no_connector_runs").in(Lang::en)});
        else if (!any_room)
          report.items.push_back(
              {"orders", false, "each active connector is full. Wait until its bank answers"});
        report.ready = report.ready && any_room;
        if (const auto parked = s.in_flight.count(Phase::parked); parked > 0)
          report.items.push_back({"parked", false, std::to_string(parked) + " settlements need a person"});
        return report;
      },
  };
}
}  // namespace settled
