// How the ledger finds a row of a payroll and a single payment that may pay one debt.
#include "domain/bulk/recent_rows.hpp"
#include "domain/bulk/recent_singles.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
namespace {
struct MarksOfASalary {
  static AccountId account(std::uint8_t number) {
    AccountId id;
    id.uuid.bytes.back() = number;
    return id;
  }
  const PaymentMarks salary{
      .payer = account(1), .amount = 500, .phone = PhoneNumber(233201234567), .reference = "INV-1"};
  PaymentMarks other = salary;
  RecentSingles singles;
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(payment_marks_test, MarksOfASalary)

BOOST_AUTO_TEST_CASE(a_row_is_found_for_one_week_by_its_payer_its_amount_and_its_payee_or_reference) {
  RecentRows rows;
  rows.add(salary, {.id = {}, .sent_at = 2 * one_day});
  BOOST_TEST(rows.equal_to(salary, 8 * one_day).size() == 2U);
  BOOST_TEST(rows.equal_to(salary, 9 * one_day).empty());
  other.payer = account(2);
  BOOST_TEST(rows.equal_to(other, 8 * one_day).empty());
  other.payer = salary.payer;
  other.phone = PhoneNumber(233241234567);
  BOOST_TEST(!rows.equal_to(other, 8 * one_day).at(0).has_same_payee);
  other.amount = 501;
  BOOST_TEST(rows.equal_to(other, 8 * one_day).empty());
}

BOOST_AUTO_TEST_CASE(a_comparison_from_before_its_account_was_watched_proves_nothing) {
  singles.watch(salary.payer, 10, 0);
  BOOST_TEST(singles.may_have_paid(salary, 9));
  singles.watch(salary.payer, 20, 1);
  BOOST_TEST(!singles.may_have_paid(salary, 10));
}

BOOST_AUTO_TEST_CASE(only_a_single_payment_with_the_marks_of_a_row_needs_a_new_comparison) {
  singles.watch(salary.payer, 10, 0);
  other.amount = 501;
  singles.add(other, 11);
  BOOST_TEST(!singles.may_have_paid(salary, 10));
  other = {.payer = salary.payer, .amount = 500, .reference = "inv-1"};
  singles.add(other, 12);
  BOOST_TEST(singles.may_have_paid(salary, 11));
  BOOST_TEST(!singles.may_have_paid(salary, 12));
}

BOOST_AUTO_TEST_CASE(an_account_that_was_forgotten_needs_a_new_comparison) {
  singles.watch(salary.payer, 10, 0);
  BOOST_TEST(!singles.is_watched(salary.payer, RecentSingles::watch_time));
  singles.watch(salary.payer, 30, RecentSingles::watch_time);
  BOOST_TEST(singles.may_have_paid(salary, 29));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
