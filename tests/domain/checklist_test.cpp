// The set-up checklist, and the test of a connector before its approval.
#include "domain/setup/checklist.hpp"

#include "domain/rails/new_connector.hpp"
#include "tests/values.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(checklist_test)

namespace {
struct FirstDay {
  SetupFacts facts{.has_two_people = true, .now = 10};

  /// Returns its state and its action.
  std::string step(std::string_view name) const {
    const auto steps = setup_checklist(facts);
    const SetupStep& found = *std::ranges::find(steps, name, &SetupStep::name);
    return std::string(to_string(found.state)).append(" ").append(to_string(found.action));
  }
  Account& connect_bank() {
    facts.connections.push_back({"dakar", false});
    return facts.accounts.emplace_back(
        Account{.kind = AccountKind::treasury, .bank = "DAKRSNDA", .currency = xof, .external_id = "001"});
  }
};

bool is_tested(const std::string& url, const std::string& secret, const std::string& more = "") {
  return is_testable_alone(R"({"settings":{"url":")" + url + R"(","secret":")" + secret + '"' + more + "}}",
                           {"file:/secrets/", "vault:connectors/"});
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_request_for_an_operator_does_not_make_the_bank_wait, FirstDay) {
  facts.records.add({"connector", "mtn", 1, RecordState::proposed, R"({"settings":{"banks":["MTN-CI"]}})"});
  BOOST_TEST(step("operator") == "waiting approve");
  BOOST_TEST(step("bank") == "open connect");
}

BOOST_FIXTURE_TEST_CASE(a_bank_is_done_when_our_account_there_has_its_number, FirstDay) {
  Account& treasury = connect_bank();
  BOOST_TEST(step("bank") == "done ");
  BOOST_TEST(step("operator") == "open connect");
  treasury.external_id.clear();
  BOOST_TEST(step("bank") == "open give_number");
  facts.accounts.clear();
  BOOST_TEST(step("bank") == "open open_account");
}

BOOST_FIXTURE_TEST_CASE(an_old_list_and_a_standby_that_is_away_open_no_step_again, FirstDay) {
  facts.alerts = {{ConcernKind::no_list, "un"}, {ConcernKind::no_replica}};
  BOOST_TEST(step("sanctions") == "done ");
  BOOST_TEST(step("second_copy") == "done ");
  facts.alerts = {{ConcernKind::no_list}, {ConcernKind::one_copy}};
  BOOST_TEST(step("sanctions") == "open load_list");
  BOOST_TEST(step("second_copy") == "open read_manual");
}

BOOST_FIXTURE_TEST_CASE(a_settlement_is_offered_only_if_it_is_due_and_the_bank_account_can_pay_it, FirstDay) {
  Account& treasury = connect_bank();
  facts.merchant = SetupFacts::Merchant{.id = "shop"};
  BOOST_TEST(step("settlement") == "open ");
  facts.merchant->has_collected = true;
  BOOST_TEST(step("settlement") == "waiting show_merchant");
  facts.merchant->payable_now = {100, xof};
  treasury.balance = 99;
  BOOST_TEST(step("settlement") == "open record_deposit");
  treasury.balance = 100;
  BOOST_TEST(step("settlement") == "open settle");
}

BOOST_FIXTURE_TEST_CASE(a_skipped_step_is_still_shown_as_done_when_it_is, FirstDay) {
  facts.records.add({"setup_step", "bank", 1, RecordState::in_force, R"({"skipped":true})"});
  BOOST_TEST(step("bank") == "skipped connect");
  connect_bank();
  BOOST_TEST(step("bank") == "done ");
}

BOOST_AUTO_TEST_CASE(before_its_approval_a_connector_sends_a_secret_only_to_the_host_of_its_folder) {
  const std::string url = "https://bank.example:8443/api", secret = "file:/secrets/bank.example/dakar.secret";
  BOOST_TEST(is_tested(url, secret));
  BOOST_TEST(is_tested(url, "vault:connectors/bank.example/dakar#secret"));
  BOOST_TEST(is_tested(url, secret, R"(,"token_url":"https://bank.example/token")"));

  for (const char* other : {"https://other.example", "https://bank.example.other.example", "https://example",
                            "https://bank.example:1@other.example/", "https://bank.example@other.example"})
    BOOST_TEST(!is_tested(other, secret), other);
  for (const char* other : {"", "file:/secrets/dakar", "file:/secrets/bank.example/../dakar",
                            "file:/tmp/bank.example/dakar", "env:CONNECTOR_DAKAR"})
    BOOST_TEST(!is_tested(url, other), other);
  for (const char* more : {R"(,"token_url":"https://other.example")", R"(,"proxy":"http://other.example")",
                           R"(,"token_path":".other.example/")", R"(,"signing_key":"hsm:payments")",
                           R"(,"bearer_token":"file:/secrets/other.example/token")"})
    BOOST_TEST(!is_tested(url, secret, more), more);
}

BOOST_AUTO_TEST_SUITE_END()
