// Connections to banks and their outages, as the API shows and changes them.
#include "tests/http/house_impl.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(connectors_test)
namespace {
using namespace tests;

struct Duty : House {
  httplib::Result send(const std::string& path, const std::string& body) { return post(path, body, ""); }
};
const std::string reason = R"({"reason":"new servers"})";
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_connector_is_shown_with_its_money_and_in_the_readers_language, Duty) {
  books->connector.state = ConnectorState::silent;
  books->connector.text = say_decision("bank_silent", "06:20", "06:27");
  books->connector.rail.answer_times = RailStatus::AnswerTimes{40, 120};
  books->connector.money.in_doubt = {.amounts = {{Currency{}, 58'425'175, 209}}};
  const auto all = Json::parse(http->Get("/api/v1/connectors", {{"Accept-Language", "fr"}})->body);
  const auto& dakar = all.at("data").at(0);
  BOOST_TEST(dakar.at("state") == "silent");
  BOOST_TEST(dakar.at("text").get<std::string>().starts_with("Pas de réponse de la banque depuis 06:20."));
  BOOST_TEST(dakar.at("in_doubt").at("count") == 209);
  BOOST_TEST(dakar.at("in_doubt").at("amounts").at(0).at("amount") == "58425175");
  BOOST_TEST(dakar.at("in_doubt").at("oldest_at").is_null());
  BOOST_TEST(dakar.at("answer_ms").at("p95") == 120);
  BOOST_TEST(dakar.at("hold").is_null());
  check_problem(http->Get("/api/v1/connectors/DAKR"), 404, "not_found", "path:name");
}

BOOST_FIXTURE_TEST_CASE(a_person_checks_holds_and_releases_a_connector, Duty) {
  const std::string path = "/api/v1/connectors/DAKAR";
  BOOST_TEST(send(path + "/check", "")->status == 202);
  const auto held = send(path + "/hold", reason);
  BOOST_TEST(held->status == 200);
  BOOST_TEST(Json::parse(held->body).at("hold").at("by") == "ops");
  BOOST_TEST(books->last_hold.reason == "new servers");
  BOOST_TEST(Json::parse(send(path + "/release", reason)->body).at("state") == "working");
  check_problem(send(path + "/hold", "{}"), 422, "missing_field", "/reason");
}

BOOST_FIXTURE_TEST_CASE(an_incident_gets_an_owner_and_notes, Duty) {
  const auto path = "/api/v1/incidents/" + books->incident.id.text();
  BOOST_TEST(Json::parse(http->Get("/api/v1/incidents?state=all")->body).at("data").size() == 1U);
  BOOST_TEST(Json::parse(send(path + "/owner", R"({"owner":"awa"})")->body).at("owner") == "awa");
  BOOST_TEST(Json::parse(send(path + "/owner", R"({"owner":""})")->body).at("owner").is_null());
  const auto noted = Json::parse(send(path + "/notes", R"({"text":"called the bank"})")->body);
  BOOST_TEST(noted.at("notes").at(0).at("text") == "called the bank");
  BOOST_TEST(noted.at("notes").at(0).at("by") == "ops");
  const auto other = "/api/v1/incidents/" + IncidentId{{{9}}}.text();
  check_problem(http->Get(other), 404, "not_found", "path:id");
  check_problem(send(other + "/notes", R"({"text":"x"})"), 409, "already_resolved", "path:id");
  check_problem(http->Get("/api/v1/incidents?state=old"), 422, "invalid_value", "?state");
}

BOOST_FIXTURE_TEST_CASE(a_list_of_payments_names_each_wrong_id, Duty) {
  const auto one = SettlementId{{{1}}}.text();
  const auto body = [](const Json& ids) {
    return Json{{"operation", "resolve"}, {"outcome", "executed"}, {"settlements", ids}, {"reason", "so"}}
        .dump();
  };
  const auto wrong = send("/api/v1/actions", body({one, "OB-1", one}));
  BOOST_TEST(wrong->status == 422);
  const auto errors = Json::parse(wrong->body).at("errors");
  BOOST_REQUIRE(errors.size() == 2U);
  BOOST_TEST(errors.at(0).at("pointer") == "/settlements/1");
  BOOST_TEST(errors.at(1).at("pointer") == "/settlements/2");
  check_problem(send("/api/v1/actions", body(Json::array())), 422, "invalid_value", "/settlements");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
