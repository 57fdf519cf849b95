#include "domain/wallets/payment_route.hpp"

#include "domain/wallets/operators.hpp"

#include <boost/test/unit_test.hpp>

#include <random>

namespace settled {
BOOST_AUTO_TEST_SUITE(payment_route_test)
namespace {
const Currency ghs = *currency_from("GHS");

PaymentRoute way(const std::string& connector, int number, int success = 1000) {
  return {.connector = connector,
          .operator_code = "MTN-GH",
          .number = number,
          .success = success,
          .funds = 1'000'000};
}
std::string chosen(std::vector<PaymentRoute> ways, std::int64_t minor = 500) {
  RouteChoice choice{.amount = {minor, ghs}, .ways = std::move(ways)};
  choice.choose();
  return choice.chosen ? choice.ways[*choice.chosen].connector : "";
}
}  // namespace

BOOST_AUTO_TEST_CASE(the_operator_of_the_number_goes_before_one_that_is_a_little_more_reliable) {
  BOOST_TEST(chosen({way("a", 0, 1000), way("b", 1000, 950)}) == "b");
}

BOOST_AUTO_TEST_CASE(a_way_that_does_not_work_or_cannot_pay_comes_last) {
  auto silent = way("a", 1000), poor = way("b", 1000);
  silent.working = false;
  poor.funds = 499;
  BOOST_TEST(chosen({silent, poor, way("c", 500)}) == "c");
  BOOST_TEST(chosen({silent, way("c", 0)}) == "a");  // the wallet is not at c
  BOOST_TEST(chosen({silent, poor}) == "b");
  BOOST_TEST(chosen({silent}) == "a");
}

BOOST_AUTO_TEST_CASE(an_excluded_way_is_never_chosen_and_names_decide_between_equals) {
  auto excluded = way("a", 1000);
  excluded.excluded = "amount";
  BOOST_TEST(chosen({excluded}) == "");
  BOOST_TEST(chosen({way("c", 1000), excluded, way("b", 1000)}) == "b");
}

BOOST_AUTO_TEST_CASE(a_stored_choice_computes_to_the_same_choice_again) {
  std::mt19937_64 chance(7);
  const auto below = [&](std::int64_t most) {
    return static_cast<std::int64_t>(chance() % static_cast<std::uint64_t>(most));
  };
  for (int i = 0; i < 5'000; ++i) {
    RouteChoice choice{.amount = {1 + below(100'000), ghs}, .collects = below(2) == 0};
    for (int& weight : choice.weights) weight = static_cast<int>(below(100));
    for (std::int64_t n = below(5); n >= 0; --n)
      choice.ways.push_back({.connector = "c" + std::to_string(below(4)),
                             .operator_code = "MTN-GH",
                             .excluded = below(4) == 0 ? "amount" : "",
                             .working = below(4) != 0,
                             .number = static_cast<int>(500 * below(3)),
                             .success = static_cast<int>(below(1'001)),
                             .answer_ms = static_cast<int>(below(20'000)),
                             .cost = below(5'000),
                             .funds = below(1'000'000)});
    choice.choose();
    const auto text = explained(choice);
    auto again = route_choice_from(text);
    BOOST_REQUIRE(again);
    again->choose();
    BOOST_REQUIRE_EQUAL(explained(*again), text);
  }
}

BOOST_AUTO_TEST_CASE(a_number_fits_to_the_operator_that_it_began_with) {
  const auto known = operators(Records{}, 1);
  const auto fits = [&](std::string_view code, std::uint64_t phone) {
    const auto at =
        std::find_if(known.begin(), known.end(), [&](const auto& one) { return one.code == code; });
    BOOST_REQUIRE((at != known.end()));
    return fit(*at, PhoneNumber(phone)).value_or(-1);
  };
  BOOST_TEST(fits("MTN-GH", 233241234567) == 1000);
  BOOST_TEST(fits("MTN-GH", 233201234567) == 0);
  BOOST_TEST(fits("MTN-GH", 2250512345678) == -1);
  BOOST_TEST(fits("MTN-CI", 2250512345678) == 1000);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
