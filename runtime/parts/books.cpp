#include "actors/figures.hpp"
#include "actors/scheduler.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/identity.hpp"
#include "ledger/commit/ledger_writer.hpp"
#include "runtime/system_impl.hpp"
#include "storage/check/pg_books_checker.hpp"
#include "storage/installation.hpp"
#include "storage/pg/pg_ownership.hpp"
#include "storage/read/pg_reader.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "telemetry/log.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <filesystem>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// A restored backup brings back the keys and identities that were revoked after it. They end again before
/// the port opens.
void revoke_again(caf::actor_system& actors, const LedgerActor& ledger, const RecordType& type,
                  const std::string& name) {
  const ChangeRecord revocation{.caller = "settled",
                                .kind = std::string(type.name),
                                .name = name,
                                .value = "",
                                .reason = "restored backup: it was revoked before"};
  bool revoked = false;
  caf::scoped_actor self{actors};
  self->request(ledger, 60s, revocation)
      .receive([&](const RecordsFound& found) { revoked = found.refusals.empty(); },
               [](const caf::error&) {});
  if (!revoked)
    throw StartFailure(EX_UNAVAILABLE, "the " + revocation.kind + ' ' + name +
                                           " was revoked after this backup, and cannot be revoked again.");
}
}  // namespace

void System::Impl::start_ledger() {
  PgLedgerSettings store{.database_url = database_url,
                         .owner = owner,
                         .on_database =
                             [this](bool up, const std::string& why) {
                               metrics.database_up(up);
                               ledger_trouble.set(up ? "" : "the database is away: " + why);
                               if (!up) log_warning("ledger_waits", {{"why", why}});
                               if (up) log_info("ledger_writes_again");
                             },
                         .steady = steady,
                         .on_proved = [this](Micros since) { proof.renew(since); },
                         .wrote_before = [this] { return proof.ever(); },
                         .keep_waiting = [this] { return goes_on(); },
                         // Another process writes to the ledger now, so our state in memory may be wrong.
                         .on_fenced = [this](const std::string& why) { books.lose(why); }};
  metrics.slices_pending(Currency().code(), 0);
  const bool production = has_production_rules(config.environment);
  LedgerWriterSettings settings{
      .make_store = [store] { return make_pg_ledger_store(store); },
      .book = {.clock = clock,
               .ids = ids,
               .hits_in = [rules = process.house_policy](
                              const SettlementOrder& order) { return hits_in(order, rules->blocked); },
               .listed = listed_in(process.house_policy),
               .waiting = {.in_all = config.settlement.max_waiting,
                           .of_one_client = config.settlement.max_waiting_per_client},
               .reversal_pause = micros(config.settlement.reversal_every),
               .funding_alone_max = daily_max(config.limits.funding_alone_max, config.environment),
               .on_behalf_max = daily_max(config.limits.on_behalf_max, config.environment),
               .operator_share_percent = config.limits.operator_share_percent,
               .funding_needs_reference = production,
               .two_people = production,
               .controls = config.security.controls,
               .quarantined = [this] { return books.quarantined(); },
               .wallet_rails = [this] { return board.now(); },
               .connector_for =
                   [this](const SettlementOrder& order) {
                     const auto now = rails.now();
                     const auto rail = route(now->rules, order,
                                             [this](const std::string& name) { return board.works(name); });
                     return rail ? now->rules[*rail].connector : std::string();
                   },
               .rails =
                   [this] {
                     const auto now = rails.now();
                     return std::shared_ptr<const std::vector<RailRule>>(now, &now->rules);
                   },
               .works = [this](const std::string& name) { return board.works(name); }},
      .on_take_over =
          [this](const LedgerSnapshot& taken) {
            books.took_over(taken);
            log_readers.log_ends_at(taken.last_seq);
          },
      .prove_every = 1s,
      .beside_commit = true,
      .on_records =
          [this, keys = std::weak_ptr(front)](const Records& all) {
            // A slow commit may end after the front.
            if (const auto still_there = keys.lock()) still_there->know(all);
            holds.know(all);
            books.saw(all);
            records.set(all);
            webhooks_changed = true;
          },
      .on_breaks = [this](std::string_view kind, std::size_t open) { metrics.open_breaks(kind, open); },
      .on_slices = [this](Currency currency,
                          std::int64_t open) { metrics.slices_pending(currency.code(), open); },
      .on_refused =
          [](const std::string& why) {
            log_warning("request_refused_by_database", {{"why", why}});
          },
      .on_commit =
          [this, listener = front->listener()](const LedgerWriterSettings::Commit& commit) {
            metrics.committed(commit.settlements, commit.seconds, commit.oldest_waited, commit.waiting);
            books.saw({commit.last_seq, commit.last_hash});
            log_readers.log_ends_at(commit.last_seq);
            caf::anon_send(listener, EventsCommitted{0, commit.last_seq, commit.only_settlements});
          }};
  ledger = caf::actor_cast<LedgerActor>(
      supervised(ActorKind::ledger_writer, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(ledger_writer, settings));
      }));
  reader = start_reader("reader");
  // Questions about a single object do not wait behind a long list.
  searcher = start_reader("searcher");
  // Health must not wait behind a long list. With `owner`, a process that has lost the ledger is not ready.
  health_reader = start_reader("health_reader", owner);
}

ReaderActor System::Impl::start_reader(const char* name, const std::string& whose) {
  return caf::actor_cast<ReaderActor>(supervised(
      ActorKind::reader,
      [url = database_url, whose](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_reader, url, whose));
      },
      name));
}

void System::Impl::start_scheduler() {
  const PgBooksCheckerSettings keeping{.database_url = database_url,
                                       .key = process.seal_key(),
                                       .period_max = config.history.seal_every,
                                       .seals = process.seals,
                                       .seal_form = config.security.controls < 2 ? 1 : 2};
  const auto books_checker = caf::actor_cast<BooksCheckerActor>(
      supervised(ActorKind::books_checker, [keeping](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_books_checker, keeping));
      }));
  auto settings = scheduler_settings(config);
  settings.intake = intake_actor;
  settings.ledger = ledger;
  settings.books_checker = books_checker;
  settings.historian = start_archivist("history");
  settings.archivist = start_archivist("archive");
  settings.reconciler = reconciler_actor;
  settings.clock = clock;
  settings.steady = steady;
  settings.believed = [this] { return believed.now(); };
  settings.on_unchecked = [this](const std::string& why) { books.unchecked(why); };
  settings.on_invariants = [this](const InvariantReport& report) {
    for (const auto& one : report.invariants) metrics.invariant(one.name, one.violations);
    metrics.books_checked(static_cast<double>(report.at) / 1e6, report.seconds);
    books.checked(report);
  };
  books.wait_for_first_check();
  settings.on_job = [this](const JobView& job) {
    metrics.job_failing(job.name, !job.last_ok);
    if (!job.last_ok) log_warning("job_failed", {{"job", job.name}, {"why", job.last_result}});
  };
  scheduler_actor = caf::actor_cast<SchedulerActor>(
      supervised(ActorKind::scheduler, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(scheduler, settings));
      }));
}

void System::Impl::wait_for_the_first_check() {
  const auto until = std::chrono::steady_clock::now() + 500ms;
  while (!books.waits_for_first_check().empty() && !ending && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(5ms);
}

void System::Impl::wait_for_the_books() {
  caf::scoped_actor self{*actors};
  std::string why;
  self->request(ledger, 60s, ReadInFlight{})
      .receive([](const InFlight&) {}, [&](const caf::error& e) { why = actors->render(e); });
  if (!why.empty()) throw StartFailure(EX_UNAVAILABLE, "the books cannot be opened: " + why + '.');
  database_url.fenced = true;  // for all actors that start from now on
  outlast_former_owners(database_url);
  const auto end = read_installation(database_url.text());
  believed.go_on_from(last_believed_time(database_url.text()),
                      time_from(config.history.today_is).value_or(0));
  const Micros newest = std::max(end.last_event_at, unix_ms_of(end.newest_id) * 1'000) + 1'000;
  // An id that is further ahead is from a clock that has jumped, and must not drag all others along.
  if (newest < clock() + micros(1h)) ids_from = newest;
  for (const auto& key : books.records_seen().keys_that_came_back(*records.get()))
    revoke_again(*actors, ledger, key_type, key);
  for (const auto& name : books.records_seen().identities_that_came_back(*records.get()))
    revoke_again(*actors, ledger, identity_type, name);
  note_environment(database_url.text(), to_string(config.environment), clock());
  note_whether_backups_are_encrypted(database_url.text(), !config.storage.encrypt_for.empty());
  // Before the rails start, so that nothing leaves on an older list.
  self->request(ledger, 60s, ScreenAgain{})
      .receive([](const Count&) {}, [&](const caf::error& e) { why = actors->render(e); });
  if (!why.empty()) throw StartFailure(EX_UNAVAILABLE, "the open payments cannot be screened: " + why + '.');
  for (const auto& change : books.records_seen().lost()) log_warning("lost_in_restore", {{"what", change}});
}

void System::Impl::start_figures() {
  // Also the removed ones, so that their figures go back to zero.
  const auto connectors = [this] {
    std::vector<std::string> names;
    for (const auto now = rails.now(); const RailPtr& rail : now->all) names.push_back(rail->name());
    return names;
  };
  FiguresSettings settings{
      .reader = reader,
      .intake = intake_actor,
      .on_accounts = [this](const std::vector<Account>& all) { money_figures.accounts(all); },
      .on_money = [this,
                   connectors](const MoneyAtBanks& money) { money_figures.at_banks(connectors(), money); },
      .on_load =
          [this](const HealthReport& intake) {
            metrics.waiting(static_cast<std::size_t>(intake.waiting));
            for (const RailLoad& rail : intake.rails)
              metrics.rail_load(rail.connector, static_cast<std::size_t>(rail.in_flight),
                                static_cast<std::size_t>(rail.room));
          },
      .on_look =
          [this, connectors] {
            for (const auto& connector : connectors())
              metrics.held(connector, rails.find(connector) && !holds.why_held(connector).empty());
            show_setups_in_metrics();
            if (process.certificate && !node) process.certificate->look();
            std::error_code unreadable;
            const auto disk = std::filesystem::space(config.storage.data_dir, unreadable);
            if (!unreadable)
              metrics.disk(static_cast<double>(disk.available), static_cast<double>(disk.capacity));
          },
      .searcher = searcher,
      .on_liquidity = [this](const auto& all) { money_figures.liquidity(all); }};
  supervised(ActorKind::figures, [settings](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn(figures, settings));
  });
}
}  // namespace settled
