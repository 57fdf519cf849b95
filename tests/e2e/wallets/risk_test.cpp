// A rule against fraud, from its approval to the payment that two people release.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

namespace risk_test {
struct Running {
  Settled it;
  std::string first_key, second_key;

  Running() {
    it.start();
    std::ifstream in(it.folder() / "endpoint.json");
    first_key = it.api_key();
    second_key = json::parse(in).at("approver_key").get<std::string>();
    auto http = it.http();
    for (const std::string phone : {"+221771234567", "+2250701020304"}) {
      const auto opened = http.post("/api/v1/accounts",
                                    json{{"kind", "wallet"}, {"msisdn", phone}, {"currency", "XOF"}}.dump());
      BOOST_REQUIRE_MESSAGE(opened.status == 201, opened.body);
      const auto funded = http.post("/api/v1/accounts/" + opened.text("id") + "/fund",
                                    R"({"amount":"10000","currency":"XOF"})", "fund-" + phone);
      BOOST_REQUIRE_MESSAGE(funded.status == 201, funded.body);
    }
  }
  void set_rule(const std::string& name, const std::string& value) {
    const auto path = "/api/v1/records/risk_rule/" + name;
    const auto asked =
        it.http().send("PUT", path, {{"X-API-Key", first_key}, {"Content-Type", "application/json"}},
                       R"({"value":)" + value + R"(,"reason":"new"})");
    BOOST_REQUIRE_MESSAGE(asked.status == 202, asked.body);
    const auto approved =
        Http(it.url(), second_key)
            .post(path + "/approve", json{{"digest", asked.text("proposal/digest")}}.dump());
    BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  }
  Reply transfer(const std::string& key, const std::string& amount) {
    return it.http().post("/api/v1/transfers",
                          json{{"sender_msisdn", "+221771234567"},
                               {"receiver_msisdn", "+2250701020304"},
                               {"amount", amount},
                               {"currency", "XOF"}}
                              .dump(),
                          key);
  }
};
}  // namespace risk_test

BOOST_AUTO_TEST_SUITE(risk_test)

BOOST_FIXTURE_TEST_CASE(a_payment_that_a_rule_holds_is_released_by_two_people_and_another_one_is_refused,
                        Running) {
  set_rule("large",
           R"({"check":"amount","currency":"XOF","above":"1000","action":"hold","text":"ask the customer"})");
  set_rule("too-large",
           R"({"check":"amount","currency":"XOF","above":"5000","action":"refuse","text":"never"})");
  BOOST_TEST(transfer("small", "1000").text("status") == "CONFIRMED");
  const auto refused = transfer("too-large", "5001");
  BOOST_TEST(refused.status == 422);
  BOOST_TEST(refused.text("code") == "risk_refused");
  BOOST_TEST(refused.body.find("5 001 XOF") != std::string::npos);

  const auto held = transfer("large", "1001");
  BOOST_TEST(held.status == 202);
  BOOST_TEST(held.text("status") == "VALIDATING");
  const auto id = held.text("id");
  const auto listed = run_settlectl(it, "settlement held --json");
  BOOST_TEST(listed.out.find(id) != std::string::npos);
  BOOST_TEST(listed.out.find("ask the customer") != std::string::npos);

  const auto asked = it.http().post("/api/v1/settlements/" + id + "/decide",
                                    R"({"verdict":"release","reason":"the customer confirmed it"})");
  BOOST_REQUIRE_MESSAGE(asked.status == 201, asked.body);
  const auto approved = Http(it.url(), second_key)
                            .post("/api/v1/actions/" + asked.text("id") + "/approve",
                                  json{{"digest", asked.text("digest")}}.dump());
  BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  BOOST_TEST(
      eventually([&] { return it.http().get("/api/v1/transfers/" + id).text("status") == "CONFIRMED"; }));
  BOOST_TEST(it.verify({}).ok());
}

BOOST_AUTO_TEST_SUITE_END()
