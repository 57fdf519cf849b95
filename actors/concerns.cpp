#include "actors/concerns.hpp"

#include "text/catalogue/concerns.hpp"

#include <algorithm>
#include <memory>

namespace settled {
namespace {
using ConcernsSelf = ConcernsWithTimer::stateful_pointer<ConcernsState>;
using namespace std::chrono_literals;

/// By the name before its colon. One that is not listed is a concern all the same.
ConcernKind kind_of_health_item(std::string_view name) {
  using K = ConcernKind;
  static const std::map<std::string_view, K> kinds{{"process", K::not_ready},
                                                   {"recovery", K::not_ready},
                                                   {"rules", K::not_ready},
                                                   {"owner", K::not_ready},
                                                   {"connectors", K::not_ready},
                                                   {"orders", K::not_ready},
                                                   {"database", K::database},
                                                   {"ledger", K::database},
                                                   {"sending", K::sends_stopped},
                                                   {"disk", K::disk},
                                                   {"secrets", K::secrets},
                                                   {"standbys", K::no_standby},
                                                   {"replication", K::no_standby},
                                                   {"grpc", K::front},
                                                   {"ports", K::front},
                                                   {"rail", K::connector},
                                                   {"room", K::connector},
                                                   {"hub", K::hub},
                                                   {"clock", K::clock},
                                                   {"certificate", K::renewal},
                                                   {"setup", K::renewal},
                                                   {"events", K::delivery},
                                                   {"calendars", K::calendar}};
  const auto found = kinds.find(name.substr(0, name.find(':')));
  return found == kinds.end() ? K::part : found->second;
}

void add_health(const HealthReport& report, std::vector<Concern>& all) {
  bool explains_readiness = report.ready;
  for (const HealthItem& item : report.items) {
    // What a restore has lost belongs to its quarantine.
    if (item.ok || item.name == "lost" || (item.name == "sending" && report.awaits_first_check)) continue;
    const ConcernKind kind = kind_of_health_item(item.name);
    // The ledger comes first, and names the cause.
    if (kind == ConcernKind::database && std::ranges::count(all, kind, &Concern::kind) > 0) continue;
    all.push_back({kind, item.name,
                   item.name == "connectors" ? say_concern("no_connector_runs")
                                             : verbatim(item.name + ": " + item.detail)});
    explains_readiness = explains_readiness || all.back().needs_a_person();
  }
  if (!explains_readiness) all.push_back({ConcernKind::not_ready, "", Text()});
}

void add_jobs(const JobsReport& report, Micros started_at, Micros now, std::vector<Concern>& all) {
  for (const JobView& job : report.jobs) {
    const Micros due =
        std::max(job.last_ended, started_at) + micros(std::chrono::seconds(3 * job.every_s) + 10min);
    if (!job.last_ok)
      all.push_back({ConcernKind::job, job.name, verbatim(job.name + ": " + job.last_result)});
    else if (now > due)
      all.push_back({ConcernKind::job, job.name, say_concern("job_overdue", job.name), due});
  }
}

void complete_list(ConcernsState& state, ConcernList& list) {
  auto& all = list.all;
  const auto has = [&](ConcernKind kind) { return std::ranges::count(all, kind, &Concern::kind) > 0; };
  add_health(list.health, all);
  std::ranges::copy(state.stored, std::back_inserter(all));
  std::ranges::move(state.sources.of_process(), std::back_inserter(all));
  if (state.ledger_is_silent && list.health.ready && !has(ConcernKind::database))
    all.push_back({ConcernKind::database, "ledger", verbatim("ledger: its session does not answer")});
  // One fault is one concern: the jobs of the history stop for a false seal, and no job runs without the
  // database.
  if (has(ConcernKind::seals))
    std::erase_if(all, [](const Concern& one) {
      return one.kind == ConcernKind::job && (one.subject == "history" || one.subject == "archive");
    });
  if (has(ConcernKind::database))
    std::erase_if(all, [](const Concern& one) { return one.kind == ConcernKind::job; });
  else if (state.read_has_failed)
    all.push_back({.kind = ConcernKind::unread, .since = state.read_at});
  // The database has just answered, so the ledger only waits for the standby.
  if (has(ConcernKind::no_replica) && !state.read_has_failed)
    std::erase_if(all, [](const Concern& one) { return one.kind == ConcernKind::database; });

  const Micros now = state.sources.clock();
  auto seen_before = std::exchange(state.first_seen, {});
  for (Concern& one : all)
    if (const std::pair key(one.kind, one.subject); one.since == 0)
      one.since = state.first_seen[key] = seen_before.try_emplace(key, now).first->second;
  std::ranges::stable_sort(all, {}, &Concern::kind);
  list.database_read_at = state.read_at;
  state.sources.on_list(all);
}

/// `database_max`: 0 does not ask it.
void gather_concerns(ConcernsSelf self, std::chrono::seconds database_max,
                     const std::function<void(ConcernList)>& then) {
  constexpr auto actors_max = 900ms;  // health waits 800 ms, and the front a second
  auto& state = self->state;
  const bool asks_database = state.sources.database && database_max > 0s;
  const auto list = std::make_shared<ConcernList>();
  const auto missing = std::make_shared<int>(1 + (state.sources.scheduler ? 1 : 0) + (asks_database ? 2 : 0));
  const auto part_done = [=, &state] {
    if (--*missing > 0) return;
    complete_list(state, *list);
    then(std::move(*list));
  };
  self->request(state.sources.health, actors_max, ReadHealth{})
      .then(
          [=](HealthReport& report) {
            list->health = std::move(report);
            part_done();
          },
          [=](const caf::error&) {
            list->health = silent_health();
            part_done();
          });
  if (state.sources.scheduler)
    self->request(state.sources.scheduler, actors_max, ReadJobs{})
        .then(
            [=, &state](const JobsReport& jobs) {
              add_jobs(jobs, state.started_at, state.sources.clock(), list->all);
              part_done();
            },
            [=](const caf::error&) {
              list->all.push_back({ConcernKind::part, "scheduler", verbatim("scheduler: does not answer")});
              part_done();
            });
  if (!asks_database) return;
  // One session can hang while the server answers all others.
  const auto note_ledger = [=, &state](bool is_silent) {
    state.ledger_is_silent = is_silent;
    part_done();
  };
  self->request(state.sources.ledger, database_max, ReadRules{})
      .then([=](const RulesFound&) { note_ledger(false); },
            [=](const caf::error& why) { note_ledger(why == caf::sec::request_timeout); });
  self->request(state.sources.database, database_max,
                ReadStoredConcerns{std::chrono::steady_clock::now() + database_max})
      .then(
          [=, &state](StoredConcerns& found) {
            state.stored = std::move(found.all);
            state.read_at = state.sources.clock();
            state.read_has_failed = false;
            part_done();
          },
          [=, &state](const caf::error&) {
            state.read_has_failed = true;
            part_done();
          });
}
}  // namespace

ConcernsWithTimer::behavior_type concerns(ConcernsSelf self, ConcernSources sources) {
  self->state.sources = std::move(sources);
  self->state.started_at = self->state.sources.clock();
  if (self->state.sources.database) self->send(self, LookAtConcerns{});
  return {
      [=](const ReadConcerns& question) -> caf::result<ConcernList> {
        auto promise = self->make_response_promise<ConcernList>();
        gather_concerns(self, question.asks_database ? 3s : 0s,
                        [promise](ConcernList list) mutable { promise.deliver(std::move(list)); });
        return promise;
      },
      [=](const LookAtConcerns&) {
        gather_concerns(self, 10s,
                        [self](const ConcernList&) { self->delayed_send(self, 15s, LookAtConcerns{}); });
      },
  };
}
}  // namespace settled
