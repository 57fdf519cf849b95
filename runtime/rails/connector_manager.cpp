#include "runtime/rails/connector_manager.hpp"

#include "actors/rails/connector.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/banks/connectors.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

namespace settled {
namespace {
/// Between two tries of settings that have failed.
constexpr Micros manager_pause = 2 * one_second;

WalletRail offer_of(const Rail& rail) {
  const RailRule& rule = rail.rule;
  return {.connector = rule.connector,
          .operators = rule.wallets && (rule.open || rule.drains) ? rule.banks : std::vector<std::string>(),
          .collects = rule.collects,
          .pays = rule.pays,
          .any_party = rule.any_party,
          .priority = rail.config.priority,
          .drains = rule.drains};
}

RegisteredConnector registered(const Rail& rail, BreakerState breaker) {
  const ConnectorSetup& setup = rail.setup;
  return {rail.name(),
          rail.config.type,
          rail.capability,
          std::string(to_string(setup.source)),
          std::string(to_string(setup.status)),
          setup.priority,
          setup.settings,
          setup.secrets,
          breaker,
          rail.address,
          rail.moved_at};
}
}  // namespace

std::string setting_of(const Refusal& problem) { return problem.field.substr(problem.field.rfind('/') + 1); }

ConnectorManager::ConnectorManager(caf::actor_system& system, ConnectorManagerSettings settings)
    : system_(system), settings_(std::move(settings)) {
  for (const auto& one : registered_connectors(settings_.database)) known_[one.name] = one;
  settings_.factory.pasts = connector_pasts(settings_.database);
}

void ConnectorManager::start() {
  const std::lock_guard lock(mutex_);
  follow_all(true);
  write_registry();
}

void ConnectorManager::look(bool at_once) {
  const std::lock_guard lock(mutex_);
  if (closed_) return;
  if (at_once) tries_at_.clear();
  follow_all(false);
  for (const RailPtr& rail : settings_.registry.running())
    if (rail->capability.takes_files && !file_senders_.contains(rail->name()))
      file_senders_[rail->name()] = settings_.start_file_sender(rail->name());
  std::erase_if(replaced_,
                [now = settings_.steady()](const Replaced& one) { return one.calls_end_at < now; });
  try {
    write_registry();
  } catch (const std::runtime_error& e) {
    log_debug("registry_not_written", {{"why", e.what()}});  // the next look writes it
  }
}

void ConnectorManager::close() {
  const std::lock_guard lock(mutex_);
  closed_ = true;
  for (const RailPtr& rail : settings_.registry.running()) stop_actors(*rail);
  settings_.registry.clear();
  replaced_.clear();
}

const ConnectorConfig* ConnectorManager::in_file(const std::string& name) const {
  const auto& all = settings_.factory.config.connectors;
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const ConnectorConfig& c) { return c.name == name; });
  return at == all.end() ? nullptr : &*at;
}

void ConnectorManager::follow_all(bool at_start) {
  const ConnectorFactory& factory = settings_.factory;
  const auto records = settings_.records();
  const auto follow_record = [&](const ConnectorRecord& record) {
    follow(record.name, record.version, [&] {
      return factory.of_record(
          {record.name, record.version, value_as_approved(record, factory.past_of(record.name))});
    });
  };
  for (const ConnectorConfig& c : factory.config.connectors) {
    const auto record = std::find_if(records.begin(), records.end(),
                                     [&](const auto& one) { return one.name == c.name && !one.removed; });
    if (record == records.end()) {
      follow(c.name, 0, [&] { return factory.of_file(c); });
      continue;
    }
    if (at_start)
      log_warning("connector_of_file_ignored", {{"connector", c.name}, {"why", "a record has this name"}});
    follow_record(*record);
  }
  for (const ConnectorRecord& record : records) {
    if (in_file(record.name)) continue;
    // An order may have been on its way to the ledger while the removal was approved.
    if (!record.removed || (at_start && may_have_payments(record.name))) follow_record(record);
    if (const auto rail = settings_.registry.find(record.name); rail && record.removed) drain(*rail);
  }
}

void ConnectorManager::follow(const std::string& name, std::int64_t version,
                              const std::function<MadeRail()>& make) {
  if (settings_.steady() < tries_at_[name]) return;
  const auto running = settings_.registry.find(name);
  const bool works = running && running->usable && !running->removed;
  auto made = works && running->setup.version == version ? settings_.factory.rotated(*running) : make();
  if (!made) return show_trouble(*running, {});
  if (made->problems.empty()) return install(std::move(made->rail));

  tries_at_[name] = settings_.steady() + manager_pause;
  const Refusal& problem = made->problems.front();
  if (works && !has_lapsed_secret(*running)) return keep_running(*running, *made);
  if (!running || works || running->setup.version != version) install(std::move(made->rail));
  show_trouble(*settings_.registry.find(name),
               say_connector("connector_unusable", setting_of(problem), problem.detail));
}

// Settings that cannot be used must not keep the old ones from rotating, or from draining.
void ConnectorManager::keep_running(const Rail& rail, const MadeRail& failed) {
  const auto now = [&] { return settings_.registry.find(rail.name()); };
  if (failed.rail.setup.version != rail.setup.version)
    if (auto fresh = settings_.factory.rotated(rail); fresh && fresh->problems.empty())
      install(std::move(fresh->rail));
  if (rail.rule.open && !failed.rail.rule.open) close_to_orders(*now());
  const Refusal& problem = failed.problems.front();
  show_trouble(*now(), say_connector("connector_not_replaced", setting_of(problem), problem.detail));
}

void ConnectorManager::close_to_orders(Rail rail) {
  rail.config.status = rail.setup.status = ConnectorStatus::draining;
  rail.rule.open = false;
  rail.rule.drains = !rail.removed;
  settings_.health.offer(offer_of(rail));
  settings_.registry.put(std::move(rail));
}

void ConnectorManager::show_trouble(const Rail& rail, Text trouble) {
  const auto words = trouble.in(Lang::en);
  if (words == rail.setup.trouble.in(Lang::en)) return;
  if (!words.empty()) log_warning("connector_trouble", {{"connector", rail.name()}, {"why", words}});
  Rail same = rail;
  same.setup.trouble = std::move(trouble);
  settings_.registry.put(std::move(same));
}

void ConnectorManager::install(Rail rail) {
  ConnectorRegistry* registry = &settings_.registry;
  const auto name = rail.name();
  const auto place = registry->now()->place_of(name);
  const auto before = registry->at(place);
  RegisteredConnector& known = known_[name];
  // A sandbox gets another port at each start.
  const bool stays_sandbox =
      rail.setup.source == ConnectorSource::sandbox && known.source == to_string(ConnectorSource::sandbox);
  const bool moves = !known.address.empty() && known.address != rail.address && !stays_sandbox;
  rail.moved_at = known.moved_at;
  rail.breaker_settings = settings_.factory.breaker_settings(rail);
  settings_.complete_breaker(rail.breaker_settings);
  // An order may have come a moment after the approval, or before settled.toml was changed.
  if (rail.config.status == ConnectorStatus::testing)
    rail.breaker_settings.sends_stopped = [] { return std::string("it leads to a test system"); };
  if (before && before->breaker) {
    rail.connector_actor = before->connector_actor;
    rail.breaker = before->breaker;
    // Before any payment counts with the new time-outs.
    caf::anon_send(rail.breaker, ChangeBreaker{rail.breaker_settings});
    replaced_.push_back({settings_.steady() + 2 * micros(before->breaker_settings.answer_max), before});
  } else if (rail.connector) {
    // The lease may have told of an open breaker that the last owner had not registered yet.
    if (known.breaker != BreakerState::CLOSED) settings_.health.breaker(name, known.breaker);
    start_actors(rail, place);
  }

  auto context = settings_.context_for(name);
  context.rail = caf::actor_cast<RailActor>(rail.breaker);
  context.capability = rail.capability;
  context.payments_max = rail.config.in_flight_max;
  context.settings = settings_.factory.settlement_settings(rail);
  context.newest = [registry, place] {
    const auto now = registry->at(place);
    return now ? now->context : nullptr;
  };
  context.moved_at = [registry, place] {
    const auto now = registry->at(place);
    return now ? now->moved_at : std::numeric_limits<Micros>::max();
  };
  rail.context = std::make_shared<const SettlementContext>(std::move(context));
  registry->put(std::move(rail), moves ? settings_.clock : Clock());

  const auto installed = registry->at(place);
  known = registered(*installed, BreakerState::CLOSED);
  settings_.health.offer(offer_of(*installed));
  if (!installed->usable) {  // its breaker must know it before an order comes
    settings_.health.reached(name, false);
    caf::anon_send(installed->breaker, CheckRail{no_payment()});
  }
  if (!before) return settings_.on_rail_started(*installed);
  if (installed->usable && (!before->usable || moves)) caf::anon_send(installed->breaker, ResetBreaker{});
  log_info("connector_replaced", {{"connector", name}, {"version", installed->setup.version}});
}

void ConnectorManager::start_actors(Rail& rail, std::size_t place) {
  const ConnectorRegistry* registry = &settings_.registry;
  const FindConnector in_use = [registry, place] {
    const auto now = registry->at(place);
    return now ? ConnectorInUse{now->connector, now->config.send_timeout} : ConnectorInUse{};
  };
  // A connector waits while the HSM signs.
  const bool may_block = !settings_.factory.config.hsm.module.empty();
  rail.connector_actor = settings_.supervise(
      ActorKind::connector, "connector:" + rail.name(),
      [=, steady = settings_.steady](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(may_block ? self->spawn<caf::detached>(connector, in_use, steady)
                                                     : self->spawn(connector, in_use, steady));
      });
  rail.breaker = settings_.supervise(ActorKind::breaker, "breaker:" + rail.name(),
                                     [=, behind = caf::actor_cast<ConnectorActor>(rail.connector_actor),
                                      first = rail.breaker_settings](caf::event_based_actor* self) {
                                       const auto now = registry->at(place);
                                       return caf::actor_cast<caf::actor>(self->spawn(
                                           circuit_breaker, behind, now ? now->breaker_settings : first));
                                     });
}

void ConnectorManager::drain(const Rail& rail) {
  const Micros now = settings_.steady();
  Micros& next_look = stops_at_[rail.name()];
  if (rail.removed && now < next_look) return;
  next_look = now + manager_pause;
  if (!rail.removed) {
    Rail closed = rail;
    closed.removed = true;
    return close_to_orders(std::move(closed));
  }
  if (may_have_payments(rail.name())) return;
  replaced_.push_back({now, settings_.registry.find(rail.name())});
  settings_.registry.put(
      {.config = {.name = rail.name()}, .rule = {.connector = rail.name(), .open = false}, .removed = true});
  stop_actors(rail);
  if (settings_.health.breaker_of(rail.name()) != BreakerState::CLOSED)
    rail.breaker_settings.on_state(BreakerState::CLOSED);  // ends its alert
  log_info("connector_stopped", {{"connector", rail.name()}});
}

void ConnectorManager::stop_actors(const Rail& rail) {
  if (const auto file_sender = file_senders_.extract(rail.name()))
    stop("courier:" + rail.name(), file_sender.mapped());
  if (!rail.breaker) return;
  stop("breaker:" + rail.name(), rail.breaker);
  stop("connector:" + rail.name(), rail.connector_actor);
}

void ConnectorManager::stop(const std::string& name, const caf::actor& slot) {
  const caf::scoped_actor self{system_};
  self->send_exit(slot, caf::exit_reason::user_shutdown);
  self->wait_for(slot);
  settings_.on_actor_stopped(name);
}

bool ConnectorManager::may_have_payments(const std::string& name) {
  bool has = true;
  const caf::scoped_actor self{system_};
  self->request(settings_.ledger, std::chrono::seconds(2), ReadInFlight{})
      .receive(
          [&](const InFlight& open) {
            has = std::any_of(open.settlements.begin(), open.settlements.end(),
                              [&](const SettlementPtr& s) { return s->connector == name; });
          },
          [](const caf::error&) {});
  return has;
}

void ConnectorManager::write_registry() {
  std::vector<RegisteredConnector> rows;
  for (const RailPtr& rail : settings_.registry.running())
    rows.push_back(registered(*rail, settings_.health.breaker_of(rail->name())));
  if (written_ == rows) return;
  register_connectors(settings_.database, rows);
  written_ = std::move(rows);
}
}  // namespace settled
