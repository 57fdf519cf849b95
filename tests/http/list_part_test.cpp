#include "http/list_part.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

using namespace settled;

BOOST_AUTO_TEST_SUITE(list_part_test)

namespace {
using Items = std::vector<std::string>;

/// The second page of two items, if the list has become `later` after the first page was read.
std::string second_page_of(const Items& later) {
  const auto cursor = slice_of(Items{"a", "b", "c", "d", "e"}, {0, 2}, std::identity{}).next_cursor;
  const auto slice = slice_of(later, {cursor, 2}, std::identity{});
  return std::ranges::fold_left(later.begin() + slice.first, later.begin() + slice.end, std::string(),
                                std::plus{});
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_change_before_the_cursor_neither_repeats_nor_skips_an_item) {
  BOOST_TEST(second_page_of({"a", "b", "c", "d", "e"}) == "cd");
  BOOST_TEST(second_page_of({"new", "a", "b", "c", "d", "e"}) == "cd");
  BOOST_TEST(second_page_of({"b", "c", "d", "e"}) == "cd");
  BOOST_TEST(second_page_of({"a", "c", "d", "e"}) == "cd");
  BOOST_TEST(second_page_of({}) == "");
}

BOOST_AUTO_TEST_CASE(without_a_limit_the_whole_list_is_one_page) {
  const auto slice = slice_of(Items(300, "x"), {}, Nameless{});
  BOOST_TEST(slice.end - slice.first == 300);
  BOOST_TEST(slice.next_cursor == 0);
}

BOOST_AUTO_TEST_SUITE_END()
