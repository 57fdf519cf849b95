// The accounts that come with a new connector.
#include "domain/books/own_account.hpp"
#include "security/digest.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(connector_accounts_test)

namespace {
struct Connecting : LedgerByHand {
  Connecting() {
    settings.two_people = true;
    settings.rails = [] {
      RailRule rail{.connector = "thies", .banks = {"*"}};
      rail.terms.payouts.bank = "THIESNDA";
      return std::make_shared<const std::vector<RailRule>>(1, rail);
    };
    restart();
  }

  std::vector<Refusal> propose(const std::string& name,
                               const std::string& number = R"("external_id":"001",)") {
    const auto value = R"({"type":"rest_bank","settings":{},"accounts":[{)" + number +
                       R"("kind":"treasury","bank":"THIESNDA","currency":"XOF","safeguarding":true,)"
                       R"("opening_balance":"700","reference":"2027-1"}]})";
    auto found =
        book.rule_operations.change_record({Caller::a_person("awa"), "connector", name, value}, batch);
    commit();
    return found.refusals;
  }
  std::vector<Refusal> decide(const std::string& name, const std::string& person, bool approves = true) {
    const auto digest = sha256(shown_text(*records().proposed("connector", name), records()));
    auto found = book.decide_record({Caller::a_person(person), "connector", name, approves, digest}, batch);
    commit();
    return found.refusals;
  }
  const Records& records() const { return book.records().records(); }
  std::vector<Account> treasuries() const {
    std::vector<Account> all;
    for (const auto& [key, stored] : disk.accounts)
      if (stored.kind == AccountKind::treasury) all.push_back(stored);
    return all;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(one_approval_opens_the_account_with_its_number_its_balance_and_its_mark, Connecting) {
  BOOST_TEST(propose("thies").empty());
  BOOST_TEST(to_string(decide("thies", "awa").at(0).code) == "same_person");
  BOOST_TEST(treasuries().empty());
  BOOST_TEST(decide("thies", "kofi").empty());
  restart();
  BOOST_REQUIRE(treasuries().size() == 1U);
  const Account opened = treasuries().front();
  BOOST_TEST(opened.external_id == "001");
  BOOST_TEST(opened.balance == 700);
  BOOST_TEST((safeguarding_accounts(records(), now) == std::vector{opened.id}));
  BOOST_TEST(records().in_force("funding", opened.id.text(), now)->approved_by == "kofi");
  BOOST_TEST(records().proposals().empty());
}

BOOST_FIXTURE_TEST_CASE(a_rejected_connector_opens_nothing, Connecting) {
  propose("thies");
  BOOST_TEST(decide("thies", "kofi", false).empty());
  BOOST_TEST(treasuries().empty());
}

BOOST_FIXTURE_TEST_CASE(a_form_that_is_sent_twice_books_its_balance_once, Connecting) {
  propose("thies");
  propose("thies-2");
  BOOST_TEST(decide("thies", "kofi").empty());
  BOOST_TEST(to_string(decide("thies-2", "kofi").at(0).code) == "account_exists");
  BOOST_TEST(to_string(propose("thies-3").at(0).code) == "account_exists");
  BOOST_TEST(treasuries().size() == 1U);
  BOOST_TEST(!records().in_force("connector", "thies-2", now));
}

BOOST_FIXTURE_TEST_CASE(a_treasury_account_needs_its_number, Connecting) {
  BOOST_TEST(propose("thies", "").at(0).field == "/value/accounts/0/external_id");
}

BOOST_FIXTURE_TEST_CASE(a_payout_is_refused_for_the_missing_number_and_not_for_a_missing_account,
                        Connecting) {
  account(AccountKind::treasury, "THIESNDA", 1'000);
  const Settlement payout{.order = {.payee = {.bank = payee, .id = {IdType::ACCOUNT_ID, "00123456"}},
                                    .amount = {100, xof},
                                    .flow = Flow::payout_slice}};
  const auto cut = book.slicer.cut(payout, 1);
  BOOST_REQUIRE(!cut);
  BOOST_TEST(cut.refusal().detail.in(Lang::en).contains("has no approved number"));
}

BOOST_AUTO_TEST_SUITE_END()
