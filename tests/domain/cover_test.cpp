// How the safeguarding check counts open items and days.
#include "domain/books/cover.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(cover_test)

namespace {
using Is = OpenMoney::Is;

Date day(const char* text) { return date_from(text).value(); }

bool works_around_easter(Date one) {
  return std::chrono::weekday(one).iso_encoding() <= 5 && one != day("2027-03-29");
}

/// Returns what one item of 2 March adds to what we owe, while items count as in transit from this day on.
std::int64_t owed_for(bool is_at_bank, Is is, std::int64_t amount,
                      const char* in_transit_from = "2027-03-01") {
  Cover cover{.in_transit_from = day(in_transit_from)};
  cover.correct({}, {is_at_bank, is, day("2027-03-02"), 1, amount});
  return as_balance(cover.owed());
}
}  // namespace

BOOST_AUTO_TEST_CASE(transit_time_counts_business_days) {
  const auto first_at = [](const char* end, int days) {
    return to_string(first_day_in_transit(day(end), days, works_around_easter));
  };
  BOOST_TEST(first_at("2027-03-29", 1) == "2027-03-26");
  BOOST_TEST(first_at("2027-03-31", 3) == "2027-03-26");
  BOOST_TEST(first_at("2027-04-01", 3) == "2027-03-30");
  BOOST_TEST(first_at("2027-04-01", 0) == "2027-04-02");
}

BOOST_AUTO_TEST_CASE(a_payment_is_owed_until_the_day_on_which_the_bank_debits_it) {
  BOOST_TEST(owed_for(false, Is::payment, -300) == 300);
  BOOST_TEST(owed_for(false, Is::payment, -300, "2027-03-09") == 300);
  BOOST_TEST(owed_for(true, Is::payment, -300) == -300);
}

BOOST_AUTO_TEST_CASE(an_item_that_is_unexplained_or_overdue_is_never_cover) {
  BOOST_TEST(owed_for(false, Is::payment, 500) == -500);
  BOOST_TEST(owed_for(false, Is::payment, 500, "2027-03-03") == 0);
  BOOST_TEST(owed_for(false, Is::booking, 500) == 0);
  BOOST_TEST(owed_for(true, Is::unexplained, -500) == 0);
  BOOST_TEST(owed_for(true, Is::unexplained, 500) == 500);
}

BOOST_AUTO_TEST_SUITE_END()
