#include "actors/intake/intake.hpp"
#include "actors/rails/circuit_breaker.hpp"
#include "connectors/bank_files/file_connector.hpp"
#include "connectors/registry.hpp"
#include "domain/calendars/time_zone.hpp"
#include "domain/settlements/kinds.hpp"
#include "runtime/money_figures.hpp"
#include "runtime/parts/connectors.hpp"
#include "telemetry/log.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// The HTTP client may spend this time in its queue, and the same time on connecting. Together they fit into
/// the second half of send_begins_max.
std::chrono::milliseconds begins_quarter(const Config& config) {
  return std::min<std::chrono::milliseconds>(2s, config.settlement.send_begins_max / 4);
}

Metrics::Breaker as_metric(BreakerState state) {
  return state == BreakerState::CLOSED ? Metrics::Breaker::closed
         : state == BreakerState::OPEN ? Metrics::Breaker::open
                                       : Metrics::Breaker::half_open;
}

/// Where the sandbox can call us back.
std::function<std::string()> own_callback_url(PartContext& context) {
  return [&context] {
    const auto url = context.process.own_url.get();
    return url.empty() ? url : url + "/api/v1/callbacks";
  };
}

void complete_breaker(PartContext& context, CircuitBreakerSettings& breaker) {
  const std::string name = breaker.connector;
  breaker.clock = context.steady;
  breaker.wall = context.clock;
  breaker.sends_stopped = [&context, name] {
    auto why = context.books.sends_held();
    return why.empty() ? context.connectors.holds.why_held(name) : why;
  };
  breaker.on_state = [&context, name](BreakerState state) {
    context.connectors.health.breaker(name, state);
    context.metrics.breaker(name, as_metric(state));
    log_warning("breaker", {{"connector", name}, {"state", to_string(state)}});
  };
  breaker.last_state = [&context, name] { return context.connectors.health.breaker_of(name); };
}

void tell_end(PartContext& context, const Settlement& s) {
  if (context.process.traces) context.process.traces->ended(s);
  context.metrics.settlement_ended(to_string(s.status), s.order.amount.currency.code(),
                                   major_units(s.order.amount),
                                   static_cast<double>(s.finalized_at - s.created_at) / 1e6);
  context.metrics.atomic_operation(to_string(s.status));
  if (at_operators(s.order))
    context.metrics.payment_ended(outer_party(s.order).bank, to_string(s.order.kind()), public_state(s));
  if (s.failure_code == to_string(Errc::expired))
    log_warning("settlement_expired",
                {{"settlement", s.id.text()}, {"connector", s.connector}, {"why", s.failure_detail}});
  log_debug("settlement_ended",
            {{"settlement", s.id.text()}, {"status", to_string(s.status)}, {"trace_id", s.trace_id}});
}

SettlementContext context_for(PartContext& context, const std::string& connector) {
  return {.ledger = context.actors.ledger,
          .clock = context.clock,
          .steady = context.steady,
          .proven = [&context] { return context.proof.at(); },
          .chance = system_chance(),
          .recovering = [&context] { return context.books.recovering(); },
          .hold = [&context, connector] { return context.connectors.holds.of(connector); },
          .on_final = [&context](const Settlement& s) { tell_end(context, s); },
          .on_warning =
              [&context](const Settlement& s, const std::string& warning) {
                context.metrics.failure_ahead(s.connector);
                log_warning("settlement_will_fail",
                            {{"settlement", s.id.text()}, {"connector", s.connector}, {"why", warning}});
              },
          .withdraw =
              [&context, connector](const SettlementPtr& s, const Refusal& why) {
                const auto channel = channel_of(context, connector);
                return channel && channel->queue->withdraw(s, why);
              }};
}

/// Waits for settlements whose bank answers quickly. The next start continues the others from their rows.
void let_in_flight_end(PartContext& context) {
  const auto until = std::chrono::steady_clock::now() + context.sends_grace();
  caf::scoped_actor self{context.supervision.system()};
  for (std::int64_t left = 1; left > 0 && std::chrono::steady_clock::now() < until;) {
    self->request(context.actors.intake.handle(), 500ms, ReadHealth{})
        .receive([&](const HealthReport& report) { left = report.in_flight; },
                 [&](const caf::error&) { left = 0; });
    // Clients wait for a hand-over. So it waits only for sends, and leaves the inquiries to the next owner.
    if (context.node && left > 0)
      self->request(context.health_reader, 500ms, ListSettlements{.status = "EXECUTING", .limit = 1})
          .receive([&](const SettlementPage& page) { left = std::ssize(page.items); },
                   [](const caf::error&) {});
    if (left > 0) std::this_thread::sleep_for(20ms);
  }
}
}  // namespace

void start_rails(PartContext& context) {
  std::chrono::milliseconds send_timeout_min = HttpClientSettings{}.unacknowledged_max;
  for (const ConnectorConfig& c : context.config.connectors)
    if (connector_type(c.type).make) send_timeout_min = std::min(send_timeout_min, c.send_timeout);
  context.connectors.http_client = std::make_shared<HttpClient>(
      HttpClientSettings{.http_to_loopback = context.config.environment == Environment::development,
                         .connect_max = begins_quarter(context.config),
                         .queue_max = begins_quarter(context.config),
                         .unacknowledged_max = send_timeout_min,
                         .connections_per_host = 2'048,  // each connector has its own limit
                         .may_post = [&context] { return context.proof.stands(); }});
  const auto on_call = [&context](const CallRecord& call, const ConnectorFactory::Secrets& secrets) {
    if (!call.reference.starts_with(certification_prefix)) tell_call(context, call);
    log_exchange(context, call, secrets);
  };
  context.connectors.manager = std::make_shared<ConnectorManager>(
      context.supervision.system(),
      ConnectorManagerSettings{
          .factory = {context.config, context.process.signers, context.connectors.http_client, on_call,
                      own_callback_url(context), std::bind_front(queue_of, std::ref(context)),
                      [&context] { return context.records.get(); }},
          .registry = context.connectors.registry,
          .health = context.connectors.health,
          .database = context.database_url,
          .ledger = context.actors.ledger,
          .clock = context.clock,
          .steady = context.steady,
          .records = [&context] { return connector_records(*context.records.get()); },
          .complete_breaker = std::bind_front(complete_breaker, std::ref(context)),
          .context_for = std::bind_front(context_for, std::ref(context)),
          .supervise = std::bind_front(&Supervision::new_slot, &context.supervision),
          .on_actor_stopped =
              [&context](const std::string& name) { context.supervision.tree().remove(name); },
          .on_rail_started =
              [&context](const Rail& rail) {
                if (rail.breaker)
                  context.metrics.breaker(rail.name(),
                                          as_metric(context.connectors.health.breaker_of(rail.name())));
                // Payments may be parked because this name was gone.
                context.actors.intake.tell(RetryParked{});
              },
          .start_file_sender =
              std::bind_front(start_file_sender, std::ref(context), std::make_shared<std::mutex>())});
  context.connectors.manager->start();
}

// In quarantine: holds each connector that cannot find a payment by our reference, or that may not be the
// one to which a lost order went. The hold outlasts the quarantine.
void hold_rails_after_restore(PartContext& context) {
  if (!context.books.quarantined()) return;
  caf::scoped_actor self{context.supervision.system()};
  const auto all = context.connectors.registry.running();
  const bool lost_a_change = context.books.records_seen().has_lost(connector_record_type.name);
  for (const RailPtr& rail : all) {
    const auto& name = rail->name();
    const bool went_elsewhere = (lost_a_change && rail->breaker) ||
                                (!rail->rule.terms.payouts.bank.empty() && !rail->capability.takes_files) ||
                                std::ranges::any_of(all, [&](const RailPtr& other) {
                                  return stand_in_for_each_other(rail->rule, other->rule);
                                });
    if ((!rail->capability.names_payments_itself && !went_elsewhere) ||
        context.connectors.holds.of(name).held())
      continue;
    const ChangeRecord hold{
        .caller = "settled",
        .kind = std::string(connector_hold_type.name),
        .name = name,
        .value = "{}",
        .reason = went_elsewhere
                      ? "restored backup: a lost order may have gone over another connector of this "
                        "bank; compare with its statement first"
                  : rail->capability.takes_files
                      ? "restored backup: import the bank's statements up to today first"
                      : "restored backup: compare the open payments with the scheme's report first"};
    self->request(context.actors.ledger.handle(), 60s, hold)
        .receive([](const RecordsFound&) {}, [](const caf::error&) {});
    if (!context.connectors.holds.of(name).held())
      throw StartFailure(EX_UNAVAILABLE, name + " cannot be held.");
  }
}

void tell_call(PartContext& context, const CallRecord& call) {
  const auto outcome = to_string(call.outcome);
  if (call.operation == "send")
    context.connectors.health.sent(call.connector,
                                   call.outcome != Outcome::unknown && call.outcome != Outcome::not_sent,
                                   std::chrono::duration_cast<std::chrono::milliseconds>(call.duration));
  context.metrics.connector_call(call.connector, call.operation, outcome,
                                 std::chrono::duration<double>(call.duration).count());
  if (context.process.traces) context.process.traces->called(call);
  if (call.outcome != Outcome::unknown && call.outcome != Outcome::not_sent) return;
  context.metrics.connector_failed(call.connector, call.code);
  log_warning("rail_failed", {{"connector", call.connector},
                              {"operation", call.operation},
                              {"reference", call.reference},
                              {"trace_id", call.trace_id},
                              {"outcome", outcome},
                              {"code", call.code}});
}

void start_intake(PartContext& context) {
  IntakeSettings settings{
      .in_flight_max = context.config.settlement.max_in_flight,
      .policy = context.process.house_policy,
      .zone_offset = system_zone_offset,
      .clock = context.clock,
      .restarts = context.config.supervision.of(ActorKind::settlement),
      .ids = context.ids,
      .ledger = context.actors.ledger,
      .rails_now = [&context] { return context.connectors.registry.now(); },
      .works = [&context](const std::string& name) { return context.connectors.health.works(name); },
      .orders_must_wait =
          [&context] {
            return !context.ending && context.seal_gap->holds_orders_back(std::chrono::steady_clock::now());
          },
      .on_failure =
          [&context](SettlementId id, const std::string& why, bool parked) {
            log_error(parked ? "settlement_parked" : "settlement_restarts",
                      {{"settlement", id.text()}, {"why", why}});
            context.supervision.failed(ActorKind::settlement, id.text() + ": " + why, parked);
          },
      .on_without_connector =
          [&context](SettlementId id, const std::string& why) {
            context.metrics.restarted("settlement");
            log_error("settlement_parked", {{"settlement", id.text()}, {"why", why}});
          },
      .on_ended = [&context](const Settlement& s) { tell_end(context, s); },
      .on_ready = [&context] { context.metrics.set(Gauge::ready, true); },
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

  context.actors.intake = context.supervision.start(ActorKind::intake, intake, settings);
  context.before_stop.emplace_back([&context] {
    if (!context.books.lost()) let_in_flight_end(context);
  });
  context.supervision.add_children(ActorKind::intake, ActorKind::settlement);
}

// Until the intake has its rules, it refuses orders.
void wait_for_the_rules(PartContext& context) {
  caf::scoped_actor self{context.supervision.system()};
  for (bool known = false; !known && context.goes_on(); std::this_thread::sleep_for(known ? 0ms : 5ms))
    self->request(context.actors.intake.handle(), 5s, ReadHealth{})
        .receive(
            [&](const HealthReport& report) {
              for (const auto& item : report.items) known = known || (item.name == "rules" && item.ok);
            },
            [](const caf::error&) {});
}

}  // namespace settled
