#include "actors/intake/intake.hpp"
#include "actors/rails/circuit_breaker.hpp"
#include "connectors/bank_files/file_connector.hpp"
#include "connectors/registry.hpp"
#include "domain/settlements/kinds.hpp"
#include "runtime/system_impl.hpp"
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

Metrics::Breaker as_metric(BreakerState state) {
  return state == BreakerState::CLOSED ? Metrics::Breaker::closed
         : state == BreakerState::OPEN ? Metrics::Breaker::open
                                       : Metrics::Breaker::half_open;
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
  const auto on_call = [this](const CallRecord& call, const ConnectorFactory::Secrets& secrets) {
    if (!call.reference.starts_with(certification_prefix)) tell_call(call);
    log_exchange(call, secrets);
  };
  manager = std::make_shared<ConnectorManager>(
      *actors, ConnectorManagerSettings{
                   .maker = {config, process.signers, http_client, on_call, own_callback_url(),
                             std::bind_front(&Impl::queue_of, this), [this] { return records.get(); }},
                   .directory = rails,
                   .board = board,
                   .database = database_url,
                   .ledger = ledger,
                   .clock = clock,
                   .steady = steady,
                   .records = [this] { return connector_records(*records.get()); },
                   .complete_breaker = std::bind_front(&Impl::complete_breaker, this),
                   .context_for = std::bind_front(&Impl::context_for, this),
                   .supervise = std::bind_front(&Impl::new_slot, this),
                   .on_actor_stopped = [this](const std::string& name) { tree.remove(name); },
                   .on_rail_started =
                       [this](const Rail& rail) {
                         if (rail.breaker)
                           metrics.breaker(rail.name(), as_metric(board.breaker_of(rail.name())));
                         // Payments may be parked because this name was gone.
                         if (intake_actor) caf::anon_send(intake_actor, RetryParked{});
                       },
                   .start_file_sender = std::bind_front(&Impl::start_file_sender, this)});
  manager->start();
}

void System::Impl::hold_rails_after_restore() {
  if (!books.quarantined()) return;
  caf::scoped_actor self{*actors};
  const auto all = rails.running();
  const bool lost_a_change = books.records_seen().has_lost(connector_record_type.name);
  for (const RailPtr& rail : all) {
    const auto& name = rail->name();
    const bool went_elsewhere = (lost_a_change && rail->breaker) ||
                                (!rail->rule.terms.payouts.bank.empty() && !rail->capability.takes_files) ||
                                std::ranges::any_of(all, [&](const RailPtr& other) {
                                  return stand_in_for_each_other(rail->rule, other->rule);
                                });
    if ((!rail->capability.names_payments_itself && !went_elsewhere) || holds.of(name).held()) continue;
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
    self->request(ledger, 60s, hold).receive([](const RecordsFound&) {}, [](const caf::error&) {});
    if (!holds.of(name).held()) throw StartFailure(EX_UNAVAILABLE, name + " cannot be held.");
  }
}

std::function<std::string()> System::Impl::own_callback_url() const {
  return [this] {
    const auto url = process.own_url.get();
    return url.empty() ? url : url + "/api/v1/callbacks";
  };
}

void System::Impl::complete_breaker(CircuitBreakerSettings& breaker) {
  const std::string name = breaker.connector;
  breaker.clock = steady;
  breaker.wall = clock;
  breaker.sends_stopped = [this, name] {
    auto why = books.sends_held();
    return why.empty() ? holds.why_held(name) : why;
  };
  breaker.on_state = [this, name](BreakerState state) {
    board.breaker(name, state);
    metrics.breaker(name, as_metric(state));
    log_warning("breaker", {{"connector", name}, {"state", to_string(state)}});
  };
  breaker.last_state = [this, name] { return board.breaker_of(name); };
}

SettlementContext System::Impl::context_for(const std::string& connector) {
  return {.ledger = ledger,
          .clock = clock,
          .steady = steady,
          .proven = [this] { return proof.at(); },
          .chance = system_chance(),
          .quarantined = [this] { return books.quarantined(); },
          .hold = [this, connector] { return holds.of(connector); },
          .on_final = [this](const Settlement& s) { tell_end(s); },
          .on_warning =
              [this](const Settlement& s, const std::string& warning) {
                metrics.failure_ahead(s.connector);
                log_warning("settlement_will_fail",
                            {{"settlement", s.id.text()}, {"connector", s.connector}, {"why", warning}});
              },
          .withdraw =
              [this, connector](const SettlementPtr& s, const Refusal& why) {
                const auto channel = channel_of(connector);
                return channel && channel->queue->withdraw(s, why);
              }};
}

void System::Impl::tell_call(const CallRecord& call) {
  const auto outcome = to_string(call.outcome);
  if (call.operation == "send")
    board.sent(call.connector, call.outcome != Outcome::unknown && call.outcome != Outcome::not_sent,
               std::chrono::duration_cast<std::chrono::milliseconds>(call.duration));
  metrics.connector_call(call.connector, call.operation, outcome,
                         std::chrono::duration<double>(call.duration).count());
  if (process.traces) process.traces->called(call);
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
      .policy = process.house_policy,
      .zone_offset = [this](std::string_view zone, std::int64_t at) { return time_zones.offset(zone, at); },
      .clock = clock,
      .restarts = config.supervision.of(ActorKind::settlement),
      .ids = ids,
      .ledger = ledger,
      .rails_now = [this] { return rails.now(); },
      .works = [this](const std::string& name) { return board.works(name); },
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

  intake_actor =
      caf::actor_cast<IntakeActor>(supervised(ActorKind::intake, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(intake, settings));
      }));
  supervised_by(ActorKind::intake, ActorKind::settlement);
}

void System::Impl::tell_end(const Settlement& s) {
  if (process.traces) process.traces->ended(s);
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
  for (bool known = false; !known && goes_on(); std::this_thread::sleep_for(known ? 0ms : 5ms))
    self->request(intake_actor, 5s, ReadHealth{})
        .receive(
            [&](const HealthReport& report) {
              for (const auto& item : report.items) known = known || (item.name == "rules" && item.ok);
            },
            [](const caf::error&) {});
}

void System::Impl::let_in_flight_end() {
  const auto until = std::chrono::steady_clock::now() + sends_grace;
  caf::scoped_actor self{*actors};
  for (std::int64_t left = 1; left > 0 && std::chrono::steady_clock::now() < until;) {
    self->request(intake_actor, 500ms, ReadHealth{})
        .receive([&](const HealthReport& report) { left = report.in_flight; },
                 [&](const caf::error&) { left = 0; });
    // Clients wait for a hand-over. So it waits only for sends, and leaves the inquiries to the next owner.
    if (node && left > 0)
      self->request(health_reader, 500ms, ListSettlements{.status = "EXECUTING", .limit = 1})
          .receive([&](const SettlementPage& page) { left = std::ssize(page.settlements); },
                   [](const caf::error&) {});
    if (left > 0) std::this_thread::sleep_for(20ms);
  }
}
}  // namespace settled
