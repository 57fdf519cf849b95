#include "domain/hub/hub_settlement.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>

namespace settled {
BOOST_AUTO_TEST_SUITE(hub_settlement_test)
namespace {
const Currency xof = *currency_from("XOF"), ghs = *currency_from("GHS");

/// mtn-ci owes 50,000 XOF; orange-sn gets 30,000 and wave-sn 20,000 of it. moov-tg has nothing to settle.
HubSettlement settlement(HubState state = HubState::PENDING_SETTLEMENT) {
  HubSettlement all{.id = 32, .state = state, .created_at = 1'000'000, .accounts = {}};
  const auto account_state = state == HubState::SETTLING ? HubState::PS_TRANSFERS_COMMITTED : state;
  for (const auto& [id, name, net] : {std::tuple(3, "mtn-ci", 50'000),
                                      {5, "orange-sn", -30'000},
                                      {7, "wave-sn", -20'000},
                                      {9, "moov-tg", 0}})
    all.accounts.push_back(
        {.id = id, .participant = id / 2 + 1, .name = name, .state = account_state, .net = {net, xof}});
  return all;
}
HubNotice notice(const std::string& who, std::int64_t minor, Currency currency = xof) {
  return {.id = {},
          .settlement = 32,
          .participant = who,
          .amount = {minor, currency},
          .reference = "RTGS-" + who,
          .caller = {},
          .at = 5,
          .verdict = HubVerdict::accepted};
}
std::vector<std::string> missing(const std::vector<HubNotice>& notices, const HubPolicy& policy = {}) {
  std::vector<std::string> names;
  for (const HubDue& due : progress_of(settlement(), notices, policy).dues)
    if (due.missing) names.push_back(due.participant);
  return names;
}
bool closes(const std::vector<HubNotice>& notices, const HubPolicy& policy = {}) {
  return progress_of(settlement(), notices, policy).quorum;
}
std::string refusal(const HubNotice& one, const std::vector<HubNotice>& earlier = {}) {
  const auto found = check_notice(settlement(), earlier, one);
  if (found.code == Errc::ok) return "";
  BOOST_TEST(to_string(found.code) == "hub_mismatch");
  return found.field + ": " + found.detail.in(Lang::en);
}
using Names = std::vector<std::string>;
}  // namespace

BOOST_AUTO_TEST_CASE(a_settlement_closes_when_all_have_notified_and_those_without_a_debt_need_not) {
  BOOST_TEST(missing({}) == (Names{"mtn-ci", "orange-sn", "wave-sn"}));
  const std::vector<HubNotice> two{notice("mtn-ci", 50'000), notice("wave-sn", 20'000)};
  BOOST_TEST(missing(two) == Names{"orange-sn"});
  BOOST_TEST(!closes(two));
  auto all = two;
  all.push_back(notice("orange-sn", 30'000));
  BOOST_TEST(missing(all).empty());
  BOOST_TEST(closes(all));
}

BOOST_AUTO_TEST_CASE(a_notice_that_is_not_accepted_does_not_count) {
  std::vector<HubNotice> all{notice("mtn-ci", 50'000), notice("wave-sn", 20'000),
                             notice("orange-sn", 30'000)};
  all[0].verdict = HubVerdict::unverified;
  BOOST_TEST(missing(all) == Names{"mtn-ci"});
  all[0].verdict = HubVerdict::refused;
  BOOST_TEST(!closes(all));
}

BOOST_AUTO_TEST_CASE(a_settlement_of_which_nothing_is_known_never_closes) {
  BOOST_TEST(!progress_of({}, {}, {}).quorum);
}

BOOST_AUTO_TEST_CASE(the_quorum_may_be_those_who_owe_money) {
  const HubPolicy debtors{.quorum = HubQuorum::net_debtors};
  BOOST_TEST(missing({}, debtors) == Names{"mtn-ci"});
  BOOST_TEST(closes({notice("mtn-ci", 50'000)}, debtors));
  BOOST_TEST(!closes({notice("wave-sn", 20'000)}, debtors));
}

BOOST_AUTO_TEST_CASE(the_quorum_may_be_a_share_of_the_money) {
  // 100,000 in all: 50,000 owed and 50,000 to get.
  const HubPolicy most{.quorum = HubQuorum::amount, .percent = 80};
  BOOST_TEST(!closes({notice("mtn-ci", 50'000)}, most));
  BOOST_TEST(!closes({notice("mtn-ci", 50'000), notice("wave-sn", 20'000)}, most));
  BOOST_TEST(closes({notice("mtn-ci", 50'000), notice("orange-sn", 30'000)}, most));
  const HubPolicy one_more{.quorum = HubQuorum::amount, .percent = 81};
  BOOST_TEST(!closes({notice("mtn-ci", 50'000), notice("orange-sn", 30'000)}, one_more));
}

BOOST_AUTO_TEST_CASE(with_bank_evidence_a_notice_alone_is_not_enough) {
  const HubPolicy strict{.quorum = HubQuorum::notice_and_evidence};
  std::vector<HubNotice> all{notice("mtn-ci", 50'000), notice("wave-sn", 20'000),
                             notice("orange-sn", 30'000)};
  BOOST_TEST(!closes(all, strict));
  for (auto& one : all) one.evidence = true;
  BOOST_TEST(closes(all, strict));
}

BOOST_AUTO_TEST_CASE(a_notice_that_the_hub_contradicts_is_refused_by_name) {
  BOOST_TEST(refusal(notice("mtn-ci", 50'000)) == "");
  BOOST_TEST(refusal(notice("wave-sn", 20'000)) == "");
  BOOST_TEST(refusal(notice("stranger", 50'000)) ==
             "/participantId: stranger takes no part in settlement 32");
  BOOST_TEST(refusal(notice("mtn-ci", 50'000, ghs)) ==
             "/currency: mtn-ci has no GHS account in this settlement");
  BOOST_TEST(refusal(notice("mtn-ci", 5'000)) ==
             "/amount: the hub has 50 000 XOF for mtn-ci, and not 5 000 XOF");
  BOOST_TEST(refusal(notice("moov-tg", 1)) == "/amount: moov-tg has nothing to settle in XOF");
  auto wrong_way = notice("mtn-ci", 50'000);
  wrong_way.direction = HubDirection::received;
  BOOST_TEST(refusal(wrong_way) == "/type: mtn-ci has to pay in this settlement");
  wrong_way = notice("wave-sn", 20'000);
  wrong_way.direction = HubDirection::paid;
  BOOST_TEST(refusal(wrong_way) == "/type: wave-sn is to be paid in this settlement");
}

BOOST_AUTO_TEST_CASE(a_participant_settles_once_in_each_currency) {
  auto second = notice("mtn-ci", 50'000);
  second.reference = "RTGS-2";
  BOOST_TEST(refusal(second, {notice("mtn-ci", 50'000)}) ==
             "/reference: mtn-ci has settled XOF already, with the reference RTGS-mtn-ci");
}

BOOST_AUTO_TEST_CASE(an_aborted_settlement_takes_no_notice) {
  const auto found = check_notice(settlement(HubState::ABORTED), {}, notice("mtn-ci", 50'000));
  BOOST_TEST(to_string(found.code) == "hub_mismatch");
  BOOST_TEST(found.detail.in(Lang::fr) == "le règlement 32 a été abandonné sur le hub");
}

BOOST_AUTO_TEST_CASE(the_accounts_of_a_participant_in_one_currency_are_settled_together) {
  auto two_accounts = settlement();
  two_accounts.accounts.push_back(
      {.id = 11, .participant = 2, .name = "mtn-ci", .state = {}, .net = {-10'000, xof}});
  BOOST_TEST((check_notice(two_accounts, {}, notice("mtn-ci", 40'000)).code == Errc::ok));
}

BOOST_AUTO_TEST_CASE(all_accounts_reach_a_state_before_the_next_one_is_asked_for) {
  using S = HubState;
  const std::vector<HubNotice> notices{notice("mtn-ci", 50'000)};
  const std::vector<std::pair<S, S>> way{{S::PENDING_SETTLEMENT, S::PS_TRANSFERS_RECORDED},
                                         {S::PS_TRANSFERS_RECORDED, S::PS_TRANSFERS_RESERVED},
                                         {S::PS_TRANSFERS_RESERVED, S::PS_TRANSFERS_COMMITTED},
                                         {S::PS_TRANSFERS_COMMITTED, S::SETTLED}};
  for (const auto& [from, to] : way) {
    const auto step = next_step(settlement(from), notices);
    BOOST_REQUIRE(step.has_value());
    BOOST_TEST(to_string(step->to) == to_string(to));
    BOOST_TEST(step->accounts.size() == 4U);  // also the one without a debt: the hub waits for it
    BOOST_TEST(step->accounts[0].reference == "RTGS-mtn-ci");
  }
  auto half = settlement(S::SETTLING);
  half.accounts[0].state = half.accounts[1].state = S::SETTLED;
  BOOST_TEST(next_step(half, notices)->accounts.size() == 2U);
  BOOST_TEST(!next_step(settlement(S::SETTLED), notices));
  BOOST_TEST(!next_step(settlement(S::ABORTED), notices));
}

BOOST_AUTO_TEST_CASE(the_cut_off_counts_from_when_the_hub_made_the_settlement) {
  HubCase one{.id = 32};
  BOOST_TEST(cut_off_of(one, {}) == 0);
  one.hub = settlement();
  BOOST_TEST(cut_off_of(one, {.notice_within = std::chrono::seconds(60)}) == 61'000'000);
}

BOOST_AUTO_TEST_CASE(a_notice_may_round_a_part_of_a_franc_up_or_down) {
  auto all = settlement();
  all.accounts[1].rest = -2'500;  // orange-sn gets 30,000.25
  all.accounts[3].rest = 2'500;   // moov-tg owes 0.25
  for (const auto minor : {30'000, 30'001})
    BOOST_TEST((check_notice(all, {}, notice("orange-sn", minor)).code == Errc::ok));
  for (const auto minor : {29'999, 30'002}) {
    const auto refused = check_notice(all, {}, notice("orange-sn", minor));
    BOOST_TEST(refused.detail.in(Lang::en).starts_with("the hub has 30000.25 XOF"),
               refused.detail.in(Lang::en));
    BOOST_TEST(refused.allowed.in(Lang::en) == "30000, 30001");
  }
  BOOST_TEST(
      progress_of(all, {notice("mtn-ci", 50'000), notice("wave-sn", 20'000), notice("orange-sn", 30'001)}, {})
          .quorum);
}

BOOST_AUTO_TEST_CASE(money_in_a_currency_that_we_lack_needs_a_person_and_an_empty_account_does_not) {
  auto all = settlement();
  all.accounts.push_back(
      {.id = 11, .participant = 2, .name = "mtn-ci", .net = {}, .unknown = UnknownMoney{"0", "XTS"}});
  const std::vector<HubNotice> notices{notice("mtn-ci", 50'000), notice("wave-sn", 20'000),
                                       notice("orange-sn", 30'000)};
  BOOST_TEST(progress_of(all, notices, {}).quorum);
  BOOST_TEST(why_a_person_is_needed(all) == "");
  BOOST_TEST(next_step(all, notices).value().accounts.size() == 5U);
  BOOST_TEST(next_step(all, notices).value().accounts.back().reference == "");
  all.accounts.back().unknown = UnknownMoney{"12.5", "XTS"};
  BOOST_TEST(!progress_of(all, notices, {}).quorum);
  BOOST_TEST(why_a_person_is_needed(all).starts_with("Account 11 of mtn-ci has 12.5 XTS"));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
