// The sandbox's operators of wallets, as their clients see them on the wire. tests/connectors/ has the
// payments.
#include "tests/sandbox/temp_dir.hpp"
#include "text/encoding/base64.hpp"
#include "tools/sandbox/customer.hpp"
#include "tools/sandbox/server.hpp"

#include <boost/test/unit_test.hpp>
#include <httplib.h>

#include <mutex>
#include <thread>

using namespace settled;
using namespace settled::sandbox;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(operators_test)

namespace {
constexpr const char *one = "0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90",
                     *two = "1b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90";
const std::string payments = "/mtn/collection/v1_0/requesttopay";

std::string body(const std::string& phone = "233241234567", const std::string& amount = "15.5",
                 const std::string& message = "order 778") {
  return R"({"amount":")" + amount +
         R"(","currency":"GHS","externalId":"ST1","payer":{"partyIdType":"MSISDN",)" + R"("partyId":")" +
         phone + R"("},"payerMessage":")" + message + R"(","payeeNote":"x"})";
}

struct Mtn {
  settled::tests::TempDir dir;
  Server server{{.data_dir = dir.path(), .key = "secret"}};
  httplib::Client web{server.url()};
  std::string token = log_in();

  std::string log_in(const std::string& product = "collection") {
    const auto said = web.Post("/mtn/" + product + "/token/",
                               {{"Authorization", "Basic " + base64_text("sandbox:secret")},
                                {"Ocp-Apim-Subscription-Key", "secret"}},
                               "", "application/json");
    BOOST_REQUIRE(said);
    BOOST_TEST(said->status == 200);
    const std::string before = R"("access_token":")";
    const auto from = said->body.find(before) + before.size();
    return said->body.substr(from, said->body.find('"', from) - from);
  }
  httplib::Headers headers(const std::string& reference = one) const {
    return {{"Authorization", "Bearer " + token},
            {"Ocp-Apim-Subscription-Key", "secret"},
            {"X-Target-Environment", "mtnghana"},
            {"X-Reference-Id", reference}};
  }
  int pay(const std::string& text, const httplib::Headers& with) {
    return web.Post(payments, with, text, "application/json")->status;
  }
};

/// A client that is called back.
struct Listener {
  httplib::Server server;
  int port = server.bind_to_any_port("127.0.0.1");
  std::mutex mutex;
  std::vector<std::string> got;
  std::thread thread;

  Listener() {
    server.Post("/told", [this](const httplib::Request& request, httplib::Response&) {
      const std::lock_guard lock(mutex);
      got.push_back(request.body);
    });
    thread = std::thread([this] { server.listen_after_bind(); });
    while (!server.is_running()) std::this_thread::yield();
  }
  ~Listener() {
    server.stop();
    thread.join();
  }
  std::string url() const { return "http://127.0.0.1:" + std::to_string(port) + "/told"; }
  std::size_t times() {
    const std::lock_guard lock(mutex);
    return got.size();
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(mtn_wants_its_keys_a_token_of_the_product_and_a_uuid_of_version_4, Mtn) {
  const auto without = [this](const char* name, const std::string& value = "") {
    auto all = headers();
    all.erase(name);
    if (!value.empty()) all.emplace(name, value);
    return all;
  };
  BOOST_TEST(pay(body(), without("Ocp-Apim-Subscription-Key")) == 401);
  BOOST_TEST(pay(body(), without("Authorization")) == 401);
  BOOST_TEST(pay(body(), without("Authorization", "Bearer " + log_in("disbursement"))) == 401);
  BOOST_TEST(pay(body(), without("X-Target-Environment")) == 500);
  BOOST_TEST(pay(body(), without("X-Reference-Id")) == 400);
  BOOST_TEST(pay(body(), headers("0b2c7a3e-5d1f-7c8e-9a57-3f6d2e1b4c90")) == 400);
  for (const auto& wrong : {body("+233241234567"), body("233241234567", "15.555"), body("233241234567", "-1"),
                            body("233241234567", "1", "it's"), std::string("{")})
    BOOST_TEST(pay(wrong, headers()) == 400);
  BOOST_TEST(web.Get(payments + '/' + one, headers())->status == 404);
}

BOOST_FIXTURE_TEST_CASE(mtn_knows_a_payment_by_its_uuid_and_not_by_our_name_for_it, Mtn) {
  BOOST_TEST(pay(body(), headers()) == 202);
  BOOST_TEST(pay(body(), headers()) == 409);
  const auto found = web.Get(payments + '/' + one, headers());
  BOOST_TEST(found->status == 200);
  for (const char* part : {R"("amount":"15.50")", R"("externalId":"ST1")", R"("partyId":"233241234567")",
                           R"("status":"SUCCESSFUL")", R"("financialTransactionId":")"})
    BOOST_TEST(found->body.find(part) != std::string::npos, found->body);
  // Another UUID is another payment: who repeats an order under a new one pays twice.
  BOOST_TEST(pay(body(), headers(two)) == 202);
  const auto log = web.Get("/sandbox/log")->body;
  std::size_t paid = 0;
  for (auto at = log.find("\"effect\":true"); at != std::string::npos;
       at = log.find("\"effect\":true", at + 1))
    ++paid;
  BOOST_TEST(paid == 2U);
  BOOST_TEST(web.Get("/mtn/collection/v1_0/account/balance", headers())->body ==
             R"({"availableBalance":"10000031.00","currency":"GHS"})");
}

BOOST_FIXTURE_TEST_CASE(a_client_is_called_back_once_unless_a_script_loses_or_doubles_it, Mtn) {
  Listener client;
  const auto with = [&](const std::string& reference) {
    auto all = headers(reference);
    all.emplace("X-Callback-Url", client.url());
    return all;
  };
  const auto until = [&](std::size_t times) {
    while (client.times() < times) std::this_thread::sleep_for(1ms);
  };
  BOOST_TEST(pay(body(), with(one)) == 202);
  until(1);
  BOOST_TEST(client.got.front().find(R"("status":"SUCCESSFUL")") != std::string::npos);
  web.Post("/sandbox/faults", R"({"kind":"duplicate","count":1,"op":"CALLBACK"})", "application/json");
  BOOST_TEST(pay(body("233241299100"), with(two)) == 202);
  until(3);
  BOOST_TEST(client.got.back().find(R"("code":"NOT_ENOUGH_FUNDS")") != std::string::npos);
  web.Post("/sandbox/faults", R"({"kind":"drop_before","count":1,"op":"CALLBACK"})", "application/json");
  BOOST_TEST(pay(body(), with("2b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90")) == 202);
  BOOST_TEST(pay(body("233241299001"), with("3b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90")) ==
             202);  // a second later
  until(4);
  BOOST_TEST(client.times() == 4U);
}

BOOST_AUTO_TEST_CASE(a_restart_remembers_payments_and_their_wallets_but_no_tokens) {
  settled::tests::TempDir dir;
  Order order{"ST1", {100, *currency_from("GHS")}, "MTN-GH", "", "", ""};
  order.collects = true;
  order.wallet = "233241234567";
  order.id = one;
  {
    Bank bank({.data_dir = dir.path()});
    bank.submit(order, {Standing::PENDING, 1ms, "EXPIRED", "too late", ""});
    while (bank.by_id(one)->standing == Standing::PENDING) std::this_thread::yield();
  }
  Bank bank({.data_dir = dir.path()});
  const auto known = bank.by_id(one);
  BOOST_REQUIRE(known);
  BOOST_TEST((known->standing == Standing::REJECTED));
  BOOST_TEST(known->code == "EXPIRED");
  BOOST_TEST(known->wallet == order.wallet);
  BOOST_TEST(bank.given_to("MTN-GH", order.amount.currency) == 0);
}

BOOST_AUTO_TEST_CASE(the_end_of_a_number_says_what_its_owner_does) {
  BOOST_TEST((customer_of("233241234567").does == CustomerDoes::pays));
  BOOST_TEST((customer_of("+233241299407").does == CustomerDoes::has_no_wallet));
  BOOST_TEST((customer_of("241299407").after == 7s));
  BOOST_TEST((customer_of("233241299907").does == CustomerDoes::pays));  // no such digit
  BOOST_TEST((customer_of("99").does == CustomerDoes::pays));
  BOOST_TEST(operator_of("MTN", "2250501020304") == "MTN-CI");
  BOOST_TEST(operator_of("AT", "271234567") == "AT-GH");
}

BOOST_AUTO_TEST_SUITE_END()
