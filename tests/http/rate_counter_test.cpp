#include "api/access/rate_counter.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(rate_counter_test)
namespace {
constexpr RateCounter::Instant begin{1h};
}

BOOST_AUTO_TEST_CASE(all_may_come_at_once_and_then_one_after_each_share_of_the_time) {
  RateCounter counter;
  const auto after = [&](std::chrono::seconds time) { return counter.count("shop", {3, 60}, begin + time); };
  for (const int left : {2, 1, 0}) BOOST_TEST(after(0s).left == left);
  BOOST_TEST(!after(5s).allowed);
  BOOST_TEST(after(5s).next_in_s == 15);
  BOOST_TEST(after(20s).allowed);
  BOOST_TEST(!after(39s).allowed);
  BOOST_TEST(after(24h).left == 2);
}

BOOST_AUTO_TEST_CASE(names_beyond_the_room_share_a_bucket_until_old_ones_are_full_again) {
  RateCounter counter(2);
  for (const char* name : {"a", "b", "c"}) BOOST_TEST(counter.count(name, {1, 60}, begin).allowed);
  BOOST_TEST(!counter.count("d", {1, 60}, begin).allowed);
  for (const char* name : {"d", "e", "f"}) BOOST_TEST(counter.count(name, {1, 60}, begin + 60s).allowed);
}

BOOST_AUTO_TEST_SUITE_END()
