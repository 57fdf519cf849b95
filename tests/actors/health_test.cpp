#include "actors/health.hpp"

#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <algorithm>

namespace settled {
BOOST_AUTO_TEST_SUITE(health_test)
namespace {
using namespace std::chrono_literals;

/// Promises an answer and keeps its promise to itself.
struct Silence {
  caf::typed_response_promise<EventsCommitted> events;
  caf::typed_response_promise<SettlementPage> settlements;
};
caf::behavior silent(caf::stateful_actor<Silence>* self) {
  return {[=](const ReadLastEvent&) {
            return self->state.events = self->make_response_promise<EventsCommitted>();
          },
          [=](const ListSettlements&) {
            return self->state.settlements = self->make_response_promise<SettlementPage>();
          }};
}
caf::behavior well(caf::event_based_actor*) {
  return {[](const ReadHealth&) { return HealthReport{.ready = true}; }};
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_database_that_is_silent_and_a_disk_that_fills_are_told_in_words) {
  tests::VirtualActors world;
  HealthSources sources;
  sources.disk_trouble = [] { return std::string("only 7 MB are free"); };
  sources.intake = caf::actor_cast<IntakeActor>(world.system().spawn(well));
  sources.reader = caf::actor_cast<ReaderActor>(world.system().spawn(silent));
  sources.ledger_trouble = [] { return std::string(); };
  sources.ending = [] { return false; };
  const auto asked = world.system().spawn(health, sources);
  const auto report = world.ask<HealthReport>(asked, ReadHealth{});
  const auto detail = [&](const std::string& name) {
    const auto at = std::find_if(report.items.begin(), report.items.end(),
                                 [&](const HealthItem& item) { return item.name == name && !item.ok; });
    return at == report.items.end() ? "" : at->detail;
  };
  BOOST_TEST(!report.ready);
  BOOST_TEST(detail("database") == "does not answer");
  BOOST_TEST(detail("disk") == "only 7 MB are free");
  world.kill_all_but({});
}

BOOST_AUTO_TEST_CASE(the_clock_is_shown_with_its_distance_from_the_databases) {
  constexpr Micros ours = 1'763'719'351'000'000;
  const struct {
    Micros database;
    bool ok;
    const char* detail;
  } cases[] = {{ours - 40'000, true, "40 ms ahead of the database"},
               {ours + 90'000'000, false, "90000 ms behind the database: set both clocks by NTP"}};
  for (const auto& one : cases) {
    tests::VirtualActors world;
    const auto reader = [at = one.database](caf::event_based_actor*) -> caf::behavior {
      return {[at](const ReadLastEvent&) { return EventsCommitted{.database_time = at}; },
              [](const ListSettlements&) { return SettlementPage{}; }};
    };
    HealthSources sources;
    sources.intake = caf::actor_cast<IntakeActor>(world.system().spawn(well));
    sources.reader = caf::actor_cast<ReaderActor>(world.system().spawn(reader));
    sources.ledger_trouble = [] { return std::string(); };
    sources.clock = [] { return ours; };
    sources.ending = [] { return false; };
    const auto report = world.ask<HealthReport>(world.system().spawn(health, sources), ReadHealth{});
    const auto clock = std::find_if(report.items.begin(), report.items.end(),
                                    [](const HealthItem& item) { return item.name == "clock"; });
    BOOST_REQUIRE(clock != report.items.end());
    BOOST_TEST(clock->ok == one.ok);
    BOOST_TEST(clock->detail == rfc3339(ours) + ", " + one.detail);
    BOOST_TEST(report.ready);
    world.kill_all_but({});
  }
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
