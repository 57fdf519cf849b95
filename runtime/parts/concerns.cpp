#include "actors/concerns.hpp"

#include "runtime/system_impl.hpp"
#include "storage/read/pg_concerns.hpp"
#include "text/catalogue/concerns.hpp"

namespace settled {
namespace {
void add_proposals(const Records& records, std::vector<Concern>& all) {
  const auto waiting = records.proposals();
  if (waiting.empty()) return;
  all.push_back({ConcernKind::signatures, "records", verbatim("records"),
                 std::ranges::min(waiting, {}, &Record::at)->at, std::ssize(waiting)});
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

FrontActors System::Impl::with_concerns(FrontActors others) {
  ConcernSources sources{
      .health = others.health, .scheduler = others.scheduler, .ledger = others.ledger, .clock = [this] {
        return believed.now();
      }};
  if (others.ledger) {
    const ConcernsConfig& from = config.concerns;
    const ConcernLimits limits{from.large_break,          from.break_age,
                               from.statement_age,        from.backup_age,
                               config.history.seal_every, has_production_rules(config.environment)};
    const auto spawn_reader = [url = database_url, limits](caf::event_based_actor* self) {
      return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_concern_reader, url, limits));
    };
    sources.database =
        caf::actor_cast<ConcernReaderActor>(supervised(ActorKind::reader, spawn_reader, "concern_reader"));
    sources.of_process = [this] {
      std::vector<Concern> all;
      add_proposals(*records.get(), all);
      if (believed.has_jumped())
        all.push_back({ConcernKind::clock, "jump",
                       say_concern("clock_has_jumped", rfc3339(clock()), rfc3339(believed.now()))});
      for (const RailPtr& rail : rails.running())
        if (!holds.why_held(rail->name()).empty())
          all.push_back({ConcernKind::connector, "rail:" + rail->name() + ":held",
                         say_concern("held_by_people", rail->name())});
      if (auto fault = process.seals->fault(); !fault.empty())
        all.push_back(books.quarantined()
                          ? Concern{ConcernKind::sends_stopped, "seals", say_concern("lift_would_reseal")}
                          : Concern{ConcernKind::seals, "", std::move(fault)});
      return all;
    };
    sources.on_list = std::bind_front(show_in_metric, std::ref(metrics));
  }
  const auto spawn = [sources](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn(concerns, sources));
  };
  others.concerns = caf::actor_cast<ConcernsActor>(supervised(ActorKind::health, spawn, "concerns"));
  return others;
}
}  // namespace settled
