#include "actors/concerns.hpp"

#include "config/cluster.hpp"
#include "domain/access/stopped_keys.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "runtime/parts/compliance.hpp"
#include "runtime/parts/own_books.hpp"
#include "runtime/parts/parts.hpp"
#include "storage/read/pg_concerns.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/house/recovery.hpp"

namespace settled {
namespace {
void add_proposals(const Records& records, std::vector<Concern>& all) {
  const auto waiting = records.proposals();
  if (waiting.empty()) return;
  all.push_back({ConcernKind::signatures, "records", verbatim("records"),
                 std::ranges::min(waiting, {}, &Record::at)->at, std::ssize(waiting)});
}

/// Adds what cannot pay until people have changed how it is set up.
void add_what_is_stopped(const PartContext& context, std::vector<Concern>& all) {
  if (context.config.is_rehearsal) return all.push_back({ConcernKind::rehearsal});
  if (const Environment environment = context.config.environment; has_production_rules(environment))
    all.append_range(
        stopped_keys(*context.records.get(), environment == Environment::production, context.clock()));
  for (const RailPtr& rail : context.connectors.registry.running())
    if (!rail->usable && !rail->removed && rail->config.status != ConnectorStatus::testing)
      all.push_back({ConcernKind::unusable_connector, rail->name(),
                     say_concern("named_connector", rail->name(), rail->setup.trouble)});
}

void show_in_metric(Metrics& metrics, const std::vector<Concern>& all) {
  for (const ConcernRow& row : concern_rows()) {
    std::int64_t count = 0;
    for (const Concern& one : all)
      if (one.kind == row.kind) count += one.count;
    metrics.concerns(row.name, to_string(row.severity), count);
  }
}
}  // namespace

void start_concerns(PartContext& context) {
  const FrontActors& others = context.actors;
  ConcernSources sources{
      .health = others.health, .scheduler = others.scheduler, .ledger = others.ledger, .clock = [&context] {
        return context.believed.now();
      }};
  if (others.ledger) {
    const ConcernsConfig& from = context.config.concerns;
    const ConcernLimits limits{from.large_break,
                               from.break_age,
                               from.statement_age,
                               from.backup_age,
                               context.config.history.seal_every,
                               has_production_rules(context.config.environment),
                               cover_sources(context),
                               expects_standby(context.config),
                               context.config.cluster.enabled()};
    sources.database = context.supervision.start<caf::detached>(
        {ActorKind::reader, "concern_reader"}, pg_concern_reader, context.database_url, limits);
    sources.of_process = [&context] {
      std::vector<Concern> all;
      add_proposals(*context.records.get(), all);
      add_screening_concerns(context, all);
      add_what_is_stopped(context, all);
      std::ranges::copy(*context.feed_concerns.get(), std::back_inserter(all));
      std::ranges::copy(*context.inbound_concerns.get(), std::back_inserter(all));
      std::ranges::copy(*context.mail_concerns.get(), std::back_inserter(all));
      for (const auto records = context.records.get(); const Record* hold : recovery_holds(*records))
        all.push_back({ConcernKind::restore_hold, hold->kind,
                       say_recovery("recovery_awaits_sign_off", hold->kind, hold->name)});
      if (context.believed.has_jumped())
        all.push_back(
            {ConcernKind::clock, "jump",
             say_concern("clock_has_jumped", rfc3339(context.clock()), rfc3339(context.believed.now()))});
      for (const RailPtr& rail : context.connectors.registry.running())
        if (!context.connectors.holds.why_held(rail->name()).empty())
          all.push_back({ConcernKind::connector, "rail:" + rail->name() + ":held",
                         say_concern("held_by_people", rail->name())});
      if (auto fault = context.process.seals->fault(); !fault.empty())
        all.push_back(context.books.quarantined()
                          ? Concern{ConcernKind::sends_stopped, "seals", say_concern("lift_would_reseal")}
                          : Concern{ConcernKind::seals, "", std::move(fault)});
      return all;
    };
    sources.on_list = std::bind_front(show_in_metric, std::ref(context.metrics));
  }
  context.actors.concerns = context.supervision.start({ActorKind::health, "concerns"}, concerns, sources);
}
}  // namespace settled
