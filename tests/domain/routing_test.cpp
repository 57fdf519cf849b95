#include "domain/rails/routing.hpp"

#include <boost/test/unit_test.hpp>

#include <set>

namespace settled {
BOOST_AUTO_TEST_SUITE(routing_test)
namespace {
RailRule to_dakar(const std::string& name, int rank, bool stands_in = true) {
  return {.connector = name, .banks = {"DAKRSNDA"}, .methods = {}, .rank = rank, .stands_in = stands_in};
}

std::string taken(const std::vector<RailRule>& rails, const std::set<std::string>& sick = {}) {
  const auto works = [&](const std::string& name) { return !sick.contains(name); };
  const auto found = route(rails, {.payee = {.bank = "DAKRSNDA"}}, works);
  return found ? rails[*found].connector : "none";
}
}  // namespace

BOOST_AUTO_TEST_CASE(an_order_takes_the_first_rail_by_rank_that_works_or_waits_for_the_first) {
  const std::vector rails{to_dakar("b", 2), to_dakar("a", 1), to_dakar("c", 2)};
  BOOST_TEST(taken(rails) == "a");
  BOOST_TEST(taken(rails, {"a"}) == "b");
  BOOST_TEST(taken(rails, {"a", "b"}) == "c");
  BOOST_TEST(taken(rails, {"a", "b", "c"}) == "a");
}

BOOST_AUTO_TEST_CASE(a_rail_without_a_priority_neither_stands_in_nor_gives_way) {
  BOOST_TEST(taken({to_dakar("a", 1), to_dakar("b", 2, false)}, {"a"}) == "a");
  BOOST_TEST(taken({to_dakar("a", 1, false), to_dakar("b", 2)}, {"a"}) == "a");
}

BOOST_AUTO_TEST_CASE(a_rail_that_is_not_open_takes_no_order) {
  auto draining = to_dakar("a", 1);
  draining.open = false;
  BOOST_TEST(taken({draining}) == "none");
  BOOST_TEST(taken({draining, to_dakar("b", 2)}, {"b"}) == "b");
}

BOOST_AUTO_TEST_CASE(money_goes_back_over_a_draining_rail_if_there_is_no_other) {
  auto draining = to_dakar("a", 1);
  draining.open = false;
  draining.drains = true;
  const SettlementOrder back{.payee = {.bank = "DAKRSNDA"}, .flow = Flow::bank_reversal};
  BOOST_TEST(taken({draining}) == "none");
  BOOST_CHECK(route({draining}, back) == 0U);
  BOOST_CHECK(route({draining, to_dakar("b", 2)}, back) == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
