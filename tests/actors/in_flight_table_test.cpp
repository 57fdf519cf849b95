#include "actors/intake/in_flight_table.hpp"

#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(in_flight_table_test)
namespace {
SettlementActor::behavior_type idle() {
  return {[](const AwaitSettlement&) { return SettlementFound{}; }, [](const NextStep&) {},
          [](const PatienceOver&) {}, [](const SettlementMoved&) {}};
}

struct Fixture {
  tests::VirtualActors world;
  Ids ids = world.ids();
  InFlightTable table{2};  // rails

  SettlementId add(std::size_t rail = 0) {
    const SettlementId id{ids()};
    table.add(id, rail);
    return id;
  }
  SettlementActor give_actor(SettlementId id, Phase phase) {
    auto actor = world.system().spawn(idle);
    table.set_actor(id, actor, phase);
    return actor;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(table, Fixture)

BOOST_AUTO_TEST_CASE(the_settlement_that_was_queued_first_asks_its_bank_first) {
  const auto first = add(), second = add();
  give_actor(first, Phase::queued);
  give_actor(second, Phase::queued);
  BOOST_CHECK(table.next_inquiry() == first);
  BOOST_TEST(table.count(Phase::inquiring) == 1U);
  BOOST_CHECK(table.next_inquiry() == second);
  BOOST_CHECK(table.next_inquiry() == std::nullopt);
  table.inquired(first);
  table.inquired(first);
  BOOST_TEST(table.count(Phase::inquiring) == 1U);
  BOOST_TEST(table.count(Phase::working) == 1U);
}

BOOST_AUTO_TEST_CASE(a_settlement_whose_actor_failed_in_the_queue_asks_once_with_its_new_actor) {
  const auto id = add();
  const auto old = give_actor(id, Phase::queued);
  BOOST_CHECK(table.actor_ended(old.address()) == id);
  BOOST_CHECK(table.actor_ended(old.address()) == std::nullopt);
  BOOST_TEST(!table.has_actor(id));
  BOOST_TEST(table.add_failure(id, {.restarts_max = 1}, {}).has_value());
  BOOST_TEST(!table.add_failure(id, {.restarts_max = 1}, {}).has_value());
  const auto fresh = give_actor(id, Phase::queued);
  BOOST_CHECK(table.next_inquiry() == id);
  BOOST_CHECK(table.actor_of(id) == fresh);
  BOOST_CHECK(table.next_inquiry() == std::nullopt);
}

BOOST_AUTO_TEST_CASE(a_parked_settlement_keeps_its_place_at_its_rail_until_it_is_removed) {
  const auto id = add(1);
  table.add(id, 1);  // again
  table.park(id);
  table.take_place(1);
  BOOST_TEST(table.load().at(1) == 2U);
  BOOST_TEST(table.count(Phase::parked) == 1U);
  table.free_places({0, 1, 0});
  table.unpark(id);
  BOOST_TEST(table.count(Phase::parked) == 0U);
  BOOST_TEST(table.load().at(1) == 1U);
  table.remove(id);
  table.remove(id);
  BOOST_TEST(table.load().at(1) == 0U);
  BOOST_TEST(table.count(Phase::to_start) == 0U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
