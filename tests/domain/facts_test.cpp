// What follows from the facts of a completed payout of 300 francs.
#include "domain/settlements/facts.hpp"

#include "tests/values.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <numeric>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(facts_test)
namespace {
using enum FactChannel;

Settlement paid_payout() {
  Settlement s{.order = {.amount = {300, xof}}};
  s.order.flow = Flow::payout_slice;
  s.status = Status::COMPLETED;
  return s;
}

PaymentFact debit() { return {.kind = FactKind::debited, .channel = statement, .amount = 300}; }
PaymentFact back(std::int64_t amount, FactChannel channel, const char* code = "AC04") {
  return {.kind = FactKind::returned, .channel = channel, .amount = amount, .code = code};
}

Position after(const std::vector<PaymentFact>& facts, std::int64_t given = 0) {
  Settlement s = paid_payout();
  s.returned = given;
  return position_of(s, facts, Reliance::certain);
}
}  // namespace

BOOST_AUTO_TEST_CASE(parts_that_two_channels_tell_are_given_once_in_any_order) {
  const std::vector<PaymentFact> all{debit(), back(100, report), back(50, report), back(100, statement),
                                     back(50, statement)};
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), 0);
  do {
    std::vector<PaymentFact> known;
    std::int64_t given = 0;
    for (const std::size_t next : order) {
      known.push_back(all[next]);
      const auto owed = after(known, given).to_payer;
      BOOST_TEST_REQUIRE(owed >= 0);
      given += owed;
    }
    BOOST_TEST_REQUIRE(given == 150);
  } while (std::ranges::next_permutation(order).found);
}

BOOST_AUTO_TEST_CASE(what_comes_back_first_cancels_a_second_debit) {
  BOOST_TEST(after({debit(), debit()}).lost == 300);
  const Position copy_back = after({debit(), debit(), back(300, statement)});
  BOOST_TEST(copy_back.to_payer == 0);
  BOOST_TEST(copy_back.open() == 0);
  BOOST_TEST(after({debit(), debit(), back(300, statement), back(120, statement)}).to_payer == 120);
}

BOOST_AUTO_TEST_CASE(the_return_of_a_duplicate_is_not_the_payers_before_the_statement) {
  BOOST_TEST(after({back(300, report, "AM05")}).to_payer == 0);
}

BOOST_AUTO_TEST_CASE(a_second_debit_that_shows_late_takes_the_return_from_the_payer) {
  BOOST_TEST(after({back(300, report), debit(), debit(), back(300, statement)}, 300).to_payer == -300);
}

BOOST_AUTO_TEST_CASE(more_than_was_paid_is_not_the_payers) {
  const Position now = after({debit(), back(200, statement), back(200, statement)});
  BOOST_TEST(now.to_payer == 300);
  BOOST_TEST(now.excess == 100);
}

BOOST_AUTO_TEST_SUITE_END()
