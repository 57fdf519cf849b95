// Money that comes in: recorded once, and above a limit by two people.
#include "security/digest.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(fundings_test)

namespace {
struct ComingIn : LedgerByHand {
  AccountChanged fund(std::int64_t minor, const std::string& reference, const std::string& caller = "awa") {
    auto answer = book.accounts.fund({.caller = Caller::a_person(caller),
                                      .idempotency_key = to_string(id()),
                                      .account = vostro,
                                      .amount = {minor, xof},
                                      .reference = reference,
                                      .value_date = "2026-12-17"},
                                     batch);
    commit();
    return answer;
  }
  std::vector<Refusal> approve(const AccountChanged& proposal, const std::string& caller) {
    const DecideRecord decision{.caller = Caller::a_person(caller),
                                .kind = "funding",
                                .name = proposal.proposal,
                                .digest = sha256(proposal.shown),
                                .reason = {}};
    auto decided = book.decide_record(decision, batch);
    commit();
    return decided.refusals;
  }
  std::int64_t balance() const { return book.accounts.account(vostro)->balance; }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_small_amount_is_there_at_once, ComingIn) {
  alone_max = 500;
  BOOST_TEST(!!fund(500, "BP-1").journal);
  BOOST_TEST(balance() == 1'500);
}

BOOST_FIXTURE_TEST_CASE(a_large_amount_is_there_when_a_second_person_has_approved_it, ComingIn) {
  alone_max = 500;
  const auto proposal = fund(501, "BP-1");
  BOOST_TEST(to_string(proposal.refusal.code) == "ok");
  BOOST_TEST(proposal.proposal == "BP-1");
  BOOST_TEST(proposal.shown.find("\"amount\":\"501\"") != std::string::npos, proposal.shown);
  BOOST_TEST(balance() == 1'000);
  BOOST_TEST(fund(501, "BP-1").replayed);  // asked for again: the same proposal
  BOOST_TEST(to_string(fund(600, "BP-1").refusal.code) == "reference_exists");
  BOOST_TEST(to_string(approve(proposal, "awa").at(0).code) == "same_person");
  BOOST_TEST(balance() == 1'000);
  BOOST_TEST(approve(proposal, "kofi").empty());
  BOOST_TEST(balance() == 1'501);
  BOOST_TEST(to_string(approve(proposal, "kofi").at(0).code) == "already_resolved");
  BOOST_TEST(disk.fundings.size() == 3U);  // two of the fixture
}

BOOST_FIXTURE_TEST_CASE(a_large_amount_needs_a_reference_and_an_open_account, ComingIn) {
  alone_max = 0;
  BOOST_TEST(fund(1, "").refusal.field == "/reference");
  const auto proposal = fund(10, "BP-1");
  book.accounts.change_account({.caller = "ops", .id = vostro, .status = "closed"},
                               batch);  // refused: it has money
  BOOST_TEST(approve(proposal, "kofi").empty());
  BOOST_TEST(balance() == 1'010);
}

BOOST_AUTO_TEST_SUITE_END()
