#include "runtime/rails/rail_yard.hpp"

#include "actors/rails/connector.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/banks/connectors.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

namespace settled {
namespace {
/// Between two tries of settings that have failed.
constexpr Micros yard_pause = 2 * one_second;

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

RailYard::RailYard(caf::actor_system& system, RailYardSettings settings)
    : system_(system), settings_(std::move(settings)) {
  for (const auto& one : registered_connectors(settings_.database)) known_[one.name] = one;
}

void RailYard::start() {
  const std::lock_guard lock(mutex_);
  follow_all(true);
  write_registry();
}

void RailYard::look(bool at_once) {
  const std::lock_guard lock(mutex_);
  if (closed_) return;
  if (at_once) tries_at_.clear();
  follow_all(false);
  for (const RailPtr& rail : settings_.directory.running())
    if (rail->capability.takes_files && !couriers_.contains(rail->name()))
      couriers_[rail->name()] = settings_.start_courier(rail->name());
  std::erase_if(replaced_,
                [now = settings_.steady()](const Replaced& one) { return one.calls_end_at < now; });
  try {
    write_registry();
  } catch (const std::runtime_error& e) {
    log_debug("registry_not_written", {{"why", e.what()}});  // the next look writes it
  }
}

void RailYard::close() {
  const std::lock_guard lock(mutex_);
  closed_ = true;
  for (const RailPtr& rail : settings_.directory.running()) stop_actors(*rail);
  settings_.directory.clear();
  replaced_.clear();
}

const ConnectorConfig* RailYard::in_file(const std::string& name) const {
  const auto& all = settings_.maker.config.connectors;
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const ConnectorConfig& c) { return c.name == name; });
  return at == all.end() ? nullptr : &*at;
}

void RailYard::follow_all(bool at_start) {
  const RailMaker& maker = settings_.maker;
  const auto records = settings_.records();
  const auto follow_record = [&](const ConnectorRecord& record) {
    follow(record.name, record.version, [&] { return maker.of_record(record); });
  };
  for (const ConnectorConfig& c : maker.config.connectors) {
    const auto record = std::find_if(records.begin(), records.end(),
                                     [&](const auto& one) { return one.name == c.name && !one.removed; });
    if (record == records.end()) {
      follow(c.name, 0, [&] { return maker.of_file(c); });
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
    if (const auto rail = settings_.directory.find(record.name); rail && record.removed) drain(*rail);
  }
}

void RailYard::follow(const std::string& name, std::int64_t version, const std::function<MadeRail()>& make) {
  if (settings_.steady() < tries_at_[name]) return;
  const auto running = settings_.directory.find(name);
  const bool works = running && running->usable && !running->removed;
  auto made = works && running->setup.version == version ? settings_.maker.rotated(*running) : make();
  if (!made) return show_trouble(*running, {});
  if (made->problems.empty()) return install(std::move(made->rail));

  tries_at_[name] = settings_.steady() + yard_pause;
  const Refusal& problem = made->problems.front();
  if (works && !has_lapsed_secret(*running)) return keep_running(*running, *made);
  if (!running || works || running->setup.version != version) install(std::move(made->rail));
  show_trouble(*settings_.directory.find(name),
               say_connector("connector_unusable", setting_of(problem), problem.detail));
}

// Settings that cannot be used must not keep the old ones from rotating, or from draining.
void RailYard::keep_running(const Rail& rail, const MadeRail& failed) {
  const auto now = [&] { return settings_.directory.find(rail.name()); };
  if (failed.rail.setup.version != rail.setup.version)
    if (auto fresh = settings_.maker.rotated(rail); fresh && fresh->problems.empty())
      install(std::move(fresh->rail));
  if (rail.rule.open && !failed.rail.rule.open) close_to_orders(*now());
  const Refusal& problem = failed.problems.front();
  show_trouble(*now(), say_connector("connector_not_replaced", setting_of(problem), problem.detail));
}

void RailYard::close_to_orders(Rail rail) {
  rail.config.status = rail.setup.status = ConnectorStatus::draining;
  rail.rule.open = false;
  rail.rule.drains = !rail.removed;
  settings_.board.offer(offer_of(rail));
  settings_.directory.put(std::move(rail));
}

void RailYard::show_trouble(const Rail& rail, Text trouble) {
  const auto words = trouble.in(Lang::en);
  if (words == rail.setup.trouble.in(Lang::en)) return;
  if (!words.empty()) log_warning("connector_trouble", {{"connector", rail.name()}, {"why", words}});
  Rail same = rail;
  same.setup.trouble = std::move(trouble);
  settings_.directory.put(std::move(same));
}

void RailYard::install(Rail rail) {
  RailDirectory* directory = &settings_.directory;
  const auto name = rail.name();
  const auto place = directory->now()->place_of(name);
  const auto before = directory->at(place);
  RegisteredConnector& known = known_[name];
  // A sandbox gets another port at each start.
  const bool stays_sandbox =
      rail.setup.source == ConnectorSource::sandbox && known.source == to_string(ConnectorSource::sandbox);
  const bool moves = !known.address.empty() && known.address != rail.address && !stays_sandbox;
  rail.moved_at = known.moved_at;
  rail.breaker_settings = settings_.maker.breaker_settings(rail);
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
    if (known.breaker != BreakerState::CLOSED) settings_.board.breaker(name, known.breaker);
    start_actors(rail, place);
  }

  auto context = settings_.context_for(name);
  context.rail = caf::actor_cast<RailActor>(rail.breaker);
  context.capability = rail.capability;
  context.payments_max = rail.config.in_flight_max;
  context.settings = settings_.maker.settlement_settings(rail);
  context.newest = [directory, place] {
    const auto now = directory->at(place);
    return now ? now->context : nullptr;
  };
  context.moved_at = [directory, place] {
    const auto now = directory->at(place);
    return now ? now->moved_at : std::numeric_limits<Micros>::max();
  };
  rail.context = std::make_shared<const SettlementContext>(std::move(context));
  directory->put(std::move(rail), moves ? settings_.clock : Clock());

  const auto installed = directory->at(place);
  known = registered(*installed, BreakerState::CLOSED);
  settings_.board.offer(offer_of(*installed));
  if (!installed->usable) {  // its breaker must know it before an order comes
    settings_.board.reached(name, false);
    caf::anon_send(installed->breaker, CheckRail{no_payment()});
  }
  if (!before) return settings_.on_rail_started(*installed);
  if (installed->usable && (!before->usable || moves)) caf::anon_send(installed->breaker, ResetBreaker{});
  log_info("connector_replaced", {{"connector", name}, {"version", installed->setup.version}});
}

void RailYard::start_actors(Rail& rail, std::size_t place) {
  const RailDirectory* directory = &settings_.directory;
  const FindConnector in_use = [directory, place] {
    const auto now = directory->at(place);
    return now ? ConnectorInUse{now->connector, now->config.send_timeout} : ConnectorInUse{};
  };
  // A connector waits while the HSM signs.
  const bool may_block = !settings_.maker.config.hsm.module.empty();
  rail.connector_actor = settings_.supervise(
      ActorKind::connector, "connector:" + rail.name(),
      [=, steady = settings_.steady](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(may_block ? self->spawn<caf::detached>(connector, in_use, steady)
                                                     : self->spawn(connector, in_use, steady));
      });
  rail.breaker = settings_.supervise(ActorKind::breaker, "breaker:" + rail.name(),
                                     [=, behind = caf::actor_cast<ConnectorActor>(rail.connector_actor),
                                      first = rail.breaker_settings](caf::event_based_actor* self) {
                                       const auto now = directory->at(place);
                                       return caf::actor_cast<caf::actor>(self->spawn(
                                           circuit_breaker, behind, now ? now->breaker_settings : first));
                                     });
}

void RailYard::drain(const Rail& rail) {
  const Micros now = settings_.steady();
  Micros& next_look = stops_at_[rail.name()];
  if (rail.removed && now < next_look) return;
  next_look = now + yard_pause;
  if (!rail.removed) {
    Rail closed = rail;
    closed.removed = true;
    return close_to_orders(std::move(closed));
  }
  if (may_have_payments(rail.name())) return;
  replaced_.push_back({now, settings_.directory.find(rail.name())});
  settings_.directory.put(
      {.config = {.name = rail.name()}, .rule = {.connector = rail.name(), .open = false}, .removed = true});
  stop_actors(rail);
  if (settings_.board.breaker_of(rail.name()) != BreakerState::CLOSED)
    rail.breaker_settings.on_state(BreakerState::CLOSED);  // ends its alert
  log_info("connector_stopped", {{"connector", rail.name()}});
}

void RailYard::stop_actors(const Rail& rail) {
  if (const auto courier = couriers_.extract(rail.name())) stop("courier:" + rail.name(), courier.mapped());
  if (!rail.breaker) return;
  stop("breaker:" + rail.name(), rail.breaker);
  stop("connector:" + rail.name(), rail.connector_actor);
}

void RailYard::stop(const std::string& name, const caf::actor& slot) {
  const caf::scoped_actor self{system_};
  self->send_exit(slot, caf::exit_reason::user_shutdown);
  self->wait_for(slot);
  settings_.on_actor_stopped(name);
}

bool RailYard::may_have_payments(const std::string& name) {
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

void RailYard::write_registry() {
  std::vector<RegisteredConnector> rows;
  for (const RailPtr& rail : settings_.directory.running())
    rows.push_back(registered(*rail, settings_.board.breaker_of(rail->name())));
  if (written_ == rows) return;
  register_connectors(settings_.database, rows);
  written_ = std::move(rows);
}
}  // namespace settled
