#include "cluster/succession.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(succession_test)
using namespace std::chrono_literals;
namespace {
struct Standby {
  Succession succession{"us", 4s};
  LeaseSight sight{.term = 7, .address = "owner", .renewer_is_there = true};

  /// While the sight stays as it is; -1: not within a minute.
  int ms_until_claim(bool has_trouble = false) {
    for (int ms = 0; ms < 60'000; ms += 100) {
      succession.saw(sight, 100ms);
      if (succession.is_due(has_trouble)) return ms;
    }
    return -1;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(an_owner_that_renews_is_never_deposed, Standby) {
  for (; sight.renewals < 100; ++sight.renewals) succession.saw(sight, 1s);
  BOOST_TEST(!succession.is_due(false));
}

BOOST_FIXTURE_TEST_CASE(a_frozen_owner_keeps_its_lease_to_the_end, Standby) {
  BOOST_TEST(ms_until_claim() == 4'000);
}
BOOST_FIXTURE_TEST_CASE(a_node_with_trouble_lets_others_go_first, Standby) {
  BOOST_TEST(ms_until_claim(true) == 6'000);
}

BOOST_FIXTURE_TEST_CASE(an_owner_whose_session_has_ended_is_replaced_sooner, Standby) {
  succession.saw(sight, 100ms);
  sight.renewer_is_there = false;
  BOOST_TEST(ms_until_claim() == 600);
}

BOOST_FIXTURE_TEST_CASE(after_a_failover_the_owner_has_a_whole_lease_to_come_back, Standby) {
  sight.renewer_is_there = false;
  BOOST_TEST(ms_until_claim() == 4'000);
}

BOOST_FIXTURE_TEST_CASE(a_pause_of_the_database_is_not_held_against_the_owner, Standby) {
  succession.saw(sight, 100ms);
  succession.saw(sight, 1min);
  BOOST_TEST(!succession.is_due(false));
}

BOOST_FIXTURE_TEST_CASE(the_successor_goes_first_and_is_not_waited_for_for_ever, Standby) {
  sight = {.term = 7, .successor = "us"};
  BOOST_TEST(ms_until_claim() == 0);
  sight = {.term = 8, .successor = "dead"};
  BOOST_TEST(ms_until_claim() == 4'000);
}

BOOST_FIXTURE_TEST_CASE(a_process_outside_the_cluster_is_not_deposed, Standby) {
  sight = {.writer_is_there = true};
  BOOST_TEST(ms_until_claim() == -1);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
