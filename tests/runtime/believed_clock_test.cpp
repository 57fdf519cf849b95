#include "runtime/guard/believed_clock.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(believed_clock_test)
namespace {
struct TwoClocks {
  const Micros day = micros(std::chrono::days(1)), start = 20'000 * day;
  Micros wall = start, steady = 0;
  BelievedClock believed{[this] { return wall; }, [this] { return steady; }};
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_jump_of_two_years_is_not_followed_and_ends_with_its_correction, TwoClocks) {
  steady += day;
  wall += 730 * day;
  BOOST_TEST(believed.has_jumped());
  BOOST_TEST(believed.now() == start + day);
  wall = start + day + 5;
  BOOST_TEST(!believed.has_jumped());
  BOOST_TEST(believed.now() == wall);
}

BOOST_FIXTURE_TEST_CASE(after_a_long_rest_a_person_confirms_the_day, TwoClocks) {
  believed.go_on_from(start - 80 * day, 0);
  believed.go_on_from(start - 730 * day, start);
  BOOST_TEST(believed.now() == start);
  believed.go_on_from(start - 730 * day, start - 700 * day);
  BOOST_TEST(believed.now() == start - 730 * day);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
