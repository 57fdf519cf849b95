#include "tools/sandbox/hub/hub.hpp"

#include "tests/sandbox/temp_dir.hpp"
#include "tests/shared_files.hpp"
#include "tools/sandbox/hub/hub_routes.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <regex>
#include <string>

using namespace settled;
using namespace settled::tests;
using Json = nlohmann::ordered_json;

BOOST_AUTO_TEST_SUITE(hub_test)

namespace {
constexpr Micros second = 1'000'000;

/// Recorded at a real hub: central-settlement 17.3.4 with central-ledger 19.5.5. Each has a request and its
/// answer.
constexpr const char* recorded_answers = "peers/mojaloop/hub-answers.json";

/// Times differ from run to run. Their form does not.
std::string without_times(const std::string& json) {
  static const std::regex stored(R"("\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.000Z")"),
      fresh(R"("\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3}")");
  return std::regex_replace(std::regex_replace(json, stored, "\"stored\""), fresh, "\"fresh\"");
}

struct Fixture {
  Micros now = 1'797'000'000 * second;
  sandbox::Hub hub{now};

  sandbox::HubReply send(const std::string& method, const std::string& target, const std::string& body = "") {
    return hub.handle(method, target, body, now);
  }
  void transfer(const std::string& amount) {
    const auto reply =
        send("POST", "/sandbox/transfers",
             R"({"from":"mtn-ci","to":"wave-sn","amount":")" + amount + R"(","currency":"XOF"})");
    BOOST_REQUIRE_MESSAGE(reply.status == 200, reply.body);
  }
  /// What happened between two recorded requests.
  void before(const Json& request) {
    now += 10'000;
    if (request["note"] == "closed window") now += second;  // the hub closes it in the background
    if (request["note"] != "create" || request["status"] != 200 || request["body"]["reason"] != "try") return;
    transfer("5");
    send("POST", "/v2/settlementWindows/2", R"({"state":"CLOSED","reason":"end of day"})");
    now += second;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(it_answers_as_the_recorded_hub, Fixture, *needs_shared(recorded_answers)) {
  transfer("9500");
  int compared = 0;
  for (const Json& one : Json::parse(file_text(shared_path(recorded_answers)))) {
    before(one);
    const std::string path = one["path"];
    const auto reply = send(one["method"], "/v2" + path, one["body"].is_null() ? "" : one["body"].dump());
    const auto what = one["note"].get<std::string>() + ", " + one["method"].get<std::string>() + ' ' + path;
    BOOST_TEST(reply.status == one["status"].get<int>(), what << " got " << reply.status);
    BOOST_TEST(without_times(reply.body) == without_times(one["answer"].dump()),
               what << " got " << reply.body);
    ++compared;
  }
  BOOST_TEST(compared == 41);
}

BOOST_FIXTURE_TEST_CASE(one_account_can_be_asked_for_and_changed_alone, Fixture) {
  const auto made = send(
      "POST", "/sandbox/settlements",
      R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"12.50","currency":"GHS"},)"
      R"({"from":"mtn-ci","to":"moov-tg","amount":"1","currency":"GHS"},{"from":"moov-tg","to":"mtn-ci","amount":"1","currency":"GHS"}]})");
  BOOST_REQUIRE_MESSAGE(made.status == 200, made.body);
  BOOST_TEST(made.body.find(R"("amount":12.5,)") != std::string::npos, made.body);
  BOOST_TEST(made.body.find(R"("amount":0,)") != std::string::npos, made.body);
  const std::string account = "/v2/settlements/1/participants/2/accounts/103";
  const auto changed = send("PUT", account, R"({"state":"PS_TRANSFERS_RECORDED","reason":"r"})");
  BOOST_TEST(changed.effect);
  BOOST_TEST(changed.body.find(R"("amount":"12.5000")") != std::string::npos, changed.body);
  BOOST_TEST(send("PUT", account, R"({"state":"PS_TRANSFERS_RECORDED"})").status == 400);
  BOOST_TEST(send("GET", account).body.find("PS_TRANSFERS_RECORDED") != std::string::npos);
  BOOST_TEST(send("GET", "/v2/settlements/1/participants/9").status == 400);
  BOOST_TEST(send("GET", "/v2/settlements/1/participants/2/accounts/9").status == 400);
}

BOOST_FIXTURE_TEST_CASE(a_reference_that_is_too_long_is_an_error_500_and_changes_nothing, Fixture) {
  send("POST", "/sandbox/settlements",
       R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"5","currency":"XOF"}]})");
  const auto put = [&](std::size_t length) {
    return send(
        "PUT", "/v2/settlements/1",
        R"({"participants":[{"id":2,"accounts":[{"id":3,"state":"PS_TRANSFERS_RECORDED","reason":"r",)"
        R"("externalReference":")" +
            std::string(length, 'x') + R"("}]}]})");
  };
  BOOST_TEST(put(51).status == 500);
  BOOST_TEST(put(50).effect);
}

BOOST_FIXTURE_TEST_CASE(strange_requests_are_answered_with_the_hubs_errors, Fixture) {
  for (const auto& [method, target, body, status] :
       {std::tuple("GET", "/v2/nothing", "", 404),
        {"GET", "/v2", "", 404},
        {"POST", "/v2/settlements", "{", 400},
        {"POST", "/v2/settlements", "[]", 400},
        {"PUT", "/v2/settlements/1", R"({"participants":[{}]})", 400},
        {"GET", "/v2/settlements/0", "", 400},
        {"GET", "/v2/settlementWindows/9", "", 500},
        {"DELETE", "/participants", "", 405}}) {
    const auto reply = send(method, target, body);
    BOOST_TEST(reply.status == status, method << ' ' << target << ' ' << body << " got " << reply.status);
    BOOST_TEST(reply.body.find("errorInformation") != std::string::npos, reply.body);
  }
  const auto participants = Json::parse(send("GET", "/participants").body);
  BOOST_TEST(participants[1]["name"] == "mtn-ci");
  BOOST_TEST(participants[1]["accounts"][0]["id"] == 3);
}

BOOST_AUTO_TEST_CASE(after_a_restart_the_hub_is_as_its_log_says) {
  const TempDir folder;
  std::string before;
  {
    sandbox::HubSite site(folder.path());
    site.handle("POST", "/sandbox/settlements",
                R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"5","currency":"XOF"}]})");
    site.handle(
        "PUT", "/v2/settlements/1",
        R"({"participants":[{"id":2,"accounts":[{"id":3,"state":"PS_TRANSFERS_RECORDED","reason":"r"}]}]})");
    before = site.handle("GET", "/v2/settlements/1", "").body;
    BOOST_TEST(before.find("PS_TRANSFERS_RECORDED") != std::string::npos, before);
  }
  sandbox::HubSite site(folder.path());
  BOOST_TEST(site.handle("GET", "/v2/settlements/1", "").body == before);
}

BOOST_AUTO_TEST_SUITE_END()
