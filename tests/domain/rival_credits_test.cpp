// Credits of several files that name one account.
#include "domain/reconciliation/rival_credits.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(rival_credits_test)
using namespace settled;

namespace {
NamingCredit credit_in(std::int64_t statement, const char* form, std::int64_t amount, DayNumber day = 10) {
  return {.amount = amount, .day = day, .statements = {statement}, .forms = {form}, .evidence = true};
}

/// How many of the new ones have a rival.
std::size_t in_doubt(std::vector<NamingCredit> funded, const std::vector<NamingCredit>& fresh) {
  for (NamingCredit& credit : funded) credit.has_funded = true;
  funded.insert(funded.end(), fresh.begin(), fresh.end());
  std::int64_t line = 0;
  for (NamingCredit& credit : funded) credit.line = ++line;
  return rivals_among(funded, 3).size();
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_credit_of_that_day_in_another_form_is_a_rival_unless_one_statement_has_both) {
  auto advised = credit_in(1, "camt.054", 500);
  BOOST_TEST(in_doubt({advised}, {credit_in(2, "mt942", 1'200)}) == 1U);
  BOOST_TEST(in_doubt({}, {advised, credit_in(2, "mt942", 1'200)}) == 1U);
  advised.statements.push_back(2);
  BOOST_TEST(in_doubt({advised}, {credit_in(2, "mt942", 1'200)}) == 0U);
}

BOOST_AUTO_TEST_CASE(in_one_form_only_a_sum_and_its_parts_are_rivals) {
  const std::vector parts{credit_in(1, "sheet", 500), credit_in(1, "sheet", 700)};
  BOOST_TEST(in_doubt(parts, {credit_in(2, "sheet", 900)}) == 0U);
  BOOST_TEST(in_doubt(parts, {credit_in(2, "sheet", 1'200)}) == 1U);
  BOOST_TEST(in_doubt({credit_in(2, "sheet", 1'200)}, parts) == 2U);
}

BOOST_AUTO_TEST_CASE(after_a_statement_has_closed_its_day_only_the_same_amount_net_or_gross_is_a_rival) {
  auto net = credit_in(1, "sheet", 495);
  net.charges = 5;
  BOOST_TEST(in_doubt({net}, {credit_in(2, "mt940", 600, 11)}) == 1U);
  BOOST_TEST(in_doubt({net}, {credit_in(2, "mt940", 500, 14)}) == 0U);
  BOOST_TEST(in_doubt({net}, {credit_in(2, "sheet", 495, 11)}) == 0U);
  net.closed_until = 10;
  BOOST_TEST(in_doubt({net}, {credit_in(2, "mt940", 600, 11)}) == 0U);
  BOOST_TEST(in_doubt({net}, {credit_in(2, "mt940", 500, 11)}) == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
