#include "runtime/supervision/supervisor.hpp"

#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/event_based_actor.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(supervisor_test)
namespace {
using namespace std::chrono_literals;

struct Supervisor {
  explicit Supervisor(const RestartPolicy& configured = {}) : policy(configured) { world.settle(); }
  RestartPolicy policy;
  tests::VirtualActors world;
  bool may_restart = true;
  int starts = 0, restarts = 0, given_up = 0;
  caf::actor child;
  caf::actor slot = supervise(
      world.system(), {.name = "child",
                       .start =
                           [this](caf::event_based_actor* self) {
                             ++starts;
                             return child =
                                        self->spawn([] { return caf::behavior{[](int n) { return n; }}; });
                           },
                       .policy = policy,
                       .may_restart = [this] { return may_restart; },
                       .on_restart = [this](const std::string&, const std::string&) { ++restarts; },
                       .on_give_up = [this](const std::string&, const std::string&) { ++given_up; }});
  ~Supervisor() { world.kill_all_but({}); }
  void fail() {
    world.kill(child);
    world.advance(1min);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(supervisor, Supervisor)

BOOST_AUTO_TEST_CASE(a_child_that_failed_comes_back_behind_the_same_handle) {
  fail();
  BOOST_TEST(starts == 2);
  BOOST_TEST(world.ask<int>(slot, 7) == 7);
}

BOOST_AUTO_TEST_CASE(a_child_that_must_not_come_back_stays_away_and_whoever_asks_is_told) {
  may_restart = false;
  fail();
  BOOST_TEST(starts == 1);
  BOOST_TEST(restarts == 0);
  BOOST_TEST(given_up == 0);
  BOOST_CHECK_THROW(world.ask<int>(slot, 7), std::runtime_error);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(the_pause_doubles_with_each_failure_in_the_window_and_begins_anew_after_it) {
  Supervisor it({.window = 60s, .backoff = {.initial = 4s, .max = 30s, .jitter_percent = 0}});
  const auto restarts_after = [&](std::chrono::milliseconds pause) {
    const int before = it.starts;
    it.world.kill(it.child);
    it.world.advance(pause - 1ms);
    BOOST_TEST(it.starts == before);
    it.world.advance(1ms);
    BOOST_TEST(it.starts == before + 1);
  };
  restarts_after(4s);
  restarts_after(8s);
  it.world.advance(2min);
  restarts_after(4s);
}

BOOST_AUTO_TEST_CASE(a_parked_child_answers_with_errors_until_it_is_woken) {
  Supervisor it({.restarts_max = 0, .then = GiveUp::park});
  it.fail();
  BOOST_TEST(it.given_up == 1);
  BOOST_CHECK_THROW(it.world.ask<int>(it.slot, 7), std::runtime_error);
  wake(it.slot);
  BOOST_TEST(it.world.ask<int>(it.slot, 7) == 7);
  BOOST_TEST(it.starts == 2);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
