// Which evidence keeps people from booking a break.
#include "domain/reconciliation/break_evidence.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(break_evidence_test)
namespace {
const Uuid some_id = make_uuid_v7(1, 1, 1);
}

BOOST_AUTO_TEST_CASE(money_that_is_booked_or_undone_is_refused_in_every_environment) {
  for (const bool in_production : {false, true}) {
    BOOST_TEST(!refusal_if_unsettled({}, in_production));
    BOOST_TEST(!refusal_if_not_at_bank({}, in_production));
    BOOST_TEST(refusal_if_unsettled({.sent_again = {some_id}}, in_production).has_value());
    BOOST_TEST(refusal_if_unsettled({.was_booked_by_hand = true}, in_production).has_value());
    BOOST_TEST(refusal_if_not_at_bank({.undone_by = {some_id}}, in_production).has_value());
  }
}

BOOST_AUTO_TEST_CASE(only_production_waits_for_uploads_suggestions_and_balances) {
  for (const bool in_production : {false, true}) {
    for (const BreakEvidence& one : {BreakEvidence{.own_upload = {some_id}},
                                     {.later_upload = {some_id}},
                                     {.suggestion = 7},
                                     {.was_deposited = true}})
      BOOST_TEST(refusal_if_unsettled(one, in_production).has_value() == in_production);
    for (const CreditEvidence& one : {CreditEvidence{.awaits_balance = true}, {.gap = {some_id}}})
      BOOST_TEST(refusal_if_not_at_bank(one, in_production).has_value() == in_production);
  }
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
