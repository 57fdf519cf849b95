#include "domain/written/amount_range.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using Bound = AmountRange::Bound;

BOOST_AUTO_TEST_SUITE(amount_range_test)

BOOST_AUTO_TEST_CASE(an_exact_amount_has_another_number_of_minor_units_in_each_currency) {
  AmountRange range;
  BOOST_TEST(!range.narrowed());
  BOOST_TEST(range.narrow("1250", Bound::exactly));
  BOOST_TEST(range.narrowed());
  BOOST_TEST(range.of(0).least == 1'250);
  BOOST_TEST(range.of(2).least == 125'000);
  BOOST_TEST(range.of(2).most == 125'000);
}

BOOST_AUTO_TEST_CASE(a_currency_without_cents_has_no_amount_with_cents) {
  AmountRange range;
  BOOST_TEST(range.narrow("12.50", Bound::exactly));
  BOOST_TEST(range.of(0).least > range.of(0).most);
  BOOST_TEST(range.of(2).least == 1'250);
}

BOOST_AUTO_TEST_CASE(limits_are_rounded_to_the_inside) {
  AmountRange range;
  BOOST_TEST(range.narrow("1.5", Bound::at_least));
  BOOST_TEST(range.narrow("3.5", Bound::at_most));
  BOOST_TEST(range.of(0).least == 2);
  BOOST_TEST(range.of(0).most == 3);
  BOOST_TEST(range.of(3).least == 1'500);
}

BOOST_AUTO_TEST_CASE(what_is_no_amount_is_refused_and_what_is_too_large_matches_nothing) {
  for (const char* wrong : {"", ".", "1.", ".5", "-1", "1 000", "1,5", "1e3", "x"})
    BOOST_TEST(!AmountRange().narrow(wrong, Bound::exactly), wrong);
  AmountRange huge;
  BOOST_TEST(huge.narrow("99999999999999999999", Bound::exactly));
  BOOST_TEST(huge.of(0).least > huge.of(0).most);
}

BOOST_AUTO_TEST_SUITE_END()
