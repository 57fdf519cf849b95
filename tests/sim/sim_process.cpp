#include "tests/sim/sim_process.hpp"

#include "actors/bulk/bulk_supervisor.hpp"
#include "runtime/supervision/supervisor.hpp"
#include "tests/sim/lossy_rail.hpp"

#include <caf/actor_cast.hpp>

namespace settled::tests {
using namespace std::chrono_literals;
namespace {
/// The same bank plays an operator of wallets.
const WalletRail operators{.connector = "wallets", .operators = {"MTN-CI"}, .any_party = true};
}  // namespace

LedgerWriterActor::behavior_type quiet_writer(LedgerWriterActor::stateful_pointer<LedgerWriterState> self,
                                              LedgerWriterSettings settings) {
  self->set_exception_handler([](std::exception_ptr&) { return caf::make_error(caf::sec::runtime_error); });
  return ledger_writer(self, std::move(settings));
}

SimProcess::SimProcess(VirtualActors& world, Verdict& verdict, SimProcessSettings settings)
    : world_(world), verdict_(verdict), settings_(std::move(settings)) {}

caf::actor SimProcess::supervised(const std::string& name,
                                  std::function<caf::actor(caf::event_based_actor*)> start_child,
                                  std::chrono::seconds window) {
  return supervise(world_.system(), {.name = name,
                                     .start = std::move(start_child),
                                     .policy = {.window = window},
                                     .may_restart = [this] { return !wants_to_end_; },
                                     .on_restart =
                                         [this](const std::string& who, const std::string& why) {
                                           ++restarts;
                                           if (verdict_.keeps())
                                             verdict_.note("restart of " + who + ": " + why);
                                         },
                                     .on_give_up =
                                         [this](const std::string& who, const std::string& why) {
                                           wants_to_end_ = true;
                                           if (verdict_.keeps()) verdict_.note(who + " is given up: " + why);
                                         }});
}

void SimProcess::start() {
  runs_ = true;
  wants_to_end_ = false;
  parked_ = 0;
  senders_.clear();
  ++starts;
  verdict_.note("process starts");
  auto store = settings_.store;
  store.on_fenced = [this](const std::string& why) {
    wants_to_end_ = true;
    verdict_.note("fenced: " + why);
  };
  store.steady = world_.steady();
  store.on_proved = [this](Micros since) { proven_ = since; };
  const LedgerWriterSettings writer{
      .make_store = [store] { return make_memory_ledger_store(store); },
      .book = {.clock = world_.wall(),
               .ids = world_.ids(),
               .two_people = true,
               .wallet_rails = [] { return std::vector<WalletRail>{operators}; },
               .connector_for = [](const SettlementOrder&) { return "bank"; },
               .rails = [this] { return more_rules_; }}};
  ledger_ = caf::actor_cast<LedgerActor>(supervised(
      "ledger_writer",
      [writer](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(quiet_writer, writer));
      },
      10min));
  rail_ = start_rail(settings_.bank);
  start_intake();
  if (spawn_bulk_store_) start_desk();
}

void SimProcess::pay_files(std::function<BulkStoreActor()> spawn_store) {
  spawn_bulk_store_ = std::move(spawn_store);
  start_desk();
}

void SimProcess::start_desk() {
  const auto store = spawn_bulk_store_();
  const BulkSupervisorSettings settings{.store = store,
                                        .answers = store,
                                        .job = {.store = store,
                                                .intake = intake_,
                                                .process_start = world_.now(),
                                                .portion = 3,
                                                .careful_portion = 2},
                                        .alone_max = [](Currency) { return 0; }};
  desk_ =
      caf::actor_cast<BulkSupervisorActor>(supervised("bulk_desk", [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(bulk_supervisor, settings));
      }));
}

RailActor SimProcess::lossy(RailActor next, bool watch) {
  LossyRail settings{.next = std::move(next), .loses = [this] { return settings_.loses_answer(); }};
  if (watch)
    settings.on_send = [this](const caf::strong_actor_ptr& who, const std::string& reference) {
      sender_seen(who, reference);
    };
  return world_.system().spawn(lossy_rail, settings);
}

void SimProcess::add_rail(RailRule rule, std::function<std::shared_ptr<Connector>()> connect) {
  more_rules_->push_back(std::move(rule));
  more_connectors_.push_back(std::move(connect));
}

RailActor SimProcess::start_rail(const std::shared_ptr<Connector>& bank) {
  const auto connector_actor = caf::actor_cast<RailActor>(
      supervised("connector", [bank, now = world_.steady()](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(
            self->spawn(connector, FindConnector([bank] { return ConnectorInUse{bank}; }), now));
      }));
  auto places = settings_.breaker;
  places.payments_max = static_cast<int>(settings_.calls_under_way_max);
  const CircuitBreakerSettings breaker{
      .connector = std::string(bank->name()),
      .breaker = places,
      .clock = world_.steady(),
      .answer_max = settings_.settlement.send_begins_max + settings_.settlement.send_lasts_max + 2s,
      .inquiries_max = places.payments_max};
  const auto behind = lossy(connector_actor, false);
  const auto breaker_actor =
      caf::actor_cast<RailActor>(supervised("breaker", [behind, breaker](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(circuit_breaker, behind, breaker));
      }));
  return lossy(breaker_actor, true);
}

void SimProcess::start_intake() {
  IntakeSettings settings{
      .policy = std::make_shared<const Policy>(Policy{.windows_always_open = true}),
      .zone_offset = [](std::string_view, std::int64_t) { return std::chrono::seconds(0); },
      .clock = world_.wall(),
      .ids = world_.ids(),
      .ledger = ledger_,
      .on_failure =
          [this](SettlementId id, const std::string& why, bool parked) {
            if (parked) ++parked_;
            if (verdict_.keeps()) verdict_.note((parked ? "parked " : "failed ") + id.text() + ": " + why);
          },
      .on_recovered =
          [this](const RecoveryReport& report) {
            if (verdict_.keeps()) verdict_.note("recovered " + std::to_string(report.taken_up));
          }};
  settings.rules.push_back({.connector = "bank", .banks = {"*"}, .methods = {}});
  settings.rules.push_back({.connector = operators.connector,
                            .banks = operators.operators,
                            .methods = {},
                            .wallets = true,
                            .any_party = true});
  settings.rails.push_back(std::make_shared<SettlementContext>(
      SettlementContext{.ledger = ledger_,
                        .rail = rail_,
                        .capability = settings_.bank->capability(),
                        .settings = settings_.settlement,
                        .clock = world_.wall(),
                        .steady = world_.steady(),
                        .proven = [this] { return proven_; },
                        .chance = [this] { return world_.chance().next(); }}));
  settings.rails.push_back(settings.rails.front());
  settings.rules.insert(settings.rules.end(), more_rules_->begin(), more_rules_->end());
  for (const auto& connect : more_connectors_) {
    const auto bank = connect();
    auto context = std::make_shared<SettlementContext>(*settings.rails.front());
    context->rail = start_rail(bank);
    context->capability = bank->capability();
    settings.rails.push_back(std::move(context));
  }
  intake_ = caf::actor_cast<IntakeActor>(supervised("intake", [settings](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn(settled::intake, settings));
  }));
}

/// Payments arrive here in the order in which they were sent, and newer actors have higher ids. So if an
/// older actor sends after a newer one, a settlement has two living actors.
void SimProcess::sender_seen(const caf::strong_actor_ptr& who, const std::string& reference) {
  if (!who) return;
  auto& latest = senders_[reference];
  if (who->id() < latest) verdict_.fail("two actors of one settlement live: " + reference);
  latest = who->id();
}

void SimProcess::kill() {
  if (!runs_) return;
  runs_ = false;
  verdict_.note("process dies");
  world_.kill_all_but({"client"});
}
}  // namespace settled::tests
