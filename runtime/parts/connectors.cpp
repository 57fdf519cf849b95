// What people see and change of connectors: their state, their settings, their exchanges and their
// certification.
#include "runtime/parts/connectors.hpp"

#include "actors/rails/bank_watch.hpp"
#include "runtime/rails/certifier.hpp"
#include "security/tls.hpp"
#include "storage/connectors/pg_exchange_log.hpp"

namespace settled {
namespace {
std::vector<BankConnection> connections_of(const Rails& now) {
  std::vector<BankConnection> all;
  for (const RailPtr& rail : now.all) {
    const ConnectorConfig& c = rail->config;
    auto banks = c.banks;
    std::erase(banks, "*");
    all.push_back(
        {.name = c.name,
         .type = c.type,
         .banks = std::move(banks),
         .room = static_cast<std::int64_t>(c.in_flight_max),
         .breaker = caf::actor_cast<WatchedRailActor>(rail->breaker),
         // A test system may be switched off at night, and must call no person then.
         .check_every = c.status == ConnectorStatus::testing ? std::chrono::seconds(0) : c.health_every,
         .setup = rail->setup,
         .shown = !rail->removed && (rail->breaker || rail->setup.source == ConnectorSource::record)});
  }
  return all;
}
}  // namespace

void start_bank_watch(PartContext& context) {
  const BankWatchSettings settings{
      .connections = [&context] { return connections_of(*context.connectors.registry.now()); },
      .ledger = context.actors.ledger,
      .reader = context.actors.reader,
      .clock = context.clock,
      .hold = [&context](const std::string& connector) { return context.connectors.holds.of(connector); },
      // People may have decided payments while the bank was away. This job asks it whether they were right.
      .on_back =
          [jobs = context.actors.scheduler.handle()] {
            caf::anon_send(jobs, RunJob{"bank_watch", "retry"});
          },
      .on_look = [&context](const std::string& connector,
                            bool reached) { context.connectors.health.reached(connector, reached); }};
  context.actors.banks = context.supervision.start(ActorKind::bank_watch, bank_watch, settings);
}

void start_connector_manager(PartContext& context) {
  context.actors.connector_manager = context.supervision.start_with(
      ActorKind::connector_manager, [kept = context.connectors.manager](caf::actor_system& in) {
        return spawn_connector_manager(in, kept);
      });
}

void start_exchange_log(PartContext& context) {
  const auto keep = context.config.jobs.keep_exchanges;
  const ExchangeLogSettings settings{
      context.database_url, context.connectors.exchanges,
      [&context, keep] { return context.believed.now() - micros(keep); },
      context.config.archive.is_set_up() && keep.count() > 0,
      [&context](std::size_t calls) { context.metrics.exchanges_dropped(calls); }};
  context.actors.exchanges = context.supervision.start_with(
      ActorKind::exchange_log,
      [settings](caf::actor_system& in) { return spawn_exchange_log(in, settings); });
}

void start_certifier(PartContext& context) {
  const CertifierSettings settings{
      .rails = &context.connectors.registry,
      .database = context.database_url,
      .ledger = context.actors.ledger,
      .ids = context.ids,
      .real_money = context.config.environment == Environment::production,
      .operators = [&context] { return operators(*context.records.get(), context.clock()); },
      .keep_going = [&context] { return !context.ending.load(); }};
  context.actors.certifier = context.supervision.start_with(
      ActorKind::certifier, [settings](caf::actor_system& in) { return spawn_certifier(in, settings); });
}

void log_exchange(PartContext& context, const CallRecord& call, const ConnectorFactory::Secrets& secrets) {
  if (context.config.jobs.keep_exchanges.count() == 0 || !call.exchange) return;
  BankExchange one{
      .at = context.clock() - call.duration.count(),
      .took = call.duration.count(),
      .connector = call.connector,
      .operation = std::string(call.operation),
      .settlement = call.reference.starts_with(certification_prefix) ? SettlementId{} : call.settlement,
      .trace_id = call.trace_id,
      .outcome = std::string(to_string(call.outcome)),
      .code = call.code,
      .http_status = call.http_status,
      .request_line = call.exchange->asked};
  if (call.operation != "statement") {  // its import keeps the file
    one.request = call.exchange->sent;
    one.response = call.exchange->body;
  }
  if (!context.connectors.exchanges->add({std::move(one), secrets})) context.metrics.exchanges_dropped(1);
}

void show_setups_in_metrics(PartContext& context) {
  std::vector<Metrics::OfSetting> ages, ends;
  std::size_t troubled = 0;
  for (const RailPtr& rail : context.connectors.registry.running()) {
    troubled += rail->setup.trouble.empty() ? 0U : 1U;
    for (const SecretInUse& secret : rail->setup.secrets)
      if (secret.ends_at != 0)
        ends.push_back({rail->name(), secret.setting, static_cast<double>(secret.ends_at) / 1e6});
      else if (secret.made_at != 0)
        ages.push_back(
            {rail->name(), secret.setting, static_cast<double>(context.clock() - secret.made_at) / 1e6});
  }
  context.metrics.connector_setups(ages, ends, troubled);
}

std::vector<HealthItem> health_of_setups(PartContext& context) {
  std::vector<HealthItem> items;
  for (const RailPtr& rail : context.connectors.registry.running()) {
    const auto name = "setup:" + rail->name();
    if (!rail->setup.trouble.empty()) items.push_back({name, false, rail->setup.trouble.in(Lang::en)});
    for (const SecretInUse& secret : rail->setup.secrets)
      if (secret.ends_at != 0 && secret.ends_at - context.clock() < micros(certificate_notice))
        items.push_back(
            {name, false,
             secret.setting + " ends at " + rfc3339(secret.ends_at) + ": renew it in " + secret.reference});
  }
  return items;
}
}  // namespace settled
