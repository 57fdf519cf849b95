// Money that waits too long calls a person, also after a crash, and the person can act.
#include "tests/e2e/load.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>
#include <fstream>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(stuck_money_test)

namespace {
struct Impatient {
  TempDir folder;
  Settled settled{{"--config", configuration()}};
  std::string account;

  Impatient() {
    settled.start();
    for (const char* at : {"MTN-GH", "TELECEL-GH"}) open_account(settled, "nostro", at, "GHS", "10000");
    account = open_account(settled, "vostro", "ACCRGHAC", "GHS", "100");
  }
  std::string configuration() const {
    std::ofstream(folder.path() / "settled.toml")
        << "[settlement]\ntransaction_timeout_s = 4\nunknown_limit_s = 1\n[jobs]\nwatch_ended_s = 1\n";
    return (folder.path() / "settled.toml").string();
  }
  Reply get(const std::string& path) const { return settled.http().get("/api/v1/" + path); }
  std::string pay(json order) const {
    order["currency"] = "GHS";
    return settled.http().post("/api/v1/payments/initiate", order.dump(), "one").text("id");
  }
  /// Runs the job until the open break of this kind is there, or is gone. Returns its id.
  std::string await_break(const std::string& job, const std::string& kind, bool there = true) const {
    std::string id;
    BOOST_REQUIRE(eventually([&] {
      settled.http().post("/api/v1/jobs/" + job + "/run", "");
      const auto open = get("breaks").json();
      id.clear();
      for (const auto& one : open.at("data"))
        if (one.at("kind") == kind) id = one.at("id").get<std::string>();
      return id.empty() != there;
    }));
    return id;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(money_that_neither_operator_takes_becomes_a_break_and_is_booked_elsewhere,
                        Impatient) {
  // The payer approves after two seconds, and the payee is above a limit.
  const auto id = pay({{"type", "transfer"},
                       {"amount", "700"},
                       {"payer_msisdn", "+233241299002"},
                       {"payee_msisdn", "+233201299300"}});
  BOOST_REQUIRE(eventually([&] { return get("settlements/" + id).text("status") != "EXECUTING"; }));
  settled.fault("refuse", R"("bank":"MTN-GH","rate":1)");
  BOOST_REQUIRE(eventually([&] { return get("payments/" + id).text("legs/3/id") != ""; }));
  settled.end(SIGKILL);
  settled.start();
  settled.fault("refuse", R"("bank":"MTN-GH","rate":1)");
  const auto open = await_break("escalate_unknowns", "stuck_in_transit");
  BOOST_TEST(settled.http().get("/metrics").body.find(R"(settled_open_breaks{kind="stuck_in_transit"} 1)") !=
             std::string::npos);
  const json closing{{"reason", "the customer has an account at this bank"}, {"book_to", account}};
  BOOST_TEST(eventually([&] {
    return settled.http().post("/api/v1/breaks/" + open + "/close", closing.dump()).status == 200;
  }));
  BOOST_TEST(get("accounts/" + account).text("balance") == "800.00");
  BOOST_TEST(get("payments/" + id + "/status").text("status") == "FAILED");
  BOOST_TEST(settled.verify({}).ok());
}

BOOST_FIXTURE_TEST_CASE(a_late_approval_is_found_however_long_the_operator_was_silent, Impatient) {
  // The customer approves after seven seconds, and this operator does not call back.
  const auto id =
      pay({{"type", "collect"}, {"amount", "300"}, {"payer_msisdn", "+233201299007"}, {"account", account}});
  const auto state = [&] { return get("payments/" + id + "/status").text("status"); };
  BOOST_REQUIRE(eventually([&] { return state() == "EXPIRED"; }));
  settled.fault("error", R"("rate":1,"op":"INQUIRY","status":500)");
  await_break("retry", "no_verdict");
  settled.clear_faults();
  await_break("retry", "no_verdict", false);
  BOOST_TEST(eventually([&] { return state() == "REFUNDED"; }));
  BOOST_TEST(get("accounts/" + account).text("balance") == "100.00");
  BOOST_TEST(settled.verify({}).ok());
}

BOOST_AUTO_TEST_SUITE_END()
