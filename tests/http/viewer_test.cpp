#include "api/access/viewer.hpp"

#include "domain/settlements/reasons.hpp"
#include "tests/values.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(viewer_test)

namespace {
const Viewer admin(house_admin("ada", true), Lang::en);

Settlement in_state(Status status, Flow flow = Flow::between_banks, Waiting waiting = Waiting::no) {
  return {.order = {.payer = {"ABIDCIAB"}, .payee = {"DAKRSNDA"}, .amount = {5, tests::xof}, .flow = flow},
          .status = status,
          .waiting = waiting};
}
std::string actions_of(const Settlement& s, const Aftermath& after = {}, const Viewer& viewer = admin) {
  std::string all;
  for (const auto action : allowed_actions(viewer, s, after))
    all.append(all.empty() ? "" : " ").append(action);
  return all;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_state_allows_its_own_actions) {
  BOOST_TEST(actions_of(in_state(Status::PENDING)) == "cancel");
  BOOST_TEST(actions_of(in_state(Status::VALIDATING, Flow::between_banks, Waiting::compliance)) ==
             "cancel decide");
  BOOST_TEST(actions_of(in_state(Status::FUNDS_LOCKED)) == "cancel");
  BOOST_TEST(actions_of(in_state(Status::EXECUTING)) == "");
  BOOST_TEST(actions_of(in_state(Status::CONFIRMING)) == "resolve");
  BOOST_TEST(actions_of(in_state(Status::COMPLETED)) == "compensate");
  BOOST_TEST(actions_of(in_state(Status::FAILED)) == "retry");
}

BOOST_AUTO_TEST_CASE(what_is_not_owed_any_more_is_not_offered_again) {
  const auto unpaid = in_state(Status::ROLLED_BACK);
  BOOST_TEST(actions_of(unpaid, {.replaced_by = {make_uuid_v7(1, 1, 1)}}) == "");
  BOOST_TEST(actions_of(unpaid, {.may_be_paid = true, .paid_late = true}) == "book");
  const auto disbursement = in_state(Status::ROLLED_BACK, Flow::disbursement);
  BOOST_TEST(actions_of(disbursement) == "retry");
  BOOST_TEST(actions_of(disbursement, {.replaced_by = {make_uuid_v7(1, 1, 1)}}) == "");
}

BOOST_AUTO_TEST_CASE(money_on_its_way_back_is_not_cancelled_and_a_transfer_is_not_compensated) {
  BOOST_TEST(actions_of(in_state(Status::PENDING, Flow::bank_reversal)) == "");
  BOOST_TEST(actions_of(in_state(Status::COMPLETED, Flow::transfer)) == "");
  BOOST_TEST(actions_of(in_state(Status::COMPLETED, Flow::collection)) == "");
  BOOST_TEST(actions_of(in_state(Status::COMPLETED, Flow::collection), {.may_be_unpaid = true}) ==
             "compensate");
}

BOOST_AUTO_TEST_CASE(only_the_payers_bank_with_the_scope_is_offered_to_cancel) {
  Viewer bank = admin;
  bank.owner = "a bank";
  bank.bank = "DAKRSNDA";
  BOOST_TEST(actions_of(in_state(Status::PENDING), {}, bank) == "");
  bank.bank = "ABIDCIABXXX";
  BOOST_TEST(actions_of(in_state(Status::PENDING), {}, bank) == "cancel");
  bank.scopes = {};
  BOOST_TEST(actions_of(in_state(Status::PENDING), {}, bank) == "");
}

BOOST_AUTO_TEST_CASE(a_participant_does_not_read_why_our_bank_has_let_its_payment_expire) {
  Settlement s = in_state(Status::ROLLED_BACK);
  s.failure_code = "expired";
  s.failure_detail = "sftp.bank.example refuses our key";
  BOOST_TEST(for_partner(s, Lang::en).failure_detail.find("sftp") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_participant_reads_a_reason_and_its_sentence_only_as_far_as_its_row_allows) {
  for (const ReasonRow& row : reason_rows) {
    Settlement s = in_state(Status::PENDING);
    set_reasons(s, {found_reason(row.kind, "a subject", verbatim("a sentence"))});
    const Settlement seen = for_partner(s, Lang::en);
    BOOST_TEST(seen.reasons.empty() == (row.shown != ReasonRow::all), row.name);
    BOOST_TEST(seen.waiting_detail.empty() == (row.shown == ReasonRow::hidden), row.name);
  }
}

BOOST_AUTO_TEST_SUITE_END()
