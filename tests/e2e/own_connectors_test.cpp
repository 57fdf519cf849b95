// Connectors as a house writes them into settled.toml, over the real program. A sandbox of the test's own
// plays their banks and operators.
#include "tests/connectors/raw_server.hpp"
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tests/sandbox/sandbox_process.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "text/encoding/base64.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>
#include <optional>

using namespace settled::tests;

namespace own_connectors_test {
constexpr const char* right_key = "right-0f6c1d2e-key";
constexpr const char* wrong_key = "wrong-7a3b9c4d-key";
constexpr const char* proxy_password = "proxy-5e8f2a1b-password";

struct Running {
  Running() {
    banks.emplace(folder.path(), right_key);
    proxy.emplace(
        [](int, int, const std::string&) { return "HTTP/1.1 407 No\r\nContent-Length: 0\r\n\r\n"; });
    const auto right = in_file("right", right_key), wrong = in_file("wrong", wrong_key);
    const auto bank = [](const std::string& bic, const std::string& secret) {
      return "[[connector]]\nname = '" + bic + "'\nbanks = ['" + bic + "']\nurl = '" + banks->url() +
             "'\nkey_id = 'sandbox'\nsecret = " + secret + '\n';
    };
    const auto mtn = [](const std::string& code, const std::string& product, const std::string& key) {
      return "[[connector]]\nname = '" + code + "'\ntype = 'mtn_momo'\nbanks = ['" + code + "']\nurl = '" +
             banks->url() + "/mtn'\n" + product + "_user = 'sandbox'\n" + product + "_key = " + key + '\n' +
             product + "_subscription_key = " + key + '\n';
    };
    std::ofstream(folder.path() / "settled.toml")
        << "[log]\nlevel = 'debug'\n[sandbox]\nenabled = false\n[settlement]\ninquiry_first_ms = 50\n"
        << bank("DAKRSNDA", right) << bank("LOMETGTG", wrong) << bank("COTOBJBJ", right) << "proxy = "
        << in_file("proxy", "http://us:" + std::string(proxy_password) + '@' + proxy->url().substr(7)) << '\n'
        << mtn("MTN-GH", "collection", right) << mtn("MTN-CI", "disbursement", wrong)
        << mtn("MTN-SE", "disbursement", right);
    it = std::make_unique<Settled>(
        std::vector<std::string>{"--config", (folder.path() / "settled.toml").string()});
    it->start();
    open_account(*it, "vostro", "ABIDCIAB", "XOF", "100000");
    for (const char* bic : {"DAKRSNDA", "LOMETGTG", "COTOBJBJ", "MTN-CI"})
      open_account(*it, "nostro", bic, "XOF", "100000");
  }
  ~Running() {
    it.reset();
    proxy.reset();
    banks.reset();
  }
  /// Returns the reference, in TOML.
  std::string in_file(const std::string& name, const std::string& secret) const {
    std::ofstream(folder.path() / name) << secret << '\n';
    return "'file:" + (folder.path() / name).string() + "'";
  }

  TempDir folder;
  static inline std::optional<SandboxProcess> banks;
  static inline std::optional<RawServer> proxy;
  static inline std::unique_ptr<Settled> it;
};

std::string funded_wallet(const std::string& phone, const std::string& currency) {
  auto http = Running::it->http();
  const auto opened =
      http.post("/api/v1/accounts",
                nlohmann::json{{"kind", "wallet"}, {"msisdn", phone}, {"currency", currency}}.dump());
  BOOST_REQUIRE_MESSAGE(opened.status == 201, opened.body);
  const auto funded =
      http.post("/api/v1/accounts/" + opened.text("id") + "/fund",
                nlohmann::json{{"amount", "5000"}, {"currency", currency}}.dump(), "fund" + phone);
  BOOST_REQUIRE_MESSAGE(funded.status == 201, funded.body);
  return opened.text("id");
}

/// `type` is collect or disburse.
Reply initiate(const std::string& type, const std::string& phone, const std::string& currency,
               const std::string& wallet) {
  const nlohmann::json order{{"type", type},
                             {"amount", "500"},
                             {"currency", currency},
                             {"account", wallet},
                             {type == "collect" ? "payer_msisdn" : "payee_msisdn", phone}};
  return Running::it->http().post("/api/v1/payments/initiate", order.dump(), type + phone.substr(1));
}

bool ends_as(const Reply& payment, const std::string& status) {
  BOOST_REQUIRE_MESSAGE(payment.status < 300, payment.body);
  const auto path = "/api/v1/payments/" + payment.text("id") + "/status";
  return eventually([&] { return Running::it->http().get(path).text("status") == status; });
}

std::string settle_to(const std::string& bic, const std::string& key) {
  const auto reply =
      Running::it->http().post("/api/v1/settlements", order_body(key, "ABIDCIAB", bic, "700", "XOF"), key);
  BOOST_REQUIRE_MESSAGE(reply.status == 202, reply.body);
  return "/api/v1/settlements/" + reply.text("id");
}

bool logs(const std::string& text) {
  return eventually([&] { return Running::it->log().find(text) != std::string::npos; });
}
}  // namespace own_connectors_test

BOOST_AUTO_TEST_SUITE(own_connectors_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(a_shop_that_only_collects_starts_and_its_payout_is_refused_by_name) {
  open_account(*Running::it, "nostro", "MTN-GH", "GHS", "10000");
  const auto shop = funded_wallet("+233551112223", "GHS");
  BOOST_TEST(ends_as(initiate("collect", "+233241234567", "GHS", shop), "CONFIRMED"));
  const auto payout = initiate("disburse", "+233241234567", "GHS", shop);
  BOOST_TEST(payout.status == 422);
  BOOST_TEST(payout.body.find("MTN-GH: cannot_pay") != std::string::npos, payout.body);
}

BOOST_AUTO_TEST_CASE(a_payroll_fails_its_check_if_its_operator_is_connected_only_for_collections) {
  const auto employer = funded_wallet("+233551112225", "GHS");
  const auto job =
      Running::it->http().post("/api/v1/bulk?account=" + employer, "msisdn,amount\n+233241234567,5\n");
  BOOST_TEST(job.json()["wrong"] == 1, job.body);
  const auto rows = Running::it->http().get("/api/v1/bulk/" + job.text("id") + "/rows");
  BOOST_TEST(rows.text("data/0/errors/0/code") == "no_operator", rows.body);
}

BOOST_AUTO_TEST_CASE(mtns_test_numbers_are_reached_once_two_people_have_recorded_their_operator) {
  open_account(*Running::it, "nostro", "MTN-SE", "EUR", "10000");
  const auto wallet = funded_wallet("+233551112224", "EUR");
  BOOST_TEST(initiate("disburse", "+46733123450", "EUR", wallet).status == 422);
  const auto asked = Running::it->http().send(
      "PUT", "/api/v1/records/operator/MTN-SE",
      {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "application/json"}},
      R"({"value":{"title":"MTN sandbox","currency":"EUR","country":"46"},"reason":"test"})");
  BOOST_REQUIRE_MESSAGE(asked.status == 202, asked.body);
  std::string second_key;
  std::ifstream(Running::it->folder() / "approver_key") >> second_key;
  const auto approved = Http(Running::it->url(), second_key)
                            .post("/api/v1/records/operator/MTN-SE/approve",
                                  R"({"digest":")" + asked.text("proposal/digest") + "\"}");
  BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  const auto poor = initiate("disburse", "+46733123455", "EUR", wallet);
  BOOST_TEST(ends_as(poor, "FAILED"));
  const auto shown = Running::it->http().get("/api/v1/payments/" + poor.text("id") + "/status").body;
  BOOST_TEST(shown.find("our own account at the operator") != std::string::npos, shown);
}

BOOST_AUTO_TEST_CASE(no_secret_of_a_connector_is_in_the_log_or_in_an_answer) {
  const auto paid = settle_to("DAKRSNDA", "right");
  BOOST_REQUIRE(eventually([&] { return Running::it->http().get(paid).text("status") == "COMPLETED"; }));
  const auto refused = settle_to("LOMETGTG", "wrong"), behind_proxy = settle_to("COTOBJBJ", "proxy");
  initiate("disburse", "+2250501020304", "XOF", funded_wallet("+2250700000000", "XOF"));
  // Each of them has met its failure, and the log has told it.
  for (const char* failure : {"code=http_401", "code=token_http_401", "code=proxy_refused"})
    BOOST_TEST(logs(failure), failure);
  BOOST_TEST(Running::proxy.value().requests() > 0);

  auto all = Running::it->log() + run_settlectl(*Running::it, "status").out;
  for (const auto& path : {paid, refused, behind_proxy, std::string("/api/v1/health/detailed"),
                           std::string("/api/v1/connectors"), std::string("/metrics")}) {
    const auto reply = Running::it->http().get(path);
    BOOST_TEST((reply.status == 200 || reply.status == 503), path << ' ' << reply.status);
    all += reply.body;
  }
  for (const std::string secret : {right_key, wrong_key, proxy_password})
    for (const auto& form :
         {secret, settled::base64_text("sandbox:" + secret), settled::base64_text("us:" + secret)})
      BOOST_TEST(all.find(form) == std::string::npos, form << " is shown");
}

BOOST_AUTO_TEST_SUITE_END()
