// Two connectors lead to the same operator, and one of them goes down.
#include "tests/e2e/load.hpp"
#include "tests/sandbox/sandbox_process.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>

using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(second_connector_test)

BOOST_AUTO_TEST_CASE(new_payments_take_the_other_connector_and_none_is_paid_twice) {
  const TempDir folder;
  const SandboxProcess gateway(folder.path(), "secret");
  std::ofstream(folder.path() / "key") << "secret\n";
  // Of two equal ways, the first name is taken.
  std::ofstream(folder.path() / "settled.toml")
      << "[breaker]\ntimeout_ms = 1000\n[[connector]]\nname = \"a_gateway\"\ntype = \"telecel_cash\"\n"
      << "banks = [\"TELECEL-GH\"]\nservice_provider_code = \"settled\"\nurl = \"" << gateway.url()
      << "/telecel\"\napi_key = \"file:" << (folder.path() / "key").string() << "\"\n";
  Settled settled({"--config", (folder.path() / "settled.toml").string()});
  settled.start();
  open_account(settled, "nostro", "TELECEL-GH", "GHS", "10000");
  const nlohmann::json payment{{"type", "disburse"},
                               {"amount", "1"},
                               {"currency", "GHS"},
                               {"payee_msisdn", "020 123 4567"},
                               {"account", open_account(settled, "vostro", "ACCRGHAC", "GHS", "100")}};
  auto http = settled.http();
  const auto pay = [&](const std::string& key) {
    return "/api/v1/payments/" + http.post("/api/v1/payments/initiate", payment.dump(), key).text("id");
  };
  const auto becomes = [&](const std::string& path, const char* member, const char* value) {
    return eventually([&] { return http.get(path).text(member) == value; });
  };
  BOOST_REQUIRE(
      Http(gateway.url()).post("/sandbox/faults", R"({"kind":"drop_answer","rate":1,"op":"ANY"})").status ==
      201);
  const auto first = pay("first");
  BOOST_REQUIRE(becomes(first, "in_doubt", "true"));

  const auto second = pay("second");
  BOOST_TEST(becomes(second, "status", "CONFIRMED"));
  BOOST_TEST(http.get(second).text("legs/0/connector") == "telecel_cash");

  Http(gateway.url()).remove("/sandbox/faults");
  BOOST_TEST(becomes(first, "status", "CONFIRMED"));
  const auto legs = http.get(first).json().at("legs");
  BOOST_TEST(legs.size() == 1U);
  BOOST_TEST(legs.at(0).at("connector") == "a_gateway");
  BOOST_TEST(legs.at(0).at("attempts") == 1);
}

BOOST_AUTO_TEST_SUITE_END()
