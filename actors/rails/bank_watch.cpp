#include "actors/rails/bank_watch.hpp"

#include "actors/rails/rail_condition.hpp"
#include "text/catalogue/banks/rails.hpp"
#include "text/catalogue/decisions.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
using namespace std::chrono_literals;
using WatchSelf = BankWatchWithTimer::stateful_pointer<BankWatchState>;
using Connection = BankWatchState::Connection;
constexpr auto breaker_patience = 1s, database_patience = 2s, bank_patience = 2s;

void follow_connections(BankWatchState& state) {
  std::size_t n = 0;
  for (BankConnection& one : state.settings.connections()) {
    if (n == state.connections.size()) state.connections.push_back({.known_since = state.settings.clock()});
    Connection& c = state.connections[n++];
    c.of = std::move(one);
    if (!c.of.breaker) c.rail = RailStatus{};
  }
}

// What a connection is like.

/// A hold hides the state of the bank, but not its outage.
RailCondition condition_with(const Connection& c, const ConnectorHold& hold) {
  auto condition = condition_of(c.rail.value_or(RailStatus{}));
  if (!hold.held()) return condition;
  const auto since = clock_time(hold.at);
  const auto held = say_decision("bank_held", hold.by, since, hold.reason);
  if (!condition.outage())
    condition.text = held;
  else if (condition.state == ConnectorState::silent)
    condition.text = say_decision("bank_held_silent", hold.by, since, hold.reason);
  else
    condition.text = say_rail("bank_held_and", held, condition.cause);
  condition.state = ConnectorState::held;
  condition.since = hold.at;
  return condition;
}

ConnectorView view_of(const BankWatchState& state, const Connection& c) {
  ConnectorView view{
      .name = c.of.name, .type = c.of.type, .banks = c.of.banks, .room = c.of.room, .text = {}};
  view.hold = state.settings.hold(c.of.name);
  auto condition = condition_with(c, view.hold);
  view.state = condition.state;
  view.since = condition.since;
  view.text = std::move(condition.text);
  view.rail = c.rail.value_or(RailStatus{});
  if (const auto* money = state.money.find(c.of.name)) view.money = *money;
  view.money.in_doubt.more = view.money.in_doubt.more || state.money_old;
  view.money.waiting.more = view.money.waiting.more || state.money_old;
  view.first_fails_at = view.hold.held() ? 0 : view.money.first_cut_off;
  if (view.first_fails_at != 0 && view.hold.released_at != 0)
    view.first_fails_at = std::max(view.first_fails_at, view.hold.released_at + micros(state.settings.grace));
  view.incident = c.incident.id;
  view.setup = c.of.setup;
  return view;
}

// Outages.

/// Is the bank of an open incident back?
bool over(const BankWatchState& state, const Connection& c) {
  if (!c.of.breaker) return true;  // its connector was removed
  const bool held = state.settings.hold(c.of.name).held();
  if (held || condition_of(*c.rail).outage() || c.rail->last_answer_at <= c.incident.opened_at) return false;
  if (state.money_at == 0 || state.money_old) return false;
  const bool closed = c.rail->breaker == BreakerState::CLOSED;
  const bool nothing_left = state.money.find(c.of.name) == nullptr;
  if (closed && nothing_left) return true;
  const Micros calm_since = std::max({c.rail->since, c.incident.opened_at, state.started_at});
  return (closed || nothing_left) && state.settings.clock() - calm_since >= micros(state.settings.calm);
}

/// Tells the ledger writer what is new about a connection. REQUIRES: the breaker has answered.
void report(WatchSelf self, std::size_t n) {
  auto& state = self->state;
  Connection& c = state.connections[n];
  if (c.telling) return;
  using Outage = ReportConnector::Outage;
  const auto condition = condition_with(c, state.settings.hold(c.of.name));
  const auto now = condition.state;
  ReportConnector news{.connector = c.of.name, .state = {}, .cause = condition.cause};
  // After a start, a connection that works is no news. But the ledger writer knows whether an incident is
  // open.
  const bool first = !c.told;
  if (now != c.told.value_or(ConnectorState::working)) {
    news.state = to_string(now);
    news.since = condition.since;
  }
  if (!c.incident.id && condition.outage()) news.outage = Outage::begins;
  if (c.incident.id && over(state, c)) news.outage = Outage::ends;
  if (!first && news.state.empty() && news.outage == Outage::no_change) return;
  c.telling = true;
  // No time limit: the writer answers, or it ends and CAF reports an error. Then the next look tells it
  // again.
  self->request(state.settings.ledger, caf::infinite, std::move(news))
      .then(
          [=](IncidentFound& found) {
            Connection& told = self->state.connections[n];
            told.telling = false;
            told.told = now;
            told.incident = std::move(found.incident);
          },
          [=](const caf::error&) { self->state.connections[n].telling = false; });
}

template <class Then>
void check_bank(WatchSelf self, std::size_t n, const SettlementPtr& about, Then then) {
  Connection& c = self->state.connections[n];
  c.asked_at = self->state.settings.clock();
  if (!c.of.breaker) return then();
  self->request(c.of.breaker, bank_patience, CheckRail{about})
      .then([=](const RailAnswer&) { then(); }, [=](const caf::error&) { then(); });
}

bool check_is_due(const BankWatchState& state, const Connection& c) {
  const Micros idle_since = std::max({c.known_since, c.asked_at, c.rail->last_answer_at, c.rail->failed_at});
  return c.of.check_every.count() > 0 && state.settings.clock() - idle_since >= micros(c.of.check_every);
}

/// Asks the bank about a payment. `then` is called when it has answered, or not in time.
template <class Then>
void ask_bank(WatchSelf self, std::size_t n, Then then) {
  auto& state = self->state;
  const std::string name = state.connections[n].of.name;
  state.connections[n].asked_at = state.settings.clock();
  self->request(state.settings.reader, database_patience, ReadPaymentToAsk{name})
      .then(
          [=](const SettlementFound& found) {
            // A bank that never had a payment of ours is asked about one that does not exist.
            check_bank(self, n, found.found ? found.settlement : SettlementPtr(no_payment()), then);
          },
          [=](const caf::error&) { then(); });
}

void watch(WatchSelf self) {
  auto& state = self->state;
  for (std::size_t n = 0; n < state.connections.size(); ++n) {
    Connection& c = state.connections[n];
    if (!c.rail) continue;
    const bool was_silent = std::exchange(c.silent, c.rail->breaker == BreakerState::OPEN);
    if (was_silent && !c.silent) state.settings.on_back();
    report(self, n);
    state.settings.on_look(c.of.name, c.rail->unreached_since == 0 && c.rail->locked_out_since == 0);
    const bool unheard =
        c.rail->breaker != BreakerState::CLOSED || c.rail->last_answer_at <= c.incident.opened_at;
    const bool nobody_asks = state.money_at != 0 && state.money.find(c.of.name) == nullptr;
    // Without payments, only another inquiry can show that a failed check or a refused key is mended.
    const bool unproven = c.rail->unreached_since != 0 || c.rail->locked_out_since != 0;
    if ((unproven || (c.incident.id && unheard && nobody_asks)) &&
        state.settings.clock() - c.asked_at >= micros(state.settings.ask_every))
      ask_bank(self, n, [] {});
    else if (check_is_due(state, c))
      check_bank(self, n, no_payment(), [] {});
  }
}

// Looks at all connections.

void look(WatchSelf self);

void answered(WatchSelf self) {
  auto& state = self->state;
  if (--state.missing > 0) return;
  watch(self);
  for (const auto& answer : std::exchange(state.answering, {})) answer();
  if (!state.asked.empty()) look(self);
}

/// REQUIRES: no look is under way.
void look(WatchSelf self) {
  auto& state = self->state;
  follow_connections(state);
  state.answering = std::exchange(state.asked, {});
  const bool outage = std::any_of(state.connections.begin(), state.connections.end(), [](const auto& c) {
    return c.incident.id || (c.rail && c.rail->breaker != BreakerState::CLOSED);
  });
  const bool with_money = outage || !state.answering.empty();
  state.missing = 1 + (with_money ? 1 : 0);
  for (std::size_t n = 0; n < state.connections.size(); ++n) {
    if (!state.connections[n].of.breaker) continue;
    ++state.missing;
    self->request(state.connections[n].of.breaker, breaker_patience, ReadRail{})
        .then(
            [=](const RailStatus& status) {
              self->state.connections[n].rail = status;
              answered(self);
            },
            [=](const caf::error&) {
              self->state.connections[n].rail.reset();
              answered(self);
            });
  }
  if (with_money)
    self->request(state.settings.reader, database_patience, ReadMoneyAtBanks{})
        .then(
            [=](MoneyAtBanks& money) {
              auto& s = self->state;
              s.money = std::move(money);
              s.money_at = s.settings.clock();
              s.money_old = false;
              answered(self);
            },
            [=](const caf::error&) {
              self->state.money_old = true;
              answered(self);
            });
  answered(self);
}

/// Answers with what the next look finds.
void read(WatchSelf self, const std::string& name, caf::typed_response_promise<ConnectorsFound> promise) {
  auto& state = self->state;
  state.asked.emplace_back([=]() mutable {
    ConnectorsFound found;
    for (const Connection& c : self->state.connections)
      if (name.empty() ? c.of.shown : c.of.name == name) found.connectors.push_back(view_of(self->state, c));
    promise.deliver(std::move(found));
  });
  if (state.missing == 0) look(self);
}

/// Nothing: there is no such connector, and the promise has its answer.
std::optional<std::size_t> find(BankWatchState& state, const std::string& name,
                                caf::typed_response_promise<ConnectorsFound>& promise) {
  follow_connections(state);
  std::string known;
  for (std::size_t n = 0; n < state.connections.size(); ++n) {
    if (!state.connections[n].of.shown) continue;
    if (state.connections[n].of.name == name) return n;
    known += (known.empty() ? "" : ", ") + state.connections[n].of.name;
  }
  promise.deliver(
      ConnectorsFound{.connectors = {},
                      .refusal = {Errc::not_found, "path:name", say_decision("no_such_connector", name),
                                  verbatim(std::move(known))}});
  return std::nullopt;
}

void change_hold(WatchSelf self, const HoldConnector& request,
                 caf::typed_response_promise<ConnectorsFound> promise) {
  const ChangeRecord change{.caller = request.caller,
                            .kind = std::string(connector_hold_type.name),
                            .name = request.name,
                            .value = request.hold ? "{}" : "",
                            .reason = request.reason};
  self->request(self->state.settings.ledger, caf::infinite, change)
      .then(
          [=](RecordsFound& answer) mutable {
            if (answer.refusals.empty()) return read(self, change.name, std::move(promise));
            Refusal refusal = std::move(answer.refusals.front());
            if (refusal.code == Errc::not_found)
              refusal = {Errc::not_held, "", say_decision("not_held_now", change.name),
                         say_decision("a_held_connector")};
            refusal.field = "path:name";
            promise.deliver(ConnectorsFound{.connectors = {}, .refusal = std::move(refusal)});
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
}
}  // namespace

BankWatchWithTimer::behavior_type bank_watch(WatchSelf self, BankWatchSettings settings) {
  auto& state = self->state;

  state.settings = std::move(settings);
  state.started_at = state.settings.clock();
  self->send(self, LookAtBanks{});
  return {
      [=](const ReadConnectors& question) -> caf::result<ConnectorsFound> {
        auto promise = self->make_response_promise<ConnectorsFound>();
        if (question.name.empty() || find(self->state, question.name, promise))
          read(self, question.name, promise);
        return promise;
      },
      [=](const CheckConnector& request) -> caf::result<ConnectorsFound> {
        auto promise = self->make_response_promise<ConnectorsFound>();
        if (const auto n = find(self->state, request.name, promise))
          ask_bank(self, *n, [=] { read(self, request.name, promise); });
        return promise;
      },
      [=](const HoldConnector& request) -> caf::result<ConnectorsFound> {
        auto promise = self->make_response_promise<ConnectorsFound>();
        if (find(self->state, request.name, promise)) change_hold(self, request, promise);
        return promise;
      },
      [=](const LookAtBanks&) {
        if (self->state.missing == 0) look(self);
        self->delayed_send(self, self->state.settings.look_every, LookAtBanks{});
      },
  };
}
}  // namespace settled
