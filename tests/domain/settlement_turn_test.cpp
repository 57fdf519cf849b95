// When a merchant's plan is due.
#include "domain/merchants/settlement_turn.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(settlement_turn_test)
namespace {
const Micros tuesday = time_from("2027-03-02T00:00:00Z").value();
constexpr Micros six = 6 * one_hour;

MerchantPlan weekly_plan(int weekday = 2) {
  MerchantPlan plan{.minute = 360, .weekdays = {weekday}, .exists_since = tuesday - 30 * one_day};
  plan.payee = {.bank = "DAKRSNDA", .id = {IdType::ACCOUNT_ID, "0011"}};
  return plan;
}

std::vector<UnpaidPart> unpaid_part(Status status, Errc code, std::string bank_code = {}) {
  Settlement s{.order = {.payee = weekly_plan().payee}, .status = status};
  s.failure_code = to_string(code);
  return {{s, std::move(bank_code)}};
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_weekly_plan_stays_due_until_it_has_paid_and_keeps_its_cut_off) {
  const auto turn = next_turn(weekly_plan(), tuesday - one_week + six, {}, tuesday + 2 * one_day);
  BOOST_TEST(turn.due_at == tuesday + six);
  BOOST_TEST(turn.cut_off == tuesday);
  BOOST_TEST(next_turn(weekly_plan(), tuesday + one_day, {}, tuesday + 2 * one_day).due_at ==
             tuesday + one_week + six);
}

BOOST_AUTO_TEST_CASE(a_new_plan_is_not_due_for_a_day_before_it_was_made) {
  MerchantPlan plan = weekly_plan();
  plan.exists_since = tuesday + one_day;
  BOOST_TEST(next_turn(plan, 0, {}, tuesday + 2 * one_day).due_at == tuesday + one_week + six);
}

BOOST_AUTO_TEST_CASE(a_plan_that_gets_another_weekday_while_it_is_due_stays_due) {
  const Micros wednesday = tuesday + one_day;
  for (int weekday = 1; weekday <= 7; ++weekday)
    BOOST_TEST(next_turn(weekly_plan(weekday), tuesday - one_week + six, {}, wednesday + six).due_at <=
               wednesday + six);
}

BOOST_AUTO_TEST_CASE(a_new_plan_whose_weekday_changes_before_it_has_paid_stays_due) {
  MerchantPlan plan = weekly_plan(1);
  plan.exists_since = tuesday;
  BOOST_TEST(next_turn(plan, 0, {}, tuesday + one_day, tuesday + six).due_at == tuesday + six);
}

BOOST_AUTO_TEST_CASE(a_settlement_by_hand_before_the_plans_time_does_not_cancel_its_turn) {
  BOOST_TEST(next_turn(weekly_plan(), tuesday + one_hour, {}, tuesday + six).due_at == tuesday + six);
}

BOOST_AUTO_TEST_CASE(a_refusal_is_tried_again_the_next_day_and_a_lack_of_funds_at_once) {
  const Micros made = tuesday + 8 * one_hour, now = made + one_hour;
  BOOST_TEST(
      next_turn(weekly_plan(), made, unpaid_part(Status::ROLLED_BACK, Errc::bank_refused), now).due_at ==
      tuesday + one_day + six);
  BOOST_TEST(
      next_turn(weekly_plan(), made, unpaid_part(Status::FAILED, Errc::insufficient_funds), now).due_at <=
      now);
}

BOOST_AUTO_TEST_CASE(a_closed_account_and_a_rejection_wait_for_a_person_unless_the_account_is_replaced) {
  MerchantPlan replaced = weekly_plan();
  replaced.payee.id.id = "0022";
  for (const auto& unpaid : {unpaid_part(Status::ROLLED_BACK, Errc::bank_refused, "AC04"),
                             unpaid_part(Status::FAILED, Errc::rejected_in_review)}) {
    BOOST_TEST(!next_turn(weekly_plan(), tuesday + six, unpaid, tuesday + 2 * one_week).waits_for.empty());
    BOOST_TEST(next_turn(replaced, tuesday + six, unpaid, tuesday + 2 * one_week).waits_for.empty());
  }
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
