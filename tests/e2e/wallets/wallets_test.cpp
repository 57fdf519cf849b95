// Money between wallets, and money that is collected at one bank and paid on at another, over the real
// program.
#include "tests/e2e/load.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>

using namespace settled;
using namespace settled::tests;

namespace wallets_test {
constexpr const char* awa = "+221771234567";
constexpr const char* kofi = "+2250701020304";

struct Running {
  Running() {
    it = std::make_unique<Settled>();
    it->start();
    sender = wallet(awa, "10000");
    receiver = wallet(kofi, "");
    open_account(*it, "nostro", "DAKRSNDA", "XOF", "1000000");
    open_account(*it, "nostro", "ABIDCIAB", "XOF", "1000000");
  }
  ~Running() { it.reset(); }

  static std::string wallet(const std::string& phone, const std::string& amount) {
    auto http = it->http();
    const auto opened =
        http.post("/api/v1/accounts", R"({"kind":"wallet","msisdn":")" + phone + R"(","currency":"XOF"})");
    BOOST_REQUIRE_MESSAGE(opened.status == 201, opened.body);
    auto id = opened.text("id");
    if (!amount.empty())
      BOOST_REQUIRE(http.post("/api/v1/accounts/" + id + "/fund",
                              R"({"amount":")" + amount + R"(","currency":"XOF"})", "fund-" + phone)
                        .status == 201);
    return id;
  }
  static inline std::unique_ptr<Settled> it;
  static inline std::string sender, receiver;
};

std::string balance(const std::string& account) {
  return Running::it->http().get("/api/v1/accounts/" + account).text("balance");
}
Reply transfer(const std::string& uuid, const std::string& amount,
               const std::string& to = "+225 07 01 02 03 04") {
  return Running::it->http().post("/api/v1/transfers", R"({"transfer_id":")" + uuid +
                                                           R"(","sender_msisdn":"00221 77 123 45 67",)" +
                                                           R"("receiver_msisdn":")" + to + R"(","amount":")" +
                                                           amount + R"(","currency":"XOF"})");
}
/// All settlements of one obligation, the first one first.
std::vector<nlohmann::ordered_json> steps(const std::string& obligation) {
  const auto page = Running::it->http().get("/api/v1/settlements?obligation_id=" + obligation).json()["data"];
  return {page.rbegin(), page.rend()};
}
Reply collect(const std::string& key) {
  return Running::it->http().post(
      "/api/v1/settlements",
      R"({"kind":"collection","obligation_id":")" + key +
          R"(","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"500","currency":"XOF"})",
      key);
}
void await_end(const std::string& obligation, const std::string& last_kind) {
  BOOST_REQUIRE(eventually([&] {
    const auto all = steps(obligation);
    return !all.empty() && all.back()["status"] == "COMPLETED" &&
           all.back().value("kind", "settlement") == last_kind;
  }));
}
}  // namespace wallets_test

BOOST_AUTO_TEST_SUITE(wallets_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(a_transfer_is_confirmed_at_once_and_paid_once) {
  const std::string id = "0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90";
  const auto sent = transfer(id, "1000");
  BOOST_TEST(sent.status == 201);
  BOOST_TEST(sent.text("status") == "CONFIRMED");
  BOOST_TEST(sent.text("sender_msisdn") == awa);
  BOOST_TEST(transfer(id, "1000").body == sent.body);
  BOOST_TEST(transfer(id, "1001").status == 409);
  BOOST_TEST(balance(Running::sender) == "9000");
  BOOST_TEST(balance(Running::receiver) == "1000");

  auto http = Running::it->http();
  const auto path = "/api/v1/transfers/" + id;
  BOOST_TEST(http.get(path).text("id") == sent.text("id"));
  BOOST_TEST(http.get("/api/v1/transfers?receiver_msisdn=%2B2250701020304").json()["data"].size() == 1);
  const auto timeline = http.get("/api/v1/transfers/" + sent.text("id") + "/timeline").body;
  BOOST_TEST(timeline.find("+221*****4567") != std::string::npos);
  BOOST_TEST(timeline.find(awa) == std::string::npos);

  BOOST_TEST(http.post(path + "/refund", R"({"amount":"400","currency":"XOF"})", "back-1").status == 201);
  BOOST_TEST(http.post(path + "/refund", R"({"amount":"601","currency":"XOF"})", "back-2").status == 422);
  BOOST_TEST(http.post(path + "/refund", "{}", "back-3").text("amount") == "600");
  BOOST_TEST(http.get(path).text("status") == "REFUNDED");
  BOOST_TEST(balance(Running::sender) == "10000");
}

BOOST_AUTO_TEST_CASE(what_cannot_be_paid_is_refused_by_name) {
  const std::string id = "0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c91";
  const auto poor = transfer(id, "10001");
  BOOST_TEST(poor.status == 422);
  BOOST_TEST(poor.text("code") == "insufficient_funds");
  BOOST_TEST(Running::it->http().get("/api/v1/transfers/" + id).text("status") == "FAILED");
  BOOST_TEST(transfer("0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c92", "1", awa).text("code") == "same_bank");
  BOOST_TEST(transfer("0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c93", "1", "+233241234567").text("code") ==
             "unknown_account");
  BOOST_TEST(transfer("0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c94", "1", "0701020304").status == 422);
}

BOOST_AUTO_TEST_CASE(money_is_collected_at_one_bank_and_paid_at_another) {
  BOOST_TEST(collect("goes-on").status == 202);
  await_end("goes-on", "payout");
  BOOST_TEST(steps("goes-on").size() == 2U);
}

BOOST_AUTO_TEST_CASE(what_the_second_bank_refuses_goes_back_to_the_first) {
  Running::it->fault("refuse", R"("bank":"DAKRSNDA","count":1)");
  collect("comes-back");
  await_end("comes-back", "reversal");
  const auto all = steps("comes-back");
  BOOST_REQUIRE(all.size() == 3U);
  BOOST_TEST(all[1]["status"] == "ROLLED_BACK");
  BOOST_TEST(all[2]["to_bank"] == "ABIDCIAB");
  BOOST_TEST(all[2]["parent"] == all[1]["id"]);
}

BOOST_AUTO_TEST_CASE(a_process_that_dies_between_two_steps_goes_on_with_the_next) {
  Running::it->fault("delay", R"("ms":300,"count":20)");
  for (int i = 0; i < 5; ++i) collect("killed-" + std::to_string(i));
  std::this_thread::sleep_for(
      std::chrono::milliseconds(450));  // some are collected, and their payouts under way
  Running::it->end(SIGKILL);
  Running::it->start();
  for (int i = 0; i < 5; ++i) await_end("killed-" + std::to_string(i), "payout");
  Running::it->clear_faults();
  const auto verdict = Running::it->verify({});
  BOOST_TEST(verdict.ok());
}

BOOST_AUTO_TEST_SUITE_END()
