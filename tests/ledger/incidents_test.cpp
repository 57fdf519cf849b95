// Outages of banks in the ledger, and what people decide meanwhile.
#include "tests/ledger/ledger_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(incidents_test)
namespace {
using namespace tests;
using Outage = ReportConnector::Outage;

struct Night : LedgerByHand {
  Incident report(Outage outage) {
    auto found = book.report_connector({.connector = "bank", .state = {}, .outage = outage}, batch);
    commit();
    return found.incident;
  }
  SettlementPtr step(const SettlementPtr& s, std::vector<Event> path, const std::string& failure = "") {
    AdvanceSettlement step{.id = s->id, .path = std::move(path), .failure_code = failure};
    step.attempt.answer.reached = Reached::held_back;  // not one byte left
    const auto moved = book.steps.advance(step, batch);
    commit();
    return moved->settlement;
  }
  SettlementPtr doubt(const std::string& key, std::int64_t minor = 100) {
    return step(open(key, minor), {Event::doubt});
  }
  std::int64_t escalate() {
    const auto opened = book.break_operations.escalate_unknowns(
        {.unknown_before = now + 1}, [this] { return BreakId{id()}; }, batch);
    commit();
    return opened;
  }
  ActionAnswered cancel(const SettlementPtr& s) {
    auto answer = book.queue.cancel({.caller = "awa", .id = s->id, .reason = "sent twice"}, batch);
    commit();
    return answer;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(payments_in_doubt_open_no_breaks_while_their_connector_has_an_incident, Night) {
  doubt("1");
  const auto incident = report(Outage::begins);
  BOOST_TEST(report(Outage::begins).id.text() == incident.id.text());
  doubt("2");
  BOOST_TEST(escalate() == 0);
  BOOST_TEST(disk.incidents.at(incident.id).most_in_doubt == 2);
  BOOST_TEST(!report(Outage::ends).id);
  BOOST_TEST(disk.incidents.at(incident.id).closed_at == now);
  BOOST_TEST(escalate() == 2);
}

BOOST_FIXTURE_TEST_CASE(an_incident_counts_the_most_doubts_and_the_orders_that_expired, Night) {
  const auto first = doubt("1");
  const auto incident = report(Outage::begins);
  doubt("2");
  step(first, {Event::confirm});
  doubt("3");
  const auto waits = step(open("4", 40), {Event::not_sent});
  step(waits, {Event::expire}, "expired");
  const auto& recorded = disk.incidents.at(incident.id);
  BOOST_TEST(recorded.most_in_doubt == 2);
  BOOST_TEST(recorded.failed.count() == 1);
  BOOST_TEST(recorded.failed.amounts.at(0).minor == 40);
}

BOOST_FIXTURE_TEST_CASE(an_open_incident_has_an_owner_and_notes, Night) {
  const auto incident = report(Outage::begins);
  const auto change = [&](std::optional<std::string> owner, const std::string& note) {
    auto answer = book.change_incident(
        {.caller = "awa", .id = incident.id, .owner = std::move(owner), .note = note}, batch);
    commit();
    return answer;
  };
  change("kofi", "");
  change({}, "called the bank, case 7719");
  const auto& recorded = disk.incidents.at(incident.id);
  BOOST_TEST(recorded.owner == "kofi");
  BOOST_TEST(recorded.notes.at(0).by == "awa");
  change("", "");
  BOOST_TEST(recorded.owner == "");
  report(Outage::ends);
  BOOST_CHECK(change("kofi", "").refusal.code == Errc::already_resolved);
}

BOOST_FIXTURE_TEST_CASE(an_order_that_holds_money_can_be_cancelled_if_nothing_of_it_ever_left, Night) {
  const auto never_left = step(open("1", 100), {Event::not_sent});
  BOOST_TEST(never_left->attempts == 0);
  const auto cancelled = cancel(never_left);
  BOOST_CHECK(cancelled.refusal.code == Errc::ok);
  BOOST_CHECK(cancelled.settlement->status == Status::ROLLED_BACK);
  BOOST_TEST(cancelled.settlement->failure_code == "cancelled");
  BOOST_TEST(disk.accounts.at(vostro).held == 0);
  BOOST_TEST(disk.accounts.at(vostro).balance == 1'000);
  BOOST_CHECK(cancel(never_left).refusal.code == Errc::already_resolved);
}

BOOST_FIXTURE_TEST_CASE(an_order_that_is_about_to_leave_or_may_have_left_is_not_cancelled, Night) {
  const auto executing = open("1", 100);
  BOOST_CHECK(cancel(executing).refusal.code == Errc::illegal_transition);
  const auto waits = step(executing, {Event::not_sent});
  step(waits, {Event::send});  // its turn has come
  BOOST_CHECK(cancel(waits).refusal.code == Errc::illegal_transition);
  BOOST_TEST(disk.accounts.at(vostro).held == 100);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
