#include "actors/rails/bank_watch.hpp"

#include "tests/actors/actor_fixture.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(bank_watch_test)
namespace {
using namespace std::chrono_literals;

struct Fixture : tests::ActorFixture {
  RailStatus status;
  MoneyAtBanks money;
  int checks = 0;
  ConnectorHold hold;
  BankWatchActor watch;

  Fixture() {
    const auto breaker = world.system().spawn([this](caf::event_based_actor*) -> caf::behavior {
      return {[this](const ReadRail&) { return status; },
              [this](const CheckRail&) {
                ++checks;
                return RailAnswer{.outcome = Outcome::not_found};
              }};
    });
    const auto reader = world.system().spawn([this](caf::event_based_actor*) -> caf::behavior {
      return {[this](const ReadMoneyAtBanks&) { return money; },
              [](const ReadPaymentToAsk&) { return SettlementFound{}; }};
    });
    BankWatchSettings watching{.connections = {},
                               .ledger = writer,
                               .reader = caf::actor_cast<ReaderActor>(reader),
                               .clock = world.wall(),
                               .hold = [this](const std::string&) { return hold; }};
    watching.connections = [this, watched = caf::actor_cast<WatchedRailActor>(breaker)] {
      return std::vector<BankConnection>{{.name = "bank",
                                          .type = "rest_bank",
                                          .banks = {"DAKRSNDA"},
                                          .room = 4,
                                          .breaker = watched,
                                          .check_every = check_every}};
    };
    watch = caf::actor_cast<BankWatchActor>(world.system().spawn(bank_watch, watching));
    world.advance(2s);
  }
  std::chrono::seconds check_every{0};
  ~Fixture() { world.kill_all_but({}); }

  ConnectorView view() { return world.ask<ConnectorsFound>(watch, ReadConnectors{"bank"}).connectors.at(0); }
  void falls_silent() {
    status = {.breaker = BreakerState::OPEN, .since = world.wall()(), .failure = verbatim("timeout")};
  }
  void answers() { status = {.since = world.wall()(), .last_answer_at = world.wall()(), .failure = {}}; }
  std::vector<std::string> events() const {
    std::vector<std::string> kinds;
    for (const auto& [seq, event] : books->events)
      if (event.row.kind.starts_with("connector.") || event.row.kind.starts_with("incident."))
        kinds.push_back(event.row.kind);
    return kinds;
  }
  std::size_t open_incidents() const {
    return static_cast<std::size_t>(std::count_if(books->incidents.begin(), books->incidents.end(),
                                                  [](const auto& one) { return one.second.closed_at == 0; }));
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(bank_watch_actor, Fixture)

BOOST_AUTO_TEST_CASE(only_an_idle_bank_is_checked) {
  check_every = 60s;
  for (int i = 0; i < 4; ++i) {
    answers();
    world.advance(50s);
  }
  BOOST_TEST(checks == 0);
  world.advance(150s);
  BOOST_TEST(checks == 3);
}

BOOST_AUTO_TEST_CASE(an_outage_is_one_incident_that_closes_when_nothing_of_it_is_left) {
  BOOST_TEST(events().empty());
  falls_silent();
  money.banks = {{.connector = "bank", .in_doubt = {.amounts = {{Currency{}, 500, 2}}}, .waiting = {}}};
  world.advance(10min);
  BOOST_TEST(open_incidents() == 1U);
  BOOST_CHECK(view().state == ConnectorState::silent);
  BOOST_TEST(view().incident.text() == books->incidents.begin()->first.text());
  BOOST_TEST(view().text.in(Lang::en).starts_with("No answer from the bank since"));
  answers();
  world.advance(1min);
  BOOST_TEST(open_incidents() == 1U);  // payments are still in doubt
  money.banks.clear();
  world.advance(5s);
  BOOST_TEST(open_incidents() == 0U);
  BOOST_TEST(events() == (std::vector<std::string>{"connector.changed", "incident.opened",
                                                   "connector.changed", "incident.closed"}),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_payment_that_stays_in_doubt_does_not_keep_the_incident_open_for_ever) {
  falls_silent();
  money.banks = {{.connector = "bank", .in_doubt = {.amounts = {{Currency{}, 500, 1}}}, .waiting = {}}};
  world.advance(10s);
  answers();
  world.advance(4min);
  BOOST_TEST(open_incidents() == 1U);
  world.advance(2min);
  BOOST_TEST(open_incidents() == 0U);
}

BOOST_AUTO_TEST_CASE(a_silent_bank_that_no_payment_waits_for_is_asked_all_the_same) {
  falls_silent();
  world.advance(1min);
  BOOST_TEST(checks >= 4);
  BOOST_TEST(checks <= 7);
}

BOOST_AUTO_TEST_CASE(a_held_connector_says_who_holds_it_and_keeps_its_incident) {
  falls_silent();
  world.advance(5s);
  hold = {.by = "awa", .reason = "new servers", .at = world.wall()()};
  answers();
  world.advance(10min);
  BOOST_CHECK(view().state == ConnectorState::held);
  BOOST_TEST(view().text.in(Lang::fr).starts_with("awa a suspendu ce connecteur"));
  BOOST_TEST(open_incidents() == 1U);
}

BOOST_AUTO_TEST_CASE(an_incident_has_the_latest_cause_and_lasts_while_one_bank_takes_no_payment) {
  status.locked_out_since = world.wall()();
  status.lock_out = "HTTP 401";
  world.advance(5s);
  BOOST_CHECK(view().state == ConnectorState::locked_out);
  BOOST_REQUIRE(open_incidents() == 1U);
  const auto cause = [this] { return books->incidents.begin()->second.cause.in(Lang::en); };
  BOOST_TEST(cause().ends_with("HTTP 401."));
  answers();
  status.unpaid_since = world.wall()();
  status.unpaid_banks = {"DAKRSNDA"};
  world.advance(1h);
  BOOST_CHECK(view().state == ConnectorState::not_paying);
  BOOST_TEST(books->incidents.size() == 1U);
  BOOST_TEST(open_incidents() == 1U);
  BOOST_TEST(cause().find("no payment for DAKRSNDA") != std::string::npos);
  answers();
  world.advance(5s);
  BOOST_TEST(open_incidents() == 0U);
}

BOOST_AUTO_TEST_CASE(a_bank_that_has_failed_a_check_is_asked_until_it_answers) {
  status.unreached_since = world.wall()();
  world.advance(1min);
  BOOST_CHECK(view().state == ConnectorState::silent);
  BOOST_TEST(checks >= 4);
  answers();
  const int asked = checks;
  world.advance(1min);
  BOOST_TEST(checks == asked);
}

BOOST_AUTO_TEST_CASE(a_connector_is_held_once_and_released_once) {
  const HoldConnector request{.caller = Caller::a_person("awa"), .name = "bank", .reason = "new servers"};
  auto release = request;
  release.hold = false;
  BOOST_CHECK(world.ask<ConnectorsFound>(watch, release).refusal.code == Errc::not_held);
  BOOST_CHECK(world.ask<ConnectorsFound>(watch, request).refusal.code == Errc::ok);
  const auto again = world.ask<ConnectorsFound>(watch, request).refusal;
  BOOST_CHECK(again.code == Errc::already_held);
  BOOST_TEST(again.detail.in(Lang::en).starts_with("bank is paused already, by awa since"));
  BOOST_CHECK(world.ask<ConnectorsFound>(watch, release).refusal.code == Errc::ok);
  BOOST_CHECK(world.ask<ConnectorsFound>(watch, release).refusal.code == Errc::not_held);
  const auto unknown = world.ask<ConnectorsFound>(watch, CheckConnector{"DAKR"}).refusal;
  BOOST_CHECK(unknown.code == Errc::not_found);
  BOOST_TEST(unknown.allowed.in(Lang::en) == "bank");
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
