#include "actors/intake/recovery.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(recovery_test)
namespace {
Settlement found(std::uint8_t number, Status status) {
  Settlement s;
  s.id.uuid.bytes[15] = number;
  s.status = status;
  return s;
}
}  // namespace

BOOST_AUTO_TEST_CASE(it_ends_when_all_are_taken_up_and_have_asked_their_banks) {
  StartRecovery recovery(5);
  const auto sent = found(1, Status::EXECUTING), doubtful = found(2, Status::CONFIRMING);
  recovery.take_up(sent);
  recovery.asked(sent.id);
  BOOST_TEST(!recovery.can_end());  // more may come
  recovery.take_up(doubtful);
  recovery.all_taken_up();
  BOOST_TEST(recovery.to_ask() == 1U);
  recovery.asked(doubtful.id);
  recovery.asked(doubtful.id);  // counts once
  BOOST_TEST(recovery.to_ask() == 0U);
  BOOST_TEST(recovery.can_end());
  recovery.end(7);
  BOOST_TEST(!recovery.can_end());
  const auto report = recovery.report();
  BOOST_TEST(report.done);
  BOOST_TEST(report.started_at == 5);
  BOOST_TEST(report.ended_at == 7);
}

BOOST_AUTO_TEST_CASE(an_order_that_waits_without_a_hold_has_no_bank_to_ask) {
  StartRecovery recovery;
  recovery.take_up(found(1, Status::PENDING));
  recovery.all_taken_up();
  BOOST_TEST(recovery.can_end());
  BOOST_TEST(recovery.report().waiting == 1);
  BOOST_TEST(recovery.report().left == 1);
}

BOOST_AUTO_TEST_CASE(the_report_counts_states_as_they_were_found_and_what_is_final_by_now) {
  StartRecovery recovery;
  const auto locked = found(1, Status::FUNDS_LOCKED), sent = found(2, Status::EXECUTING);
  recovery.take_up(locked);
  recovery.take_up(sent);
  recovery.all_taken_up();
  recovery.ended(sent.id);
  recovery.ended(found(3, Status::EXECUTING).id);  // of later
  BOOST_TEST(recovery.to_ask() == 1U);
  const auto report = recovery.report();
  BOOST_TEST(report.taken_up == 2);
  BOOST_TEST(report.funds_locked == 1);
  BOOST_TEST(report.executing == 1);
  BOOST_TEST(report.resolved == 1);
  BOOST_TEST(report.left == 1);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
