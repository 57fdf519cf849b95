#include "actors/health.hpp"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>

namespace settled {
namespace {
using HealthSelf = HealthActor::stateful_pointer<HealthState>;

/// One health question in progress. The last part that arrives sends the answer.
struct Gathering {
  HealthReport report;
  std::size_t missing = 0;
  caf::typed_response_promise<HealthReport> promise;

  void part_done() {
    if (--missing == 0) promise.deliver(std::move(report));
  }
  void must(HealthItem item) {
    report.ready = report.ready && item.ok;
    report.items.push_back(std::move(item));
  }
};

/// Cut-offs and time limits follow our clock; jobs and reports follow the database's. The database has read
/// its clock at some moment between `asked` and `answered`.
HealthItem clock_item(Micros asked, Micros answered, Micros database) {
  constexpr Micros apart_max = 2'000'000;
  const Micros lead = std::clamp(database, std::min(asked, answered), answered) - database;
  const bool ok = std::abs(lead) <= apart_max;
  return {"clock", ok,
          rfc3339(answered) + ", " + std::to_string(std::abs(lead) / 1000) + " ms " +
              (lead < 0 ? "behind" : "ahead of") + " the database" + (ok ? "" : ": set both clocks by NTP")};
}

void show_what_was_lost(const std::vector<std::string>& changes, HealthReport& report) {
  const auto shown = std::min<std::size_t>(changes.size(), 100);
  for (std::size_t i = 0; i < shown; ++i) report.items.push_back({"lost", false, changes[i]});
  if (changes.size() > shown)
    report.items.push_back(
        {"lost", false,
         std::to_string(changes.size() - shown) + " more changes: see lost_in_restore in the log"});
}

void gather(HealthSelf self, const std::shared_ptr<Gathering>& all) {
  const auto& sources = self->state.sources;
  all->report.ready = true;
  const auto rails = sources.rails();
  all->missing = 3 + rails.size() + (sources.hub ? 1 : 0);
  if (sources.ending()) all->must({"process", false, "shutting down"});
  const auto trouble = sources.ledger_trouble();
  all->must({"ledger", trouble.empty(), trouble.empty() ? "writes" : trouble});

  // Not ready: new orders could not leave. The intake and inquiries go on all the same.
  const auto stopped = sources.sends_stopped();
  const auto waits = sources.sends_wait();
  all->report.awaits_first_check = stopped.empty() && !waits.empty();
  if (all->report.awaits_first_check)
    all->report.items.push_back({"sending", false, waits});
  else
    all->must({"sending", stopped.empty(), stopped.empty() ? "allowed" : stopped});

  show_what_was_lost(sources.lost_in_restore(), all->report);
  for (const auto& name : sources.parked_actors())
    all->report.items.push_back(
        {"actor:" + name, false, "parked after too many failures: settlectl server actor restart " + name});
  if (auto disk = sources.disk_trouble(); !disk.empty())
    all->report.items.push_back({"disk", false, std::move(disk)});
  if (auto why = sources.secrets_trouble(); !why.empty())
    all->report.items.push_back({"secrets", false, std::move(why)});
  for (auto& item : sources.side_parts()) all->report.items.push_back(std::move(item));
  if (sources.certificate) all->report.items.push_back(sources.certificate());

  const Micros asked = sources.clock ? sources.clock() : 0;
  self->request(sources.reader, sources.patience, ReadLastEvent{})
      .then(
          [=, &sources](const EventsCommitted& last) {
            all->must({"database", true, "event " + std::to_string(last.last_seq)});
            if (sources.clock && last.database_time != 0)
              all->report.items.push_back(clock_item(asked, sources.clock(), last.database_time));
            all->part_done();
          },
          [=](const caf::error& e) {
            // Operators do not know the actor system's names for errors.
            all->must(
                {"database", false,
                 e == caf::sec::request_timeout ? "does not answer" : "the part that reads it is away"});
            all->part_done();
          });
  self->request(sources.reader, sources.patience, ListSettlements{.status = "CONFIRMING", .limit = 200})
      .then(
          [=](const SettlementPage& page) {
            for (const auto& s : page.items) all->report.unknown += s.unknown_since > 0;
            all->part_done();
          },
          [=](const caf::error&) { all->part_done(); });
  self->request(sources.intake, sources.patience, ReadHealth{})
      .then(
          [=](const HealthReport& intake) {
            all->report.in_flight = intake.in_flight;
            all->report.recovering = intake.recovering;
            all->report.waiting = intake.waiting;
            all->report.ready = all->report.ready && intake.ready;
            all->report.items.insert(all->report.items.end(), intake.items.begin(), intake.items.end());
            all->part_done();
          },
          [=](const caf::error&) {
            all->must({"intake", false, "does not answer"});
            all->part_done();
          });
  // What is outside is shown, but we stay ready. Orders for a bank that does not answer wait with their money
  // held. Notices for a hub that does not answer are kept.
  const auto show = [=, &sources](const auto& actor, const char* name) {
    self->request(actor, sources.patience, ReadHealth{})
        .then(
            [=](const HealthReport& one) {
              all->report.items.insert(all->report.items.end(), one.items.begin(), one.items.end());
              all->part_done();
            },
            [=](const caf::error&) {
              all->report.items.push_back({name, false, "does not answer"});
              all->part_done();
            });
  };
  for (const auto& rail : rails) show(rail, "rail");
  if (sources.hub) show(sources.hub, "hub");
}
}  // namespace

HealthActor::behavior_type health(HealthSelf self, HealthSources sources) {
  self->state.sources = std::move(sources);
  return {
      [=](const ReadHealth&) -> caf::result<HealthReport> {
        auto all = std::make_shared<Gathering>();
        all->promise = self->make_response_promise<HealthReport>();
        gather(self, all);
        return all->promise;
      },
  };
}
}  // namespace settled
