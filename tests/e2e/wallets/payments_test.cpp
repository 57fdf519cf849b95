// Payments from and to wallets at operators, over the real program. The sandbox plays the operators; the last
// digits of a phone number say what its owner does (docs/reference/sandbox.md).
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>

using namespace settled::tests;
using Json = nlohmann::json;

namespace payments_test {
constexpr const char* ama = "+233241234567";    // her number began at MTN
constexpr const char* kwame = "+233201234567";  // his at Telecel

struct Running {
  Running() {
    std::ofstream(folder.path() / "settled.toml") << "[settlement]\ntransaction_timeout_s = 2\n";
    it = std::make_unique<Settled>(
        std::vector<std::string>{"--config", (folder.path() / "settled.toml").string()});
    it->start();
    mtn = open_account(*it, "nostro", "MTN-GH", "GHS", "10000");
    telecel = open_account(*it, "nostro", "TELECEL-GH", "GHS", "10000");
    open_account(*it, "nostro", "AT-GH", "GHS", "10000");
    auto http = it->http();
    const auto opened =
        http.post("/api/v1/accounts", R"({"kind":"wallet","msisdn":"+233551112223","currency":"GHS"})");
    BOOST_REQUIRE_MESSAGE(opened.status == 201, opened.body);
    shop = opened.text("id");
    BOOST_REQUIRE(
        http.post("/api/v1/accounts/" + shop + "/fund", R"({"amount":"1000","currency":"GHS"})", "first")
            .status == 201);
  }
  ~Running() { it.reset(); }

  TempDir folder;
  static inline std::unique_ptr<Settled> it;
  static inline std::string mtn, telecel, shop;
};

/// Sends the order and waits for its end.
Reply pay(Json order, const std::string& key, const std::string& wait = "wait=30") {
  order["currency"] = "GHS";
  return Http(Running::it->url())
      .send("POST", "/api/v1/payments/initiate",
            {{"X-API-Key", Running::it->api_key()},
             {"Idempotency-Key", key},
             {"Prefer", wait},
             {"Content-Type", "application/json"}},
            order.dump());
}
Reply collect(const std::string& amount, const std::string& key, const std::string& from = ama,
              const std::string& wait = "wait=30") {
  return pay({{"type", "collect"}, {"amount", amount}, {"payer_msisdn", from}, {"account", Running::shop}},
             key, wait);
}
Reply get(const std::string& path) { return Running::it->http().get("/api/v1/" + path); }
std::string state_of(const std::string& payment) {
  return get("payments/" + payment + "/status").text("status");
}
/// In minor units.
long long balance(const std::string& account) {
  auto digits = get("accounts/" + account).text("balance");
  std::erase(digits, '.');
  return std::stoll(digits);
}
void check_confirmed(const Reply& reply) {
  BOOST_REQUIRE_MESSAGE(reply.status == 200, reply.body);
  BOOST_REQUIRE_MESSAGE(reply.text("status") == "CONFIRMED", reply.body);
}
}  // namespace payments_test

BOOST_AUTO_TEST_SUITE(payments_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(a_customer_pays_a_shop_and_the_shop_pays_another_one) {
  const auto before = balance(Running::shop), at_mtn = balance(Running::mtn),
             at_telecel = balance(Running::telecel);
  const auto in = collect("50", "in");
  check_confirmed(in);
  BOOST_TEST(in.text("payer_operator") == "MTN-GH");
  BOOST_TEST(balance(Running::shop) == before + 5000);
  BOOST_TEST(balance(Running::mtn) == at_mtn + 5000);

  const auto out = pay(
      {{"type", "disburse"}, {"amount", "20"}, {"payee_msisdn", kwame}, {"account", Running::shop}}, "out");
  check_confirmed(out);
  BOOST_TEST(out.text("payee_operator") == "TELECEL-GH");
  BOOST_TEST(balance(Running::shop) == before + 3000);
  BOOST_TEST(balance(Running::telecel) == at_telecel - 2000);

  // The same key is the same payment.
  const auto again = collect("50", "in");
  BOOST_TEST(again.replayed());
  BOOST_TEST(again.text("id") == in.text("id"));
  const auto other = collect("51", "in");
  BOOST_TEST(other.status == 409);
  BOOST_TEST(other.text("detail").find("GET /api/v1/payments/" + in.text("id")) != std::string::npos);
}

BOOST_AUTO_TEST_CASE(money_goes_from_one_operator_to_the_other) {
  const auto sent =
      pay({{"type", "transfer"}, {"amount", "30"}, {"payer_msisdn", ama}, {"payee_msisdn", kwame}}, "over");
  check_confirmed(sent);
  const auto legs = sent.json().at("legs");
  BOOST_REQUIRE(legs.size() == 2U);
  BOOST_TEST(legs[0].at("operator") == "MTN-GH");
  BOOST_TEST(legs[1].at("operator") == "TELECEL-GH");
  // One timeline has the events of both.
  const auto timeline = get("payments/" + sent.text("id") + "/timeline").body;
  for (const auto& leg : legs)
    BOOST_TEST(timeline.find(leg.at("id").get<std::string>()) != std::string::npos);
  BOOST_TEST(timeline.find(ama) == std::string::npos);
  const auto routing = get("payments/" + sent.text("id") + "/routing").json().at("data");
  BOOST_REQUIRE(routing.size() == 2U);
  for (const auto& one : routing) BOOST_TEST(one.at("confirmed") == true);
}

BOOST_AUTO_TEST_CASE(a_payment_is_given_back_in_parts_up_to_its_amount) {
  const auto before = balance(Running::shop);
  const auto id = collect("100", "bought").text("id");
  const auto refund = [&](const std::string& body, const std::string& key) {
    return Running::it->http().post("/api/v1/payments/" + id + "/refund", body, key);
  };
  const auto first = refund(R"({"amount":"40","currency":"GHS","reason":"broken"})", "back-1");
  BOOST_REQUIRE_MESSAGE(first.status == 202, first.body);
  BOOST_REQUIRE(eventually([&] { return get("payments/" + id).text("refunded") == "40.00"; }));
  const auto too_much = refund(R"({"amount":"60.01","currency":"GHS"})", "back-2");
  BOOST_TEST(too_much.status == 422);
  BOOST_TEST(too_much.text("code") == "amount_above_max");
  BOOST_TEST(refund("{}", "back-3").text("amount") == "60.00");
  BOOST_TEST(eventually([&] { return state_of(id) == "REFUNDED"; }));
  BOOST_TEST(balance(Running::shop) == before);
  BOOST_TEST(refund("{}", "back-4").status == 409);
}

BOOST_AUTO_TEST_CASE(a_refund_has_its_own_id_and_state_and_a_client_can_wait_for_it) {
  const auto id = collect("30", "to-be-refunded").text("id");
  const auto refund = [](const std::string& of, const std::string& key, const std::string& wait = "wait=30") {
    return Http(Running::it->url())
        .send("POST", "/api/v1/payments/" + of + "/refund",
              {{"X-API-Key", Running::it->api_key()},
               {"Idempotency-Key", key},
               {"Prefer", wait},
               {"Content-Type", "application/json"}},
              R"({"amount":"10","currency":"GHS"})");
  };
  Running::it->fault("refuse", R"("bank":"MTN-GH","code":"NOT_ALLOWED","count":1)");
  const auto failed = refund(id, "own-1");
  BOOST_TEST(failed.status == 200, failed.body);
  BOOST_TEST(failed.header("preference-applied") == "wait=30");
  BOOST_TEST(failed.text("id") != id);
  const auto path = "payments/" + failed.text("id");
  for (const Reply& shown : {failed, get(path), get(path + "/status")}) {
    BOOST_TEST(shown.text("id") == failed.text("id"));
    BOOST_TEST(shown.text("refund_of") == id);
    BOOST_TEST(shown.text("status") == "FAILED");
    BOOST_TEST(!shown.text("failure/code").empty());
  }
  BOOST_TEST(state_of(id) == "CONFIRMED");

  const auto paid = refund(id, "own-2");
  check_confirmed(paid);
  BOOST_TEST(paid.text("amount") == "10.00");
  BOOST_TEST(paid.text("type") == "refund");
  BOOST_TEST(refund(id, "own-2").replayed());
  BOOST_TEST(refund(paid.text("id"), "own-3").text("code") == "illegal_transition");

  auto http = Running::it->http();
  const std::string reason = R"({"reason":"a test"})";
  BOOST_REQUIRE(http.post("/api/v1/connectors/mtn_momo/hold", reason).status == 200);
  const auto waiting = refund(id, "own-4", "wait=1");
  BOOST_TEST(waiting.status == 202, waiting.body);
  BOOST_TEST(get("payments/" + waiting.text("id") + "/status").text("final") == "false");
  const auto cancelled = http.post("/api/v1/payments/" + waiting.text("id") + "/cancel", reason);
  BOOST_TEST(cancelled.text("status") == "CANCELLED", cancelled.body);
  BOOST_TEST(http.post("/api/v1/connectors/mtn_momo/release", reason).status == 200);
  BOOST_TEST(get("payments/" + id).text("refunded") == "10.00");
}

BOOST_AUTO_TEST_CASE(a_payment_that_the_operator_has_cannot_be_cancelled) {
  const auto id =
      collect("5", "late-cancel", "+233241299001", "wait=0").text("id");  // approves after a second
  const auto refused =
      Running::it->http().post("/api/v1/payments/" + id + "/cancel", R"({"reason":"changed my mind"})");
  BOOST_TEST(refused.status == 409);
  BOOST_TEST(refused.text("detail").find("PROCESSING") != std::string::npos, refused.body);
  BOOST_TEST(eventually([&] { return state_of(id) == "CONFIRMED"; }));
}

BOOST_AUTO_TEST_CASE(money_that_is_approved_after_the_end_goes_back_by_itself) {
  const auto before = balance(Running::shop);
  const auto expired = collect("7", "too-late", "+233241299006");  // approves after six seconds
  BOOST_REQUIRE_MESSAGE(expired.text("status") == "EXPIRED", expired.body);
  const auto id = expired.text("id");
  BOOST_TEST(eventually([&] { return state_of(id) == "REFUNDED"; }));  // MTN calls back
  BOOST_TEST(get("payments/" + id + "/timeline").body.find("not_found") == std::string::npos);

  const auto unannounced = collect("7", "too-late-at-telecel", "+233201299006");
  BOOST_REQUIRE_MESSAGE(unannounced.text("status") == "EXPIRED", unannounced.body);
  BOOST_TEST(eventually([&] {
    Running::it->http().post("/api/v1/jobs/retry/run", "");  // asks the operators again
    return state_of(unannounced.text("id")) == "REFUNDED";
  }));
  BOOST_TEST(balance(Running::shop) == before);
}

BOOST_AUTO_TEST_CASE(a_number_that_is_unknown_at_the_first_operator_is_tried_at_the_next_one) {
  Running::it->fault("refuse", R"("bank":"MTN-GH","code":"PAYER_NOT_FOUND","count":1)");
  const auto paid = collect("11", "moved");
  check_confirmed(paid);
  BOOST_REQUIRE(paid.json().at("legs").size() == 2U);
  BOOST_TEST(paid.text("legs/0/status") == "FAILED");
  BOOST_TEST(paid.text("payer_operator") != "MTN-GH");

  const auto nobody = collect("11", "nobody", "+233241299400");  // no operator has this wallet
  BOOST_TEST(nobody.text("status") == "FAILED");
  BOOST_TEST(nobody.json().at("legs").size() == 3U);
}

BOOST_AUTO_TEST_CASE(money_that_goes_back_after_a_cancellation_is_sent_at_once_and_is_never_in_doubt) {
  auto http = Running::it->http();
  const std::string reason = R"({"reason":"a test"})";
  BOOST_REQUIRE(http.post("/api/v1/connectors/telecel_cash/hold", reason).status == 200);
  const auto id = pay({{"type", "transfer"}, {"amount", "9"}, {"payer_msisdn", ama}, {"payee_msisdn", kwame}},
                      "called-back", "wait=0")
                      .text("id");
  BOOST_REQUIRE(eventually([&] { return get("payments/" + id).text("legs/1/status") == "PENDING"; }));
  const auto cancelled = http.post("/api/v1/payments/" + id + "/cancel", reason);
  BOOST_TEST(cancelled.text("legs/1/status") == "CANCELLED", cancelled.body);
  BOOST_TEST(cancelled.text("legs/2/kind") == "reversal");
  BOOST_TEST(eventually([&] { return state_of(id) == "REFUNDED"; }));
  BOOST_TEST(get("payments/" + id + "/timeline").body.find("not_found") == std::string::npos);
  BOOST_TEST(http.post("/api/v1/connectors/telecel_cash/release", reason).status == 200);
}

BOOST_AUTO_TEST_CASE(each_operators_refusal_has_the_same_word) {
  for (const std::string prefix : {"+23324", "+23327", "+23320"})
    for (const auto& [ending, word] :
         {std::pair("1299100", "no_funds"), {"1299300", "limit"}, {"1299600", "refused_by_customer"}}) {
      const auto failed = collect("4", "declined" + prefix.substr(1) + ending, prefix + ending);
      BOOST_TEST(failed.text("status") == "FAILED");
      BOOST_TEST(failed.text("failure/decline") == word, failed.body);
    }
  const auto late = collect("4", "expired-at-mtn", "+233241299500");
  BOOST_TEST(late.text("status") == "EXPIRED");
  BOOST_TEST(late.text("failure/decline") == "not_approved_in_time");
}

BOOST_AUTO_TEST_CASE(a_transfer_whose_money_came_back_is_no_success) {
  const auto sent =
      run_settlectl(*Running::it, "--json payment send 5 GHS " + std::string(ama) + " +233201299300 --wait");
  BOOST_TEST(sent.code == 1, sent.out);
  const auto payment = Json::parse(sent.out);
  BOOST_TEST(payment.at("status") == "REFUNDED");
  BOOST_TEST(payment.at("refunded") == "5.00");
  const auto refund = Running::it->http().post(
      "/api/v1/payments/" + payment.at("id").get<std::string>() + "/refund", "{}", "not-a-collect");
  BOOST_TEST(refund.text("detail").find("is no transfer whose payee has the money") != std::string::npos,
             refund.body);
}

BOOST_AUTO_TEST_CASE(what_no_operator_can_take_is_refused_by_name) {
  const auto refused = [](Json order, const char* code, const char* field) {
    order["type"] = "collect";
    order["account"] = Running::shop;
    const auto reply = pay(order, "refused");
    BOOST_TEST(reply.text("code") == code, reply.body);
    BOOST_TEST(reply.text("errors/0/pointer") == field, reply.body);
  };
  refused({{"amount", "1"}, {"payer_msisdn", "+221771234567"}}, "no_operator", "/payer_msisdn");
  refused({{"amount", "1"}, {"payer_msisdn", ama}, {"payer_operator", "FOO-GH"}}, "no_operator",
          "/payer_operator");
  const auto poor =
      pay({{"type", "disburse"}, {"amount", "900000"}, {"payee_msisdn", kwame}, {"account", Running::shop}},
          "poor");
  BOOST_TEST(poor.text("code") == "insufficient_funds", poor.body);
  BOOST_TEST(poor.text("detail").find("wallet +233*****2223") != std::string::npos, poor.body);
}

BOOST_AUTO_TEST_CASE(settlectl_pays_and_explains_in_the_readers_language) {
  const auto paid = run_settlectl(*Running::it, "payment collect 5 GHS " + std::string(ama) + " --account " +
                                                    Running::shop + " --wait --key by-hand");
  BOOST_TEST(paid.code == 0, paid.out);
  BOOST_TEST(paid.out.find("paid") != std::string::npos, paid.out);
  const auto id = paid.out.substr(paid.out.find("set_"), 30);
  const auto shown = run_settlectl(*Running::it, "payment show " + id, "LC_ALL=fr_FR.UTF-8");
  BOOST_TEST(shown.code == 0);
  for (const char* words : {"payé", "Le trajet de l'argent", "MTN-GH", "choisi"})
    BOOST_TEST(shown.out.find(words) != std::string::npos, shown.out);
}

BOOST_AUTO_TEST_CASE(the_report_of_the_day_agrees_with_the_ledger_and_yesterdays_is_kept) {
  check_confirmed(collect("3", "reported"));
  const auto today = get("payments?limit=1").text("data/0/created_at").substr(0, 10);
  const auto report = get("reports/daily/" + today);
  BOOST_REQUIRE_MESSAGE(report.status == 200, report.body);
  BOOST_TEST(report.json().at("payments").size() > 0U);
  for (const auto& account : report.json().at("accounts"))
    BOOST_TEST(account.at("agrees") == true, account.dump());
  const auto job = Running::it->http().post("/api/v1/jobs/daily_report/run", "");
  BOOST_TEST(job.json().at("last_ok") == true, job.body);
  BOOST_TEST(get("reports/daily/" + today + "?zone=Mars").status == 422);
}

BOOST_AUTO_TEST_CASE(the_books_and_the_operators_logs_agree) {
  await_all_final(*Running::it);
  const auto checked = run_settlectl(*Running::it, "verify");
  BOOST_TEST(checked.code == 0, checked.out);
}

BOOST_AUTO_TEST_CASE(a_leg_that_failed_at_an_operator_cannot_be_sent_again_by_itself) {
  const auto failed = collect("5", "no-retry", "+233241299100");
  BOOST_TEST(
      Running::it->http().post("/api/v1/settlements/" + failed.text("id") + "/retry", "").text("code") ==
      "illegal_transition");
}

BOOST_AUTO_TEST_SUITE_END()
