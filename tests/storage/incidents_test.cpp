// Incidents, and the money at the banks, as the database has them.
#include "storage/pg/pg_connect.hpp"
#include "storage/rows/pg_incidents.hpp"
#include "tests/storage/house_impl.hpp"
#include "text/catalogue/banks/rails.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(incidents_test)
namespace {
using namespace tests;

struct Outage : House {
  Outage() { bank(a, 1'000); }
  Settlement sent(const std::string& key, std::int64_t minor) {
    OpenSettlements request{.caller = "test", .items = {item_of({key, a, "DAKRSNDA", minor})}};
    request.items[0].admission = {.next_cut_off = now() + 3'600'000'000};
    return ask<Submissions>(request).results.at(0).settlement;
  }
  void step(const Settlement& s, Event event, const std::string& failure = "") {
    ask<SettlementFound>(AdvanceSettlement{.id = s.id, .path = {event}, .failure_code = failure});
  }
  IncidentPage page(const ListIncidents& question) {
    const auto session = pg_connect(url);
    pqxx::work tx(*session);
    return read_incidents(tx, question);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(an_incident_is_the_same_after_a_restart, Outage) {
  step(sent("1", 100), Event::doubt);
  const auto begins = ReportConnector{.connector = "bank",
                                      .outage = ReportConnector::Outage::begins,
                                      .cause = say_rail("cause_silent", "timeout")};
  const auto incident = ask<IncidentFound>(begins).incident;
  step(sent("2", 50), Event::doubt);
  const auto waits = sent("3", 30), expires = sent("4", 20);
  step(waits, Event::not_sent);
  step(expires, Event::not_sent);
  step(expires, Event::expire, "expired");
  ask<IncidentFound>(
      ChangeIncident{.caller = "awa", .id = incident.id, .owner = "kofi", .note = "case \"7\""});
  stop();
  start();
  BOOST_TEST(ask<IncidentFound>(begins).incident.id.text() == incident.id.text());

  const auto open = page({.state = "open", .connector = "bank"});
  BOOST_REQUIRE(open.items.size() == 1U);
  const auto& [found, in_doubt, waiting] = open.items[0];
  BOOST_TEST(found.owner == "kofi");
  BOOST_TEST(found.cause.in(Lang::fr) == "Pas de réponse de la banque : timeout.");
  BOOST_TEST(found.most_in_doubt == 2);
  BOOST_TEST(found.notes.at(0).text == "case \"7\"");
  BOOST_TEST(found.failed.amounts.at(0).minor == 20);
  BOOST_TEST(in_doubt.amounts.at(0).minor == 150);
  BOOST_TEST(waiting.count() == 1);

  ask<IncidentFound>(ReportConnector{.connector = "bank", .outage = ReportConnector::Outage::ends});
  BOOST_TEST(page({.state = "open"}).items.empty());
  BOOST_TEST(page({.state = "closed"}).items.at(0).incident.closed_at > 0);
  expect_right_books();
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
