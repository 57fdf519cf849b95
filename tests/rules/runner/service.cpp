#include "tests/rules/runner/service.hpp"

#include "actors/rails/circuit_breaker.hpp"
#include "actors/rails/connector.hpp"
#include "actors/rails/file_sender_actor.hpp"
#include "actors/statements/reconciler.hpp"
#include "connectors/bank_files/file_types.hpp"
#include "ledger/commit/ledger_writer.hpp"
#include "security/digest.hpp"

namespace settled::tables {
using namespace std::chrono_literals;
namespace {
const ConnectorType& type_of_rails() {
  static const ConnectorType type = iso20022_type();
  return type;
}

/// The migrations date the first partitions by the machine's clock, so a case begins after that.
std::chrono::microseconds noon_of_tomorrow() {
  return std::chrono::floor<std::chrono::days>(std::chrono::microseconds(wall_time())) + 36h;
}
}  // namespace

Service::Service(Store& store)
    : store_(store), ahead_(noon_of_tomorrow() - std::chrono::microseconds(world_.wall()())) {
  skip(0s);
  start();
}

void Service::skip(std::chrono::seconds time) {
  world_.set_wall(ahead_ += time);
  store_.set_clock(world_.wall()());
}

void Service::restart() {
  world_.kill_all_but({});
  start();
}

void Service::start() {
  published_ = std::make_shared<IntakeRails>();
  start_ledger();
  for (BankRail& rail : rails_) {
    make_connector(rail, std::make_shared<FileQueue>(world_.wall(), world_.steady()));
    start_rail(rail);
  }
  publish_rails();
  start_intake();
  world_.settle();
  if (store_.is_postgresql()) start_reconciler();
  world_.settle();
}

void Service::start_ledger() {
  const auto rules = [this] {
    return std::shared_ptr<const std::vector<RailRule>>(published_, &published_->rules);
  };
  const auto connector_for = [this](const SettlementOrder& order) {
    const auto rail = route(published_->rules, order);
    return rail ? published_->rules[*rail].connector : std::string();
  };
  const LedgerWriterSettings settings{.make_store = [this] { return store_.open_ledger(); },
                                      .book = {.clock = world_.wall(),
                                               .ids = world_.ids(),
                                               .funding_needs_reference = true,
                                               .two_people = true,
                                               .connector_for = connector_for,
                                               .rails = rules},
                                      .on_records = [this](const Records& all) { records_ = all; },
                                      .on_refused = [this](const std::string& why) { failure_ = why; }};
  ledger_ = caf::actor_cast<LedgerActor>(world_.system().spawn(ledger_writer, settings));
}

void Service::start_intake() {
  const IntakeSettings settings{
      .zone_offset = [](std::string_view, std::int64_t) { return 0s; },
      .clock = world_.wall(),
      .ids = world_.ids(),
      .ledger = ledger_,
      .rails_now = [this] { return published_; },
      .on_failure = [this](SettlementId, const std::string& why, bool) { failure_ = why; }};
  intake_ = caf::actor_cast<IntakeActor>(world_.system().spawn(settled::intake, settings));
}

void Service::start_reconciler() {
  const ReconcilerSettings settings{.open_store = [this] { return store_.open_statements(); },
                                    .source_for = [](const std::string&) { return NamedSource{}; },
                                    .records = [this] { return records_; },
                                    .digest = sha256_of_file,
                                    .clock = world_.wall(),
                                    .ids = world_.ids(),
                                    .ledger = ledger_,
                                    .intake = intake_,
                                    .two_people_end_breaks = true,
                                    .on_trouble = [this](const std::string& why) { failure_ = why; }};
  reconciler_ = world_.system().spawn(settled::reconciler, settings);
  world_.note_blocking(reconciler_.id());
}

const ReconcilerActor& Service::reconciler() const {
  if (!reconciler_) throw std::runtime_error(needs_postgresql);
  return reconciler_;
}

BankRail& Service::add_rail(const std::string& bic, std::int64_t balance) {
  const FileBankSettings usual{
      .payouts = {.bank = bic},
      .holder = {"The House", "Dakar", "SN", "SETLSNDA", bic},
      .rules = {.gathering = {.wait = 100ms, .before_cut_off = 0s}, .poll_every = 1s}};
  BankRail& rail = rails_.emplace_back(bic, Bank(bic, balance), usual);
  make_connector(rail, std::make_shared<FileQueue>(world_.wall(), world_.steady()));
  start_rail(rail);
  publish_rails();
  return rail;
}

void Service::configure(BankRail& rail, const std::map<std::string, std::string>& settings) {
  const auto& known = type_of_rails().schema.settings;
  for (const auto& [name, value] : settings) {
    if (name == "priority") {
      rail.priority = std::stoi(value);
      continue;
    }
    const auto setting = std::ranges::find(known, name, &Setting<std::any>::name);
    if (setting == known.end()) throw std::runtime_error("a connector has no setting " + name);
    if (const auto wrong = setting->set(rail.settings, {.value = value}))
      throw std::runtime_error(name + ' ' + *wrong);
  }
  make_connector(rail, rail.connector->files()->queue);
  publish_rails();
}

void Service::make_connector(BankRail& rail, std::shared_ptr<FileQueue> queue) {
  const auto& own = std::any_cast<const FileBankSettings&>(rail.settings);
  Capability capability = file_capability;
  capability.not_found_final_after = type_of_rails().schema.not_found_final_after.value();
  rail.connector = std::make_shared<FileConnector>(
      FileChannel{
          .connector = rail.bic,
          .bank = rail.bic,
          .rules = own.rules,
          .queue = std::move(queue),
          .format = std::make_shared<IsoFormat>(own.holder, IsoProfile{.message = own.profile.message}),
          .transport = {&rail.bank, [](const FileTransport*) {}}},
      capability);
}

void Service::start_rail(BankRail& rail) {
  const FindConnector in_use = [&rail] { return ConnectorInUse{rail.connector}; };
  const auto calls =
      caf::actor_cast<ConnectorActor>(world_.system().spawn(connector, in_use, world_.steady()));
  const CircuitBreakerSettings breaker{
      .connector = rail.bic, .clock = world_.steady(), .wall = world_.wall()};
  const auto withdraw = [&rail](const SettlementPtr& s, const Refusal& why) {
    return rail.connector->files()->queue->withdraw(s, why);
  };
  rail.context = std::make_shared<SettlementContext>(SettlementContext{
      .ledger = ledger_,
      .rail = caf::actor_cast<RailActor>(world_.system().spawn(circuit_breaker, calls, breaker)),
      .capability = rail.connector->capability(),
      .settings = {.inquiry = {.initial = 10s, .max = 30s}},
      .clock = world_.wall(),
      .steady = world_.steady(),
      .proven = world_.steady(),
      .chance = [this] { return world_.chance().next(); },
      .withdraw = withdraw});
  rail.sender.reset();
}

void Service::publish_rails() {
  IntakeRails now;
  for (const BankRail& rail : rails_) {
    RailTerms terms = type_of_rails().terms(rail.settings);
    terms.objection = std::bind_front(&PaymentFormat::objection, rail.connector->files()->format);
    now.rules.push_back({.connector = rail.bic,
                         .banks = {"*"},
                         .rank = rail.priority,
                         .stands_in = true,
                         .terms = std::move(terms)});
    now.contexts.push_back(rail.context);
  }
  published_ = std::make_shared<IntakeRails>(std::move(now));
}

void Service::work(std::chrono::seconds time) {
  constexpr auto step = 500ms;
  const FileSenderSettings sender{
      .links = {.clock = world_.wall(), .steady = world_.steady(), .ids = world_.ids()},
      .ledger = ledger_,
      .intake = intake_,
      .reconciler = reconciler_};
  for (auto steps = time / step; steps > 0 && failure_.empty(); --steps) {
    world_.advance(step);
    store_.set_clock(world_.wall()());
    for (BankRail& rail : rails_) {
      if (!rail.sender)
        rail.sender = std::make_unique<FileSender>(store_.open_files(rail.bic),
                                                   links_of_file_sender(world_.system(), sender));
      world_.run_blocking([&] { rail.sender->round({rail.connector, rail.connector->files()}); });
    }
  }
  if (!failure_.empty()) throw std::runtime_error("an actor has failed: " + failure_);
  for (const BankRail& rail : rails_)
    if (rail.bank.has_unread_files()) throw std::runtime_error("a file of " + rail.bic + " was not read");
}
}  // namespace settled::tables
