#include "text/catalogue/banks/hub.hpp"

#include "domain/hub/hub_amount.hpp"
#include "storage/hub/pg_hub.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(hub_test)
namespace {
const Currency xof = *currency_from("XOF");

struct Fixture : tests::DatabaseFixture {
  caf::actor_system_config config;
  caf::actor_system system{config};
  HubBooksWithEvents books = system.spawn<caf::detached>(pg_hub, PgHubSettings{.database_url = url});

  ~Fixture() { caf::anon_send_exit(books, caf::exit_reason::user_shutdown); }

  template <class Answer, class Question>
  Answer ask(Question question) {
    Answer found;
    caf::scoped_actor self{system};
    self->request(books, caf::infinite, std::move(question))
        .receive([&](Answer& answer) { found = std::move(answer); },
                 [&](const caf::error& why) { BOOST_FAIL(system.render(why)); });
    return found;
  }

  static HubNotice notice(std::uint8_t id, const std::string& reference, std::int64_t settlement = 32,
                          HubVerdict verdict = HubVerdict::accepted) {
    return {.id = Uuid{{id}},
            .settlement = settlement,
            .participant = "mtn-ci",
            .amount = {50'000, xof},
            .reference = reference,
            .direction = HubDirection::paid,
            .caller = "mtn",
            .at = 1'797'000'000'000'001,
            .verdict = verdict,
            .why = verdict == HubVerdict::refused ? say_hub("no_hub_settlement", settlement) : Text()};
  }
  HubNoticeAnswered keep(const HubNotice& one) {
    return ask<HubNoticesKept>(KeepHubNotices{{one}}).answers.at(0);
  }
  HubCase read(std::int64_t id) { return ask<HubCasesFound>(ReadHubCase{id}).cases.at(0); }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_settlement_comes_back_as_it_was_kept, Fixture) {
  HubCase one{.id = 32, .read_at = 5'000'000, .quorum_at = 6'000'001, .trouble = "HTTP 500"};
  one.hub = {
      .id = 32,
      .state = HubState::SETTLING,
      .created_at = 1'000'000,
      .accounts = {
          {.id = 3, .participant = 2, .name = "mtn-ci", .state = HubState::SETTLED, .net = {50'000, xof}},
          {.id = 5, .participant = 3, .name = "wave-sn", .state = {}, .net = {-50'000, xof}}}};
  ask<HubCaseKept>(KeepHubCase{one, {}});
  one.trouble.clear();
  ask<HubCaseKept>(KeepHubCase{one, {}});
  ask<HubCaseKept>(
      KeepHubStep{32, {.number = 1, .to = HubState::SETTLED, .intended_at = 7'000'000, .answer = {}}});
  ask<HubCaseKept>(KeepHubStep{32,
                               {.number = 1,
                                .to = HubState::SETTLED,
                                .intended_at = 7'000'000,
                                .answered_at = 8'000'000,
                                .answer = "HTTP 200"}});
  keep(notice(1, "R1"));

  const auto found = read(32);
  BOOST_TEST(found.trouble == "");
  BOOST_TEST(found.quorum_at == 6'000'001);
  BOOST_TEST(found.reminded_at == 0);
  BOOST_TEST(to_string(found.hub.state) == "SETTLING");
  BOOST_REQUIRE(found.hub.accounts.size() == 2U);
  BOOST_TEST(found.hub.accounts[0].name == "mtn-ci");
  BOOST_TEST(found.hub.accounts[1].net.minor == -50'000);
  BOOST_REQUIRE(found.steps.size() == 1U);
  BOOST_TEST(found.steps[0].answer == "HTTP 200");
  BOOST_TEST(found.notices.at(0).at == 1'797'000'000'000'001);
  BOOST_TEST(to_string(found.notices[0].direction) == "paid");
}

BOOST_FIXTURE_TEST_CASE(a_reference_stands_for_one_notice_until_it_is_refused, Fixture) {
  BOOST_TEST(!keep(notice(1, "R1", 32, HubVerdict::unverified)).replayed);
  // The same work again, because its answer was lost.
  BOOST_TEST(!keep(notice(1, "R1", 32, HubVerdict::unverified)).replayed);
  const auto taken = keep(notice(2, "R1", 33));
  BOOST_TEST(taken.replayed);
  BOOST_TEST(taken.notice.settlement == 32);

  auto refused = notice(1, "R1", 32, HubVerdict::refused);
  ask<HubCaseKept>(KeepHubCase{{.id = 32}, {refused}});
  BOOST_TEST(read(32).notices.at(0).why.in(Lang::fr) == "le hub n'a pas de règlement 32");
  BOOST_TEST(!keep(notice(3, "R1")).replayed);
  BOOST_TEST(read(32).notices.size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_write_that_is_repeated_has_its_events_once, Fixture) {
  auto other_amount = notice(2, "R1", 32, HubVerdict::refused);
  other_amount.amount.minor = 5;
  for (const HubNotice& one :
       {notice(1, "R1", 32, HubVerdict::unverified), other_amount, notice(3, "R1", 33)})
    for (int tries = 0; tries < 2; ++tries) keep(one);
  for (int tries = 0; tries < 2; ++tries)
    ask<HubCaseKept>(KeepHubCase{{.id = 32, .read_at = 1, .quorum_at = 2}, {notice(1, "R1")}});

  std::string found;
  for (const auto& [settlement, note] : ask<HubEventsFound>(ReadHubEvents{}).events)
    found += std::to_string(settlement) + ' ' + note.kind + (note.conflict ? " conflict, " : ", ");
  BOOST_TEST(found ==
             "32 hub.notice_unverified, 32 hub.notice_refused conflict, 33 hub.notice_refused, "
             "32 hub.notice_accepted, 32 hub.quorum, ");
}

BOOST_FIXTURE_TEST_CASE(a_notice_cannot_be_changed_or_removed, Fixture) {
  keep(notice(1, "R1"));
  for (const char* change : {"update hub_notices set amount = 1",
                             "update hub_notices set verdict = 'refused'", "delete from hub_notices"})
    BOOST_CHECK_THROW(execute(change), pqxx::sql_error);
  execute("update hub_notices set evidence = true");
  BOOST_TEST(read(32).notices.at(0).evidence);
}

BOOST_FIXTURE_TEST_CASE(open_settlements_are_listed_page_by_page_the_newest_first, Fixture) {
  for (std::int64_t id = 1; id <= 5; ++id) {
    HubCase one{.id = id, .read_at = 1};
    one.hub = {.id = id, .state = id == 4 ? HubState::SETTLED : HubState::PENDING_SETTLEMENT, .accounts = {}};
    ask<HubCaseKept>(KeepHubCase{one, {}});
  }
  const auto first = ask<HubCasesFound>(ListHubCases{.only_open = true, .limit = 2});
  BOOST_REQUIRE(first.cases.size() == 2U);
  BOOST_TEST(first.cases[0].id == 5);
  BOOST_TEST(first.cases[1].id == 3);
  BOOST_TEST(first.next == 3);
  BOOST_TEST(ask<HubCasesFound>(ListHubCases{.only_open = true, .before = 3, .limit = 2}).next == 0);
  BOOST_TEST(ask<HubCasesFound>(ListHubCases{.limit = 9}).cases.size() == 5U);
}

BOOST_FIXTURE_TEST_CASE(a_process_that_has_lost_the_ledger_writes_nothing, Fixture) {
  DatabaseUrl former = url;
  former.owner = "somebody";
  former.fenced = true;
  const auto stranger = system.spawn<caf::detached>(pg_hub, PgHubSettings{.database_url = former});
  caf::scoped_actor self{system};
  bool refused = false;
  self->request(stranger, caf::infinite, KeepHubNotices{{notice(1, "R1")}})
      .receive([](const HubNoticesKept&) {}, [&](const caf::error&) { refused = true; });
  BOOST_TEST(refused);
  BOOST_TEST(query("select count(*) from hub_notices") == 0);
  self->send_exit(stranger, caf::exit_reason::user_shutdown);
}

BOOST_FIXTURE_TEST_CASE(a_part_of_a_franc_and_a_currency_that_we_lack_come_back, Fixture) {
  HubCase one{.id = 32, .read_at = 5'000'000};
  one.hub.accounts = {
      {.id = 3, .participant = 2, .name = "mtn-ci", .net = {9'501, xof}, .rest = -5'000},
      {.id = 5, .participant = 3, .name = "wave-sn", .net = {}, .unknown = UnknownMoney{"-12.5", "XTS"}}};
  ask<HubCaseKept>(KeepHubCase{one, {}});
  const auto accounts = read(32).hub.accounts;
  BOOST_TEST(format_exactly({accounts.at(0).net, accounts.at(0).rest}) == "9500.5");
  BOOST_TEST(!accounts.at(0).unknown);
  BOOST_TEST(accounts.at(1).unknown.value().amount == "-12.5");
  BOOST_TEST(accounts.at(1).unknown.value().currency == "XTS");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
