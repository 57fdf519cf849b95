#include "connectors/mojaloop_hub/mojaloop_hub.hpp"

#include "connectors/mojaloop_hub/hub_answers.hpp"
#include "tests/connectors/raw_server.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "tools/sandbox/server.hpp"

#include <boost/test/unit_test.hpp>

#include <future>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(mojaloop_hub_test)

namespace {
struct Client {
  std::shared_ptr<HttpClient> http =
      std::make_shared<HttpClient>(HttpClientSettings{.http_to_loopback = true});
  MojaloopHub hub;

  explicit Client(const std::string& base_url, const std::string& ledger_url = "",
                  std::chrono::seconds read_max = 2s)
      : hub({.base_url = base_url, .ledger_url = ledger_url, .token = {"", "t0ken"}, .read_max = read_max},
            http) {}

  HubReading read(std::int64_t id) {
    std::promise<HubReading> answer;
    hub.read(id, [&](HubReading reading) { answer.set_value(std::move(reading)); });
    return answer.get_future().get();
  }
  HubStepAnswer take(const HubStep& step) {
    std::promise<HubStepAnswer> answer;
    hub.take(step, [&](HubStepAnswer said) { answer.set_value(std::move(said)); });
    return answer.get_future().get();
  }
  HubList list_new() {
    std::promise<HubList> answer;
    hub.list_new([&](HubList list) { answer.set_value(std::move(list)); });
    return answer.get_future().get();
  }
};

struct Fixture {
  TempDir folder;
  sandbox::Server server{{.data_dir = folder.path(), .key = "secret"}};
  Client client{server.url() + "/hub/v2/", server.url() + "/hub"};

  void fault(const std::string& kind, const std::string& more) {
    auto script = sandbox::fault_script_from(R"({"kind":")" + kind + R"(","count":1)" + more + '}');
    BOOST_REQUIRE(script);
    server.hub().faults.add(std::move(*script));
  }
  void make_settlement() {
    const auto made = server.hub().handle(
        "POST", "/sandbox/settlements",
        R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"50000","currency":"XOF"}]})");
    BOOST_REQUIRE_MESSAGE(made.status == 200, made.body);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_settlement_is_read_with_names_signs_and_exact_amounts, Fixture) {
  BOOST_TEST(client.list_new().ids.empty());
  BOOST_TEST(client.list_new().trouble == "");
  make_settlement();
  BOOST_TEST(client.list_new().ids == std::vector<std::int64_t>{1}, boost::test_tools::per_element());
  const auto reading = client.read(1);
  BOOST_REQUIRE_MESSAGE((reading.kind == HubReading::Kind::found), reading.trouble);
  const auto& accounts = reading.settlement.accounts;
  BOOST_REQUIRE(accounts.size() == 2U);
  BOOST_TEST(accounts[0].name == "mtn-ci");
  BOOST_TEST(accounts[0].net.minor == 50'000);
  BOOST_TEST(accounts[1].name == "wave-sn");
  BOOST_TEST(accounts[1].net.minor == -50'000);
  BOOST_TEST(reading.settlement.created_at > 0);
  BOOST_TEST((client.read(9).kind == HubReading::Kind::not_found));
}

BOOST_FIXTURE_TEST_CASE(the_hub_can_be_walked_to_the_end_and_says_what_it_refuses, Fixture) {
  make_settlement();
  auto settlement = client.read(1).settlement;
  auto too_early = next_step(settlement, {}).value();
  too_early.to = HubState::SETTLED;
  BOOST_TEST(client.take(too_early).trouble.find(
                 "account 3: Generic client error - State change not allowed") == 0U);
  for (int steps = 0; steps < 4; ++steps) {
    BOOST_TEST(client.take(next_step(settlement, {}).value()).trouble == "");
    settlement = client.read(1).settlement;
  }
  BOOST_TEST(to_string(settlement.state) == "SETTLED");
}

BOOST_FIXTURE_TEST_CASE(a_step_whose_answer_is_lost_may_have_been_carried_out, Fixture) {
  make_settlement();
  const auto first = next_step(client.read(1).settlement, {}).value();
  fault("error", R"(,"status":500,"when":"after")");
  BOOST_TEST(client.take(first).trouble.find("HTTP 500") == 0U);
  BOOST_TEST(to_string(client.read(1).settlement.state) == "PS_TRANSFERS_RECORDED");
  fault("drop_answer", "");
  BOOST_TEST(client.take(next_step(client.read(1).settlement, {}).value()).trouble == "connection_lost");
  BOOST_TEST(to_string(client.read(1).settlement.state) == "PS_TRANSFERS_RESERVED");
}

BOOST_AUTO_TEST_CASE(a_wrong_address_proves_nothing_about_a_settlement) {
  Client nobody("http://127.0.0.1:" + std::to_string(closed_port()));
  BOOST_TEST(nobody.read(1).trouble == "connection_refused");
  BOOST_TEST(nobody.list_new().trouble == "connection_refused");
  for (const char* answer : {"HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n",
                             "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
                             "HTTP/1.1 400 Bad Request\r\nContent-Length: 9\r\n\r\nnot found"}) {
    std::string seen;
    RawServer server([&](int, int, const std::string& request) {
      seen = request;
      return std::string(answer);
    });
    const auto reading = Client(server.url()).read(1);
    BOOST_TEST((reading.kind == HubReading::Kind::silent), answer);
    BOOST_TEST(!reading.trouble.empty());
    BOOST_TEST(seen.find("Authorization: Bearer t0ken\r\n") != std::string::npos, seen);
  }
}

BOOST_AUTO_TEST_CASE(amounts_are_read_as_numbers_and_as_texts_and_lose_no_decimal) {
  const auto read = [](const std::string& amount, const std::string& currency) {
    return hub_settlement_from(
        R"({"id":1,"state":"SETTLING","createdDate":"2026-12-17 06:57:11.419","extra":[],"participants":[{"id":"2",)"
        R"("accounts":[{"id":3,"state":"SETTLED","netSettlementAmount":{"amount":)" +
        amount + R"(,"currency":")" + currency + R"("}}]}]})");
  };
  BOOST_TEST(read("12.5", "GHS").value().accounts[0].net.minor == 1'250);
  BOOST_TEST(read("\"-150000.0000\"", "XOF").value().accounts[0].net.minor == -150'000);
  BOOST_TEST(read("100", "XOF").value().accounts[0].net.minor == 100);
  BOOST_TEST(read("0", "XOF").value().accounts[0].net.minor == 0);
  BOOST_TEST(read("9007199254740993", "XOF").value().accounts[0].net.minor == 9'007'199'254'740'993);
  BOOST_TEST(read("12.25", "XOF").value().accounts[0].net.minor == 12);
  BOOST_TEST(read("12.25", "XOF").value().accounts[0].rest == 2'500);
  BOOST_TEST(read("-12.50", "XTS").value().accounts[0].unknown.value().amount == "-12.5");
  BOOST_TEST(!read("12.00001", "XOF"));
  BOOST_TEST(!read("12", ""));
  BOOST_TEST(!read("1e3", "XOF"));
  BOOST_TEST(!read("null", "XOF"));
}

BOOST_FIXTURE_TEST_CASE(a_hub_with_nothing_to_settle_answers_whatever_its_words_are, Fixture) {
  for (const bool older : {false, true}) {
    server.hub().handle("POST", "/sandbox/words", older ? R"({"older":true})" : R"({"older":false})");
    const auto said = server.hub().handle("GET", "/v2/settlements?state=PENDING_SETTLEMENT", "");
    BOOST_TEST((said.body.find("not found") != std::string::npos) == older, said.body);
    BOOST_TEST(client.list_new().trouble == "");
  }
  fault("error", R"(,"status":400,"op":"INQUIRY")");  // with another code
  BOOST_TEST(client.list_new().trouble.starts_with("HTTP 400"));
  fault("error", R"(,"status":401,"op":"INQUIRY")");
  BOOST_TEST(client.list_new().trouble.ends_with("Check hub.token"));
}

BOOST_AUTO_TEST_SUITE_END()

// tests/peers/hub/connectors_tests runs this suite.
BOOST_AUTO_TEST_SUITE(hub_peer_test)

BOOST_AUTO_TEST_CASE(a_hub_behind_prism_is_walked_to_the_end) {
  BOOST_REQUIRE(std::getenv("SETTLED_HUB") && std::getenv("SETTLED_HUB_LEDGER"));
  // Prism compiles its schemas at the first request, which takes seconds on a busy machine.
  mojaloop_hub_test::Client client(std::getenv("SETTLED_HUB"), std::getenv("SETTLED_HUB_LEDGER"), 60s);
  BOOST_REQUIRE(client.list_new().ids.size() == 1U);
  for (int steps = 0; steps < 4; ++steps)
    BOOST_TEST(client.take(next_step(client.read(1).settlement, {}).value()).trouble == "");
  BOOST_TEST(to_string(client.read(1).settlement.state) == "SETTLED");
}

BOOST_AUTO_TEST_SUITE_END()
