#include "actors/figures.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/departure.hpp"
#include "domain/access/identity.hpp"
#include "ledger/commit/ledger_writer.hpp"
#include "ledger/recovery/seen_payments.hpp"
#include "runtime/money_figures.hpp"
#include "runtime/parts/connectors.hpp"
#include "runtime/parts/own_books.hpp"
#include "runtime/policy.hpp"
#include "storage/copies.hpp"
#include "storage/installation.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_ownership.hpp"
#include "storage/read/pg_reader.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/concerns.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <pqxx/nontransaction>

#include <filesystem>

namespace settled {
namespace {
using namespace std::chrono_literals;

bool has_recorded(caf::actor_system& actors, const LedgerActor& ledger, const auto& change) {
  bool done = false;
  caf::scoped_actor self{actors};
  self->request(ledger, 60s, change)
      .receive([&](const RecordsFound& found) { done = found.refusals.empty(); }, [](const caf::error&) {});
  return done;
}

/// A restored backup brings back the keys, identities and clients that were ended after it. They end again
/// before the port opens.
void revoke_again(PartContext& context, const RecordType& type, const std::string& name,
                  std::vector<std::string> keep_keys = {}) {
  const std::string kind(type.name), reason = "restored backup: it was revoked before";
  const auto record = [&](const auto& change) {
    if (!has_recorded(context.supervision.system(), context.actors.ledger, change))
      throw StartFailure(EX_UNAVAILABLE, "the " + kind + ' ' + name +
                                             " was revoked after this backup, and cannot be revoked again.");
  };
  const auto records = context.records.get();
  // In the backup, it may only wait for its approval.
  if (records->proposed(kind, name))
    record(DecideRecord{.caller = Caller::a_person(std::string(runtime_client)),
                        .kind = kind,
                        .name = name,
                        .approve = false,
                        .reason = reason});
  if (records->in_force(kind, name, from_now_on))
    record(ChangeRecord{.caller = std::string(runtime_client),
                        .kind = kind,
                        .name = name,
                        .value = "",
                        .reason = reason,
                        .keep_keys = std::move(keep_keys)});
}

/// Without its standby, a start waits at its first commit. The port is not open yet, so only the log can say
/// why.
void name_a_missing_standby(const DatabaseUrl& url) {
  const auto db = pg_connect_plainly(url);
  if (pqxx::nontransaction session(*db); read_copies(session) == Copies::standby_missing)
    log_warning("standby_missing", {{"why", say_concern("concern_no_replica").in(Lang::en)}});
}
}  // namespace

void migrate_books(PartContext& context) {
  name_a_missing_standby(context.database_url);
  context.database_url.owner = context.owner;
  log_info("schema",
           {{"number", migrate_as_owner(context.database_url, [&context] { return context.goes_on(); })}});
  note_environment(context.database_url.text(), to_string(context.config.environment), context.clock());
  context.books.look_for_older_books(context.database_url.text());
}

void choose_replica(PartContext& context) {
  if (context.process.replica_url.replica) context.database_url = context.process.replica_url;
}

void start_ledger(PartContext& context) {
  PgLedgerSettings store{.database_url = context.database_url,
                         .owner = context.owner,
                         .on_database =
                             [&context](bool up, const std::string& why) {
                               context.metrics.set(Gauge::database_up, up);
                               context.ledger_trouble.set(up ? "" : "the database is away: " + why);
                               if (!up) log_warning("ledger_waits", {{"why", why}});
                               if (up) log_info("ledger_writes_again");
                             },
                         .steady = context.steady,
                         .on_proved = [&context](Micros since) { context.proof.renew(since); },
                         .wrote_before = [&context] { return context.proof.ever(); },
                         .keep_waiting = [&context] { return context.goes_on(); },
                         // Another process writes to the ledger now, so our state in memory may be wrong.
                         .on_fenced = [&context](const std::string& why) { context.books.lose(why); }};
  context.metrics.set(LabelledGauge::slices_pending, Currency().code(), 0);
  const bool production = has_production_rules(context.config.environment);
  LedgerWriterSettings settings{
      .make_store = [store] { return make_pg_ledger_store(store); },
      .book = {.clock = context.clock,
               .ids = context.ids,
               .blocked_file =
                   [&file = context.process.blocked_list] {
                     const auto fresh = file.read();
                     return fresh ? *fresh : file.now();
                   },
               .retention = context.config.archive.retain,
               .waiting = {.in_all = context.config.settlement.max_waiting,
                           .of_one_client = context.config.settlement.max_waiting_per_client},
               .reversal_pause = micros(context.config.settlement.reversal_every),
               .funding_alone_max =
                   daily_max(context.config.limits.funding_alone_max, context.config.environment),
               .on_behalf_max = daily_max(context.config.limits.on_behalf_max, context.config.environment),
               .own_transfer_max =
                   daily_max(context.config.limits.own_transfer_max, context.config.environment),
               .operator_share_percent = context.config.limits.operator_share_percent,
               .funding_needs_reference = production,
               .two_people = production,
               .quarantined = [&context] { return context.books.quarantined(); },
               .wallet_rails = [&context] { return context.connectors.health.now(); },
               .connector_for =
                   [&context](const SettlementOrder& order) {
                     const auto now = context.connectors.registry.now();
                     const auto rail = route(now->rules, order, [&context](const std::string& name) {
                       return context.connectors.health.works(name);
                     });
                     return rail ? now->rules[*rail].connector : std::string();
                   },
               .rails =
                   [&context] {
                     const auto now = context.connectors.registry.now();
                     return std::shared_ptr<const std::vector<RailRule>>(now, &now->rules);
                   },
               .works = [&context](const std::string& name) { return context.connectors.health.works(name); },
               .is_business_day = cover_sources(context).is_business_day},
      .on_take_over =
          [&context](const LedgerSnapshot& taken) {
            context.books.took_over(taken);
            context.log_readers.log_ends_at(taken.last_seq);
          },
      .prove_every = 1s,
      .beside_commit = true,
      .on_records =
          [&context, keys = std::weak_ptr(context.front)](const Records& all) {
            // A slow commit may end after the front.
            if (const auto still_there = keys.lock()) still_there->know(all);
            context.connectors.holds.know(all);
            context.books.saw(all);
            context.records.set(all);
          },
      .on_breaks = [&context](
                       std::string_view kind,
                       std::size_t open) { context.metrics.set(LabelledGauge::open_breaks, kind, open); },
      .on_slices =
          [&context](Currency currency, std::int64_t open) {
            context.metrics.set(LabelledGauge::slices_pending, currency.code(), open);
          },
      .on_refused =
          [](const std::string& why) {
            log_warning("request_refused_by_database", {{"why", why}});
          },
      .on_commit =
          [&context, listener = context.front->listener()](const LedgerWriterSettings::Commit& commit) {
            context.metrics.committed(commit.settlements, commit.seconds, commit.oldest_waited,
                                      commit.waiting);
            context.books.saw({commit.last_seq, commit.last_hash});
            context.books.keep(payments_to_keep(*commit.rows));
            context.log_readers.log_ends_at(commit.last_seq);
            context.seal_gap->committed(commit.last_seq);
            caf::anon_send(listener, EventsCommitted{0, commit.last_seq, commit.only_settlements});
          }};
  context.actors.ledger =
      context.supervision.start<caf::detached>(ActorKind::ledger_writer, ledger_writer, settings);
}

void start_readers(PartContext& context) {
  const auto start = [&](const char* name, const std::string& whose) {
    return context.supervision.start<caf::detached>({ActorKind::reader, name}, pg_reader,
                                                    context.database_url, whose);
  };
  context.actors.reader = start("reader", "");
  // Questions about a single object do not wait behind a long list.
  context.actors.searcher = start("searcher", "");
  // Nor does health. With `owner`, a process that has lost the ledger is not ready.
  if (!context.owner.empty()) context.health_reader = start("health_reader", context.owner);
}

void wait_for_the_books(PartContext& context) {
  caf::scoped_actor self{context.supervision.system()};
  std::string why;
  self->request(context.actors.ledger.handle(), 60s, ReadInFlight{})
      .receive([](const InFlight&) {},
               [&](const caf::error& e) { why = context.supervision.system().render(e); });
  if (!why.empty()) throw StartFailure(EX_UNAVAILABLE, "the books cannot be opened: " + why + '.');
  context.database_url.fenced = true;  // for all actors that start from now on
  outlast_former_owners(context.database_url);
  context.books.keep(read_last_transfers(context.database_url.text()));
  const auto end = read_installation(context.database_url.text());
  context.believed.go_on_from(last_believed_time(context.database_url.text()),
                              time_from(context.config.history.today_is).value_or(0));
  const Micros newest = std::max(end.last_event_at, time_of_id(end.newest_id)) + 1'000;
  // An id that is further ahead is from a clock that has jumped, and must not drag all others along.
  if (newest < context.clock() + micros(1h)) context.ids_from = newest;
  if (const auto lost = context.books.records_seen().lost_for_the_list(); !lost.empty())
    note_lost_payments(context.database_url.text(),
                       [&lost](const auto& take) { std::ranges::for_each(lost, take); });
  for (const auto& key : context.books.records_seen().keys_that_came_back(*context.records.get()))
    revoke_again(context, key_type, key);
  for (const auto& name : context.books.records_seen().identities_that_came_back(*context.records.get()))
    revoke_again(context, identity_type, name);
  for (const auto& name : context.books.records_seen().clients_that_came_back(*context.records.get())) {
    // The keys that its removal had revoked are revoked again by now. So the others were kept.
    std::vector<std::string> kept;
    for (const AccessKey& key : keys_made_by(*context.records.get(), name, context.clock()))
      kept.push_back(key.id);
    revoke_again(context, client_type, name, std::move(kept));
  }
  for (const auto& hold :
       context.books.holds_after_restore(*context.records.get(), context.database_url.text()))
    if (!has_recorded(context.supervision.system(), context.actors.ledger, hold))
      throw StartFailure(EX_UNAVAILABLE, "the " + hold.kind + " cannot be set after this restore.");
  note_whether_backups_are_encrypted(context.database_url.text(),
                                     !context.config.storage.encrypt_for.empty());
  // Before the rails start, so that nothing leaves on an older list.
  self->request(context.actors.ledger.handle(), 60s, ScreenAgain{})
      .receive([](const Count&) {},
               [&](const caf::error& e) { why = context.supervision.system().render(e); });
  if (!why.empty()) throw StartFailure(EX_UNAVAILABLE, "the open payments cannot be screened: " + why + '.');
  for (const auto& change : context.books.records_seen().lost())
    log_warning("lost_in_restore", {{"what", change}});
}

void start_figures(PartContext& context) {
  // Also the removed ones, so that their figures go back to zero.
  const auto connectors = [&context] {
    std::vector<std::string> names;
    for (const auto now = context.connectors.registry.now(); const RailPtr& rail : now->all)
      names.push_back(rail->name());
    return names;
  };
  const auto money_figures = std::make_shared<MoneyFigures>(context.metrics, context.clock);
  FiguresSettings settings{
      .reader = context.actors.reader,
      .intake = context.actors.intake,
      .on_accounts = [=](const std::vector<Account>& all) { money_figures->accounts(all); },
      .on_money = [=](const MoneyAtBanks& money) { money_figures->at_banks(connectors(), money); },
      .on_load =
          [&context](const HealthReport& intake) {
            context.metrics.set(Gauge::waiting, static_cast<std::size_t>(intake.waiting));
            for (const RailLoad& rail : intake.rails)
              context.metrics.rail_load(rail.connector, static_cast<std::size_t>(rail.in_flight),
                                        static_cast<std::size_t>(rail.room));
          },
      .on_look =
          [&context, connectors] {
            for (const auto& connector : connectors())
              context.metrics.set(LabelledGauge::held, connector,
                                  context.connectors.registry.find(connector) &&
                                      !context.connectors.holds.why_held(connector).empty());
            show_setups_in_metrics(context);
            if (context.process.certificate && !context.node) context.process.certificate->look();
            std::error_code unreadable;
            const auto disk = std::filesystem::space(context.config.storage.data_dir, unreadable);
            if (!unreadable)
              context.metrics.disk(static_cast<double>(disk.available), static_cast<double>(disk.capacity));
          },
      .searcher = context.actors.searcher,
      .on_liquidity = [=](const auto& all) { money_figures->liquidity(all); }};
  context.supervision.start(ActorKind::figures, figures, settings);
}
}  // namespace settled
