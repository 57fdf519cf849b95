// Notices of participants, and the hub whose settlements they close, over the real program and the sandbox's
// hub.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>
#include <sstream>
#include <thread>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

namespace hub_test {
struct Running {
  Running() {
    it = std::make_unique<Settled>();
    it->start();
  }
  ~Running() { it.reset(); }
  static inline std::unique_ptr<Settled> it;
};

Http hub() { return Http(Running::it->sandbox_url()); }

/// A settlement at the hub: mtn-ci owes 50,000 XOF to wave-sn, and moov-tg has nothing to settle.
std::string new_settlement() {
  const auto made = hub().post(
      "/hub/sandbox/settlements",
      R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"50000","currency":"XOF"},)"
      R"({"from":"moov-tg","to":"wave-sn","amount":"7","currency":"XOF"},{"from":"wave-sn","to":"moov-tg","amount":"7","currency":"XOF"}]})");
  BOOST_REQUIRE_MESSAGE(made.status == 200, made.body);
  return made.json().at("id").dump();
}
std::string notice(const std::string& who, const std::string& reference, const std::string& amount = "50000",
                   const std::string& more = "") {
  return R"({"participantId":")" + who + R"(","amount":)" + amount + R"(,"currency":"XOF","reference":")" +
         reference + '"' + more + '}';
}
Reply notify(const std::string& settlement, const std::string& body) {
  return Running::it->http().post("/external-settlement/" + settlement, body);
}
json status_of(const std::string& settlement) {
  return Running::it->http().get("/external-settlement/" + settlement + "/status").json();
}
std::string hub_state(const std::string& settlement) {
  return hub().get("/hub/v2/settlements/" + settlement).text("state");
}
bool settles(const std::string& settlement) {
  return eventually(
      [&] { return hub_state(settlement) == "SETTLED" && status_of(settlement)["state"] == "SETTLED"; });
}
/// How often the hub has changed states of this settlement on request.
int changes(const std::string& settlement) {
  int count = 0;
  std::istringstream log(hub().get("/hub/sandbox/log").body);
  for (std::string text; std::getline(log, text);) {
    const auto line = json::parse(text);
    count += line.at("method") == "PUT" && line.at("effect") == true &&
             line.at("target") == "/v2/settlements/" + settlement;
  }
  return count;
}
void fault(const std::string& script) {
  const auto made = hub().post("/hub/sandbox/faults", script);
  BOOST_REQUIRE_MESSAGE(made.status == 201, made.body);
}
void no_faults() { hub().remove("/hub/sandbox/faults"); }
}  // namespace hub_test

BOOST_AUTO_TEST_SUITE(hub_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(notices_close_a_settlement_at_the_hub) {
  const auto id = new_settlement();
  const auto first = notify(id, notice("mtn-ci", "RTGS-2024-001"));
  BOOST_REQUIRE_MESSAGE(first.status == 201, first.body);
  BOOST_TEST(first.text("participantId") == "mtn-ci");
  BOOST_TEST(first.text("status") == "accepted");
  const auto again = notify(id, notice("mtn-ci", "RTGS-2024-001", "\"50000\""));
  BOOST_TEST(again.replayed());
  BOOST_TEST(again.body == first.body);

  const auto status = status_of(id);
  BOOST_TEST(status["state"] == "PENDING_SETTLEMENT");
  BOOST_TEST(status["notified"].size() == 1U);
  BOOST_REQUIRE(status["missing"].size() == 1U);
  BOOST_TEST(status["missing"][0]["participantId"] == "wave-sn");

  BOOST_TEST(notify(id, notice("wave-sn", "RTGS-2024-002", "50000", R"(,"type":"received")")).status == 201);
  BOOST_TEST(settles(id));
  BOOST_TEST(changes(id) == 4);
}

BOOST_AUTO_TEST_CASE(a_thousand_last_notices_close_it_once_although_the_hub_loses_its_answers) {
  const auto id = new_settlement();
  BOOST_REQUIRE(notify(id, notice("mtn-ci", "many-1")).status == 201);
  fault(R"({"kind":"error","rate":1.0,"status":500,"when":"after","op":"SEND"})");
  std::atomic<int> first{0}, replayed{0};
  std::vector<std::thread> clients;
  clients.reserve(20);
  for (int client = 0; client < 20; ++client)
    clients.emplace_back([&] {
      auto http = Running::it->http();
      for (int i = 0; i < 50; ++i) {
        const auto reply = http.post("/external-settlement/" + id, notice("wave-sn", "many-2"));
        if (reply.status == 201) ++(reply.replayed() ? replayed : first);
      }
    });
  for (auto& client : clients) client.join();
  BOOST_TEST(first == 1);
  BOOST_TEST(replayed == 999);
  BOOST_TEST(settles(id));
  BOOST_TEST(changes(id) == 4);
  no_faults();
}

BOOST_AUTO_TEST_CASE(killed_during_the_walk_it_goes_on_where_the_hub_is) {
  const auto id = new_settlement();
  fault(R"({"kind":"delay","rate":1.0,"ms":200,"op":"SEND"})");
  BOOST_REQUIRE(notify(id, notice("mtn-ci", "killed-1")).status == 201);
  BOOST_REQUIRE(notify(id, notice("wave-sn", "killed-2")).status == 201);
  BOOST_REQUIRE(eventually([&] { return changes(id) >= 2; }));
  Running::it->end(SIGKILL);
  Running::it->start();
  BOOST_TEST(settles(id));
  BOOST_TEST(changes(id) == 4);
  BOOST_TEST(notify(id, notice("mtn-ci", "killed-1")).replayed());
}

BOOST_AUTO_TEST_CASE(while_the_hub_is_away_notices_are_kept_and_health_says_so) {
  const auto id = new_settlement();
  fault(R"({"kind":"error","rate":1.0,"status":503,"op":"INQUIRY"})");
  const auto kept = notify(id, notice("mtn-ci", "away-1"));
  BOOST_TEST(kept.status == 202);
  BOOST_TEST(kept.text("status") == "unverified");
  BOOST_TEST(notify(id, notice("wave-sn", "away-2", "5")).status == 202);
  const auto has_hub = [] {
    return Running::it->http().get("/api/v1/health/detailed").body.find(R"("name":"hub")") !=
           std::string::npos;
  };
  BOOST_TEST(has_hub());
  no_faults();
  BOOST_REQUIRE(eventually([&] { return status_of(id)["notified"].size() == 1U; }));
  BOOST_TEST(status_of(id)["mismatched"][0]["participantId"] == "wave-sn");
  BOOST_TEST(notify(id, notice("wave-sn", "away-2")).status == 201);
  BOOST_TEST(settles(id));
}

BOOST_AUTO_TEST_CASE(what_the_hub_contradicts_is_refused_by_name) {
  const auto id = new_settlement();
  const auto refused = [](const Reply& reply, int status, const std::string& code, const std::string& place) {
    BOOST_TEST(reply.status == status, reply.body);
    BOOST_TEST(reply.text("errors/0/code") == code, reply.body);
    BOOST_TEST(reply.text("errors/0/pointer") == place, reply.body);
  };
  refused(notify(id, notice("stranger", "x")), 409, "hub_mismatch", "/participantId");
  refused(notify(id, notice("orange-sn", "x")), 409, "hub_mismatch", "/participantId");
  refused(notify(id, notice("mtn-ci", "x", "5000")), 409, "hub_mismatch", "/amount");
  refused(notify(id, notice("mtn-ci", "x", "50000", R"(,"type":"received")")), 409, "hub_mismatch", "/type");
  refused(notify(id, R"({"participantId":"mtn-ci","amount":50000,"currency":"GHS","reference":"x"})"), 409,
          "hub_mismatch", "/currency");
  refused(notify(id, notice("moov-tg", "x", "1")), 409, "hub_mismatch", "/amount");
  refused(notify("999999", notice("mtn-ci", "x")), 404, "not_found", "path:settlementId");
  refused(notify("abc", notice("mtn-ci", "x")), 404, "not_found", "path:settlementId");
  refused(notify(id, notice("mtn-ci", "x", "50000.5")), 422, "amount_decimals", "/amount");
  refused(notify(id, notice("mtn-ci", "x", "50000", R"(,"typ":"paid")")), 422, "unknown_field", "/typ");

  BOOST_TEST(notify(id, notice("mtn-ci", "x")).status == 201);
  refused(notify(id, notice("mtn-ci", "x", "5001")), 409, "idempotency_mismatch", "/reference");
  const auto breaks = [] { return Running::it->http().get("/api/v1/breaks"); };
  BOOST_TEST(eventually([&] { return breaks().text("data/0/kind") == "notice_conflict"; }));
  BOOST_TEST(breaks().text("data/0/amount") == "5001");
  Running::it->end(SIGKILL);
  Running::it->start();
  BOOST_TEST(
      Running::it->http()
          .post("/api/v1/breaks/" + breaks().text("data/0/id") + "/close", R"({"reason":"a typing error"})")
          .status == 200);
  refused(notify(new_settlement(), notice("mtn-ci", "x")), 409, "idempotency_mismatch", "/reference");
  refused(notify(id, notice("mtn-ci", "y")), 409, "hub_mismatch", "/reference");
  BOOST_TEST(changes(id) == 0);
}

BOOST_AUTO_TEST_CASE(a_participant_declares_only_for_itself_and_sees_no_amount_of_another_one) {
  const auto settlectl = [](const std::string& arguments) {
    const auto [code, out] = run_settlectl(*Running::it, "--json " + arguments);
    BOOST_REQUIRE_MESSAGE(code == 0, arguments << " said " << out);
    return json::parse(out, nullptr, false);
  };
  settlectl("participant set mtn --kind wallet_operator --dfsp mtn-ci");
  settlectl("client set mtn-treasury --participant mtn --role operator");
  Http mtn(Running::it->url(), settlectl("key add mtn-treasury").at("key").get<std::string>());
  const auto id = new_settlement(), path = "/external-settlement/" + id;
  const auto foreign = mtn.post(path, notice("wave-sn", "own-1"));
  BOOST_TEST(foreign.status == 403);
  BOOST_TEST(foreign.text("errors/0/allowed") == "mtn-ci");
  BOOST_TEST(mtn.post(path, notice("mtn-ci", "own-1")).status == 201);
  const auto status = mtn.get(path + "/status").json();
  BOOST_TEST(status["notified"][0]["amount"] == "50000");
  BOOST_TEST(status["missing"][0].dump() == R"({"participantId":"wave-sn"})");
  BOOST_TEST(mtn.get("/api/v1/hub-settlements").status == 403);
}

BOOST_AUTO_TEST_CASE(people_see_who_is_missing_and_until_when) {
  const auto id = new_settlement();
  BOOST_REQUIRE(notify(id, notice("mtn-ci", "people-1")).status == 201);
  auto http = Running::it->http();
  const auto one = http.get("/api/v1/hub-settlements/" + id).json();
  BOOST_TEST(one["quorum"] == false);
  BOOST_TEST(!one["cut_off"].is_null());
  BOOST_TEST(one["participants"].size() == 3U);
  BOOST_TEST(http.get("/api/v1/hub-settlements?limit=1").json()["data"][0]["id"].dump() == id);
  const auto shown = run_settlectl(*Running::it, "hub show " + id);
  BOOST_TEST(shown.code == 0);
  for (const char* part : {"mtn-ci", "people-1", "wave-sn", "missing"})
    BOOST_TEST(shown.out.find(part) != std::string::npos, shown.out);
  BOOST_TEST(run_settlectl(*Running::it, "hub list").out.find("wave-sn") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_settlement_with_half_a_franc_is_closed) {
  const auto made =
      hub().post("/hub/sandbox/settlements",
                 R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"9500.5","currency":"XOF"}]})");
  BOOST_REQUIRE_MESSAGE(made.status == 200, made.body);
  const auto id = made.json().at("id").dump();
  const auto wrong = notify(id, notice("mtn-ci", "half-1", "9502"));
  BOOST_TEST(wrong.body.find("the hub has 9500.5 XOF") != std::string::npos, wrong.body);
  BOOST_TEST(notify(id, notice("mtn-ci", "half-1", "9501")).status == 201);
  BOOST_TEST(notify(id, notice("wave-sn", "half-2", "9500")).status == 201);
  BOOST_TEST(settles(id));
}

BOOST_AUTO_TEST_SUITE_END()
