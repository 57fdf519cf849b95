#include "domain/shares.hpp"

#include <boost/test/unit_test.hpp>

#include <deque>
#include <vector>

namespace settled {
BOOST_AUTO_TEST_SUITE(shares_test)

namespace {
std::vector<Shares::Place> all_places(const Shares& shares, std::string_view share) {
  std::vector<Shares::Place> places;
  while (shares.has_room(share)) places.push_back(shares.take(share));
  return places;
}
}  // namespace

BOOST_AUTO_TEST_CASE(the_next_participant_always_finds_room_and_none_takes_the_reserves) {
  const Shares shares(1'600);
  const auto of_strangers = all_places(shares, share_of_strangers), first = all_places(shares, "a"),
             second = all_places(shares, "b");
  BOOST_TEST(of_strangers.size() == 100U);
  BOOST_TEST(first.size() == 650U);
  BOOST_TEST(second.size() == 325U);
  BOOST_TEST(shares.has_room("c"));
  BOOST_TEST(shares.has_room(share_of_house));
}

BOOST_AUTO_TEST_CASE(a_place_comes_back_with_its_last_copy) {
  const Shares shares(160);
  auto places = all_places(shares, "a");
  auto copy = places.back();
  places.pop_back();
  BOOST_TEST(!shares.has_room("a"));
  copy.reset();
  BOOST_TEST(shares.has_room("a"));
}

BOOST_AUTO_TEST_CASE(strangers_give_way_first_and_then_the_largest_participant) {
  BOOST_TEST(share_to_give_way({{"", 100}, {"?", 300}, {"a", 1'200}}, 1'600) == "?");
  BOOST_TEST(share_to_give_way({{"", 100}, {"?", 50}, {"a", 1'200}, {"b", 250}}, 1'600) == "a");
}

BOOST_AUTO_TEST_CASE(a_long_line_does_not_keep_another_share_waiting) {
  std::deque<std::string> queue{"a", "a", "a", "b", "b"};
  ShareTurns turns;
  std::string order;
  while (!queue.empty()) {
    const auto next = turns.next_in(queue, [](const std::string& share) { return share; });
    order += *next;
    queue.erase(next);
  }
  BOOST_TEST(order == "ababa");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
