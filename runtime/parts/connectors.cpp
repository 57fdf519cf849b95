// What people see and change of connectors: their state, their settings, their exchanges and their
// certification.
#include "actors/rails/bank_watch.hpp"
#include "runtime/rails/certifier.hpp"
#include "runtime/system_impl.hpp"
#include "security/tls.hpp"
#include "storage/connectors/pg_exchange_log.hpp"

namespace settled {
namespace {
std::vector<BankConnection> connections_of(const Rails& rails) {
  std::vector<BankConnection> all;
  for (const RailPtr& rail : rails.all) {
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

BankWatchActor System::Impl::start_bank_watch() {
  const BankWatchSettings settings{
      .connections = [this] { return connections_of(*rails.now()); },
      .ledger = ledger,
      .reader = reader,
      .clock = clock,
      .hold = [this](const std::string& connector) { return holds.of(connector); },
      // People may have decided payments while the bank was away. This job asks it whether they were right.
      .on_back =
          [jobs = scheduler_actor] {
            caf::anon_send(jobs, RunJob{"bank_watch", "retry"});
          },
      .on_look = [this](const std::string& connector, bool reached) { board.reached(connector, reached); }};
  return caf::actor_cast<BankWatchActor>(
      supervised(ActorKind::bank_watch, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(bank_watch, settings));
      }));
}

ConnectorManagerActor System::Impl::start_connector_manager() {
  return caf::actor_cast<ConnectorManagerActor>(
      supervised(ActorKind::connector_manager, [owner = manager](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(spawn_connector_manager(self->system(), owner));
      }));
}

ExchangeLogActor System::Impl::start_exchange_log() {
  const auto keep = config.jobs.keep_exchanges;
  const ExchangeLogSettings settings{database_url, exchanges,
                                     [this, keep] { return believed.now() - micros(keep); },
                                     config.archive.is_set_up() && keep.count() > 0,
                                     [this](std::size_t calls) { metrics.exchanges_dropped(calls); }};
  return caf::actor_cast<ExchangeLogActor>(
      supervised(ActorKind::exchange_log, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(spawn_exchange_log(self->system(), settings));
      }));
}

CertifierActor System::Impl::start_certifier() {
  const CertifierSettings settings{.rails = &rails,
                                   .database = database_url,
                                   .ledger = ledger,
                                   .ids = ids,
                                   .real_money = config.environment == Environment::production,
                                   .operators = [this] { return operators(*records.get(), clock()); },
                                   .keep_going = [this] { return !ending.load(); }};
  return caf::actor_cast<CertifierActor>(
      supervised(ActorKind::certifier, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(spawn_certifier(self->system(), settings));
      }));
}

void System::Impl::log_exchange(const CallRecord& call, const ConnectorFactory::Secrets& secrets) {
  if (config.jobs.keep_exchanges.count() == 0 || !call.exchange) return;
  BankExchange one{
      .at = clock() - call.duration.count(),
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
  if (!exchanges->add({std::move(one), secrets})) metrics.exchanges_dropped(1);
}

void System::Impl::show_setups_in_metrics() {
  std::vector<Metrics::OfSetting> ages, ends;
  std::size_t troubled = 0;
  for (const RailPtr& rail : rails.running()) {
    troubled += rail->setup.trouble.empty() ? 0U : 1U;
    for (const SecretInUse& secret : rail->setup.secrets)
      if (secret.ends_at != 0)
        ends.push_back({rail->name(), secret.setting, static_cast<double>(secret.ends_at) / 1e6});
      else if (secret.made_at != 0)
        ages.push_back({rail->name(), secret.setting, static_cast<double>(clock() - secret.made_at) / 1e6});
  }
  metrics.connector_setups(ages, ends, troubled);
}

std::vector<HealthItem> System::Impl::health_of_setups() const {
  std::vector<HealthItem> items;
  for (const RailPtr& rail : rails.running()) {
    const auto name = "setup:" + rail->name();
    if (!rail->setup.trouble.empty()) items.push_back({name, false, rail->setup.trouble.in(Lang::en)});
    for (const SecretInUse& secret : rail->setup.secrets)
      if (secret.ends_at != 0 && secret.ends_at - clock() < micros(certificate_notice))
        items.push_back(
            {name, false,
             secret.setting + " ends at " + rfc3339(secret.ends_at) + ": renew it in " + secret.reference});
  }
  return items;
}
}  // namespace settled
