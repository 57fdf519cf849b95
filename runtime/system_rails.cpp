#include "actors/intake/intake.hpp"
#include "actors/rails/bank_watch.hpp"
#include "actors/rails/circuit_breaker.hpp"
#include "actors/rails/connector.hpp"
#include "connectors/registry.hpp"
#include "domain/settlements/kinds.hpp"
#include "runtime/system_impl.hpp"
#include "storage/connector_registry.hpp"
#include "telemetry/log.hpp"

#include <caf/scoped_actor.hpp>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// The HTTP client may spend this time in its queue, and the same time on connecting. Together they fit into
/// the second half of send_begins_max.
std::chrono::milliseconds begins_quarter(const Config& config) {
  return std::min<std::chrono::milliseconds>(2s, config.settlement.send_begins_max / 4);
}

/// The longest time that a working connector takes to answer: its queues, and the slower of its two kinds of
/// calls.
std::chrono::milliseconds rail_answer_max(const Config& config, const ConnectorConfig& c) {
  return config.settlement.send_begins_max + std::max(c.send_timeout, c.inquiry_timeout) + 2s;
}

RailRule rule_of(const ConnectorConfig& c) {
  const ConnectorType& type = connector_type(c.type);
  const WalletServices services = type.services(c.own);
  RailRule rule{.connector = c.name,
                .banks = c.banks,
                .methods = {},
                .on_us = !type.make,
                .wallets = type.wallets,
                .collects = services.collects,
                .pays = services.pays,
                .any_party = services.any_party};
  for (const auto& method : c.methods)
    if (const auto known = method_from(method)) rule.methods.push_back(*known);
  return rule;
}
}  // namespace

void System::Impl::start_rails() {
  std::chrono::milliseconds send_timeout_min = HttpClientSettings{}.unacknowledged_max;
  for (const ConnectorConfig& c : config.connectors)
    if (connector_type(c.type).make) send_timeout_min = std::min(send_timeout_min, c.send_timeout);
  http_client = std::make_shared<HttpClient>(
      HttpClientSettings{.http_to_loopback = config.environment == Environment::development,
                         .connect_max = begins_quarter(config),
                         .queue_max = begins_quarter(config),
                         .unacknowledged_max = send_timeout_min,
                         .connections_per_host = 2'048,  // each connector has its own limit
                         .may_post = [this] { return proof.stands(); }});
  for (const ConnectorConfig& c : config.connectors) start_rail(c);
  std::vector<RegisteredConnector> registered;
  for (std::size_t i = 0; i < rails.size(); ++i)
    registered.push_back({rails[i].rule.connector, config.connectors[i].type, rails[i].capability});
  register_connectors(database_url.text(), registered);
}

void System::Impl::hold_rails_after_restore() {
  if (!books.quarantined()) return;
  caf::scoped_actor self{*actors};
  for (const Rail& rail : rails) {
    const auto& name = rail.rule.connector;
    if (!rail.capability.names_payments_itself || holds.of(name).held()) continue;
    const ChangeRecord hold{
        .caller = "settled",
        .kind = std::string(connector_hold_type.name),
        .name = name,
        .value = "{}",
        .reason = "restored backup: compare the open payments with the scheme's report first"};
    self->request(ledger, 60s, hold).receive([](const RecordsFound&) {}, [](const caf::error&) {});
    if (!holds.of(name).held()) throw StartFailure(EX_UNAVAILABLE, name + " cannot be held.");
  }
}

std::vector<RailRule> System::Impl::rail_rules() const {
  std::vector<RailRule> rules;
  for (const ConnectorConfig& c : config.connectors) rules.push_back(rule_of(c));
  return rules;
}

std::function<std::string()> System::Impl::own_callback_url() const {
  return [this] {
    const auto url = own_url.get();
    return url.empty() ? url : url + "/api/v1/callbacks";
  };
}

void System::Impl::start_rail(const ConnectorConfig& c) {
  const ConnectorType& type = connector_type(c.type);
  if (!type.make) {  // nothing leaves: the ledger settles it
    rails.push_back({.rule = rule_of(c), .capability = type.capability});
    return;
  }
  Capability promised = type.capability;
  promised.not_found_final_after = c.not_found_final_after;
  const bool ours = sandbox && is_sandbox_connector(c.name);
  const auto rail = type.make(c.own, {.name = c.name,
                                      .send_max = c.send_timeout,
                                      .inquiry_max = c.inquiry_timeout,
                                      .capability = promised,
                                      .http = client_with(http_client, c.proxy.reveal(), c.ca_file),
                                      .on_call = [this](const CallRecord& call) { tell_call(call); },
                                      .callback_url = ours ? own_callback_url() : nullptr,
                                      .signers = &signers});
  const auto connector_actor = caf::actor_cast<ConnectorActor>(supervised(
      ActorKind::connector,
      [rail, now = steady](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(connector, rail, now));
      },
      "connector:" + c.name));
  const auto inquiries_max =
      promised.answers_later ? c.in_flight_max : std::max<std::size_t>(1, c.in_flight_max / 4);
  const CircuitBreakerSettings breaker{
      .connector = c.name,
      .breaker = {.failure_threshold = config.breaker.failure_threshold,
                  .success_threshold = config.breaker.success_threshold,
                  .timeout = ours ? std::min<std::chrono::milliseconds>(config.breaker.timeout, 1s)
                                  : config.breaker.timeout,
                  .half_open_max_calls = config.breaker.half_open_max_calls,
                  .payments_max = static_cast<int>(c.in_flight_max),
                  .answers_questions = rail->capability().status_by_reference},
      .clock = steady,
      .wall = clock,
      .answer_max = rail_answer_max(config, c),
      .inquiries_per_s = c.inquiries_per_s,
      .inquiries_max = static_cast<std::int64_t>(inquiries_max),
      .sends_stopped =
          [this, name = c.name] {
            auto why = books.sends_held();
            return why.empty() ? holds.why_held(name) : why;
          },
      .on_state =
          [this, name = c.name](BreakerState state) {
            board.breaker(name, state);
            metrics.breaker(name, state == BreakerState::CLOSED ? Metrics::Breaker::closed
                                  : state == BreakerState::OPEN ? Metrics::Breaker::open
                                                                : Metrics::Breaker::half_open);
            log_warning("breaker", {{"connector", name}, {"state", to_string(state)}});
          }};
  const auto breaker_actor = supervised(
      ActorKind::breaker,
      [connector_actor, breaker](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(circuit_breaker, connector_actor, breaker));
      },
      "breaker:" + c.name);
  metrics.breaker(c.name, Metrics::Breaker::closed);
  if (const WalletServices services = type.services(c.own); type.wallets)
    board.add({.connector = c.name,
               .operators = c.banks,
               .collects = services.collects,
               .pays = services.pays,
               .any_party = services.any_party});
  rails.push_back({rule_of(c), caf::actor_cast<RailActor>(breaker_actor), rail->capability(), c.in_flight_max,
                   c.send_timeout, rail_answer_max(config, c) + 3s,
                   caf::actor_cast<WatchedRailActor>(breaker_actor), rail});
}

BankWatchActor System::Impl::start_bank_watch() {
  BankWatchSettings settings{.connections = {},
                             .ledger = ledger,
                             .reader = reader,
                             .clock = clock,
                             .hold = [this](const std::string& connector) { return holds.of(connector); }};
  // People may have decided payments while the bank was away. This job asks it whether they were right.
  settings.on_back = [jobs = scheduler_actor] { caf::anon_send(jobs, RunJob{"bank_watch", "retry"}); };
  for (std::size_t i = 0; i < rails.size(); ++i) {
    const Rail& rail = rails[i];
    if (!rail.watched) continue;  // no bank is behind it
    auto banks = rail.rule.banks;
    std::erase(banks, "*");
    settings.connections.push_back({.name = rail.rule.connector,
                                    .type = config.connectors[i].type,
                                    .banks = std::move(banks),
                                    .room = static_cast<std::int64_t>(rail.payments_max),
                                    .breaker = rail.watched});
  }
  return caf::actor_cast<BankWatchActor>(
      supervised(ActorKind::bank_watch, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(bank_watch, settings));
      }));
}

void System::Impl::tell_call(const CallRecord& call) {
  const auto outcome = to_string(call.outcome);
  if (call.operation == "send")
    board.sent(call.connector, call.outcome != Outcome::unknown && call.outcome != Outcome::not_sent,
               std::chrono::duration_cast<std::chrono::milliseconds>(call.duration));
  metrics.connector_call(call.connector, call.operation, outcome,
                         std::chrono::duration<double>(call.duration).count());
  if (traces) traces->called(call);
  if (call.outcome != Outcome::unknown && call.outcome != Outcome::not_sent) return;
  metrics.connector_failed(call.connector, call.code);
  log_warning("rail_failed", {{"connector", call.connector},
                              {"operation", call.operation},
                              {"reference", call.reference},
                              {"trace_id", call.trace_id},
                              {"outcome", outcome},
                              {"code", call.code}});
}

void System::Impl::start_intake() {
  IntakeSettings settings{
      .in_flight_max = config.settlement.max_in_flight,
      .policy = house_policy,
      .zone_offset = [this](std::string_view zone, std::int64_t at) { return time_zones.offset(zone, at); },
      .clock = clock,
      .restarts = config.supervision.of(ActorKind::settlement),
      .ids = system_ids(),
      .ledger = ledger,
      .on_failure =
          [this](SettlementId id, const std::string& why, bool parked) {
            log_error(parked ? "settlement_parked" : "settlement_restarts",
                      {{"settlement", id.text()}, {"why", why}});
            actor_failed(ActorKind::settlement, "settlement", id.text() + ": " + why, parked);
          },
      .on_without_connector =
          [this](SettlementId id, const std::string& why) {
            metrics.restarted("settlement");
            log_error("settlement_parked", {{"settlement", id.text()}, {"why", why}});
          },
      .on_ended = [this](const Settlement& s) { tell_end(s); },
      .on_ready = [this] { metrics.ready(true); },
      .on_recovered =
          [](const RecoveryReport& report) {
            log_info("recovered", {{"in_flight_at_start", report.taken_up},
                                   {"funds_locked", report.funds_locked},
                                   {"executing", report.executing},
                                   {"confirming", report.confirming},
                                   {"waiting", report.waiting},
                                   {"resolved", report.resolved},
                                   {"left", report.left}});
          }};
  for (const Rail& rail : rails) {
    settings.rules.push_back(rail.rule);
    settings.rails.push_back(std::make_shared<SettlementContext>(SettlementContext{
        .ledger = ledger,
        .rail = rail.breaker,
        .capability = rail.capability,
        .payments_max = rail.payments_max,
        .settings = {.transaction_timeout = config.settlement.transaction_timeout,
                     .send_begins_max = config.settlement.send_begins_max,
                     .answer_max = rail.answer_max,
                     .send_lasts_max = rail.send_lasts_max,
                     .approval_max = config.settlement.transaction_timeout,
                     .inquiry = {.initial = config.settlement.inquiry_first,
                                 .max = config.settlement.inquiry_max}},
        .clock = clock,
        .steady = steady,
        .proven = [this] { return proof.at(); },
        .chance = system_chance(),
        .quarantined = [this] { return books.quarantined(); },
        .hold = [this, name = rail.rule.connector] { return holds.of(name); },
        .on_final = [this](const Settlement& s) { tell_end(s); },
        .on_warning =
            [this](const Settlement& s, const std::string& warning) {
              metrics.failure_ahead(s.connector);
              log_warning("settlement_will_fail",
                          {{"settlement", s.id.text()}, {"connector", s.connector}, {"why", warning}});
            }}));
  }
  intake_actor =
      caf::actor_cast<IntakeActor>(supervised(ActorKind::intake, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(intake, settings));
      }));
  supervised_by(ActorKind::intake, ActorKind::settlement);
}

void System::Impl::tell_end(const Settlement& s) {
  if (traces) traces->ended(s);
  metrics.settlement_ended(to_string(s.status), s.order.amount.currency.code(), major_units(s.order.amount),
                           static_cast<double>(s.finalized_at - s.created_at) / 1e6);
  metrics.atomic_operation(to_string(s.status));
  if (at_operators(s.order))
    metrics.payment_ended(outer_party(s.order).bank, to_string(s.order.kind()), public_state(s));
  if (s.failure_code == to_string(Errc::expired))
    log_warning("settlement_expired",
                {{"settlement", s.id.text()}, {"connector", s.connector}, {"why", s.failure_detail}});
  log_debug("settlement_ended",
            {{"settlement", s.id.text()}, {"status", to_string(s.status)}, {"trace_id", s.trace_id}});
}

void System::Impl::wait_for_the_rules() {
  caf::scoped_actor self{*actors};
  for (bool known = false; !known && !ending; std::this_thread::sleep_for(known ? 0ms : 5ms))
    self->request(intake_actor, 5s, ReadHealth{})
        .receive(
            [&](const HealthReport& report) {
              for (const auto& item : report.items) known = known || (item.name == "rules" && item.ok);
            },
            [](const caf::error&) {});
}

void System::Impl::let_in_flight_end() {
  const auto until = std::chrono::steady_clock::now() + config.settlement.shutdown_grace;
  caf::scoped_actor self{*actors};
  for (std::int64_t left = 1; left > 0 && std::chrono::steady_clock::now() < until;) {
    self->request(intake_actor, 500ms, ReadHealth{})
        .receive([&](const HealthReport& report) { left = report.in_flight; },
                 [&](const caf::error&) { left = 0; });
    if (left > 0) std::this_thread::sleep_for(20ms);
  }
}
}  // namespace settled
