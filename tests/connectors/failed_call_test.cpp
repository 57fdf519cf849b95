// What all types of connector must do alike when a failure is about us, and when they leave through a proxy.
#include "connectors/failed_call.hpp"

#include "connectors/at_money/at_money.hpp"
#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"
#include "connectors/mtn_momo/mtn_momo.hpp"
#include "connectors/pawapay/pawapay.hpp"
#include "connectors/pi_spi/participant.hpp"
#include "connectors/telecel_cash/telecel_cash.hpp"
#include "tests/connectors/raw_server.hpp"
#include "tests/connectors/wallet_rail.hpp"

#include <map>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(failed_call_test)

namespace {
/// The settings of each type that reaches wallets.
std::map<std::string, std::any> wallet_types(const std::string& url) {
  const Secret key("", "k");
  MtnMomoSettings mtn;
  mtn.collection = mtn.disbursement = {key, "u", key};
  AtMoneySettings at;
  TelecelCashSettings telecel;
  MojaloopSdkSettings sdk;
  mtn.base_url = at.base_url = telecel.base_url = sdk.base_url = url;
  return {{"mtn_momo", mtn},
          {"at_money", at},
          {"telecel_cash", telecel},
          {"mojaloop_sdk", sdk},
          {"pawapay", PawaPaySettings{url, key}},
          {"pi_spi", pi_spi::Settings{url, url + "/token", "u", key}}};
}

std::string with_status(int status, const std::string& body = "") {
  return "HTTP/1.1 " + std::to_string(status) + " No\r\nContent-Length: " + std::to_string(body.size()) +
         "\r\n\r\n" + body;
}

/// It gives a token to each type, and this answer to all else.
RawServer::Script after_a_token(const std::string& answer) {
  return [answer](int, int, const std::string& request) {
    const auto line = request.substr(0, request.find('\r'));
    const bool wants_token =
        line.find("/token") != std::string::npos || line.find("/getSession") != std::string::npos;
    return wants_token ? RawServer::ok(R"({"access_token":"T","expires_in":3600,"output_SessionID":"S"})")
                       : answer;
  };
}

const Settlement payout = wallet_payment("US", OrderKind::payout);

Settlement payout_over(const std::string& type) {
  Settlement s = payout;
  if (type != "pi_spi") return s;
  s.order.payee = {.id = {IdType::ALIAS, "a"}};
  s.order.amount.currency = *currency_from("XOF");
  return s;
}

void check_about_us(const std::string& type, const std::any& settings) {
  WalletRail rail(type, settings);
  const auto sent = rail.send(payout_over(type)), asked = rail.inquire(payout_over(type));
  BOOST_TEST(sent.outcome == Outcome::not_sent, type << ": " << sent.code << ' ' << sent.outcome);
  BOOST_TEST(asked.outcome == Outcome::unknown, type << ": " << asked.code << ' ' << asked.outcome);
  BOOST_TEST(sent.about_us, type << ": " << sent.code);
  BOOST_TEST(asked.about_us, type << ": " << asked.code);
}

/// It answers whatever comes with plain text, so that no TLS handshake succeeds.
class NoTls {
 public:
  NoTls() : port_(ntohs(bind_to_loopback(listener_).sin_port)) {
    ::listen(listener_, 16);
    thread_ = std::thread([this] {
      for (int fd = 0; (fd = ::accept(listener_, nullptr, nullptr)) >= 0; ::close(fd)) {
        const auto text = with_status(400);
        ::send(fd, text.data(), text.size(), MSG_NOSIGNAL);
        for (char byte = 0; ::recv(fd, &byte, 1, 0) > 0;) continue;
      }
    });
  }
  ~NoTls() {
    ::shutdown(listener_, SHUT_RDWR);
    thread_.join();
    ::close(listener_);
  }
  std::string url() const { return "https://127.0.0.1:" + std::to_string(port_); }

 private:
  int listener_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  int port_;
  std::thread thread_;
};

HttpResponse post_through(const std::string& proxy, const std::string& url) {
  const auto client =
      client_with(std::make_shared<HttpClient>(HttpClientSettings{.http_to_loopback = true}), proxy, "");
  std::promise<HttpResponse> answer;
  client->perform({.method = "POST", .url = url, .headers = {}, .body = "{}"},
                  [&answer](HttpResponse response) { answer.set_value(std::move(response)); });
  return answer.get_future().get();
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_type_that_reaches_wallets_is_tried_here) {
  for (const ConnectorType& type : connector_types())
    BOOST_TEST(wallet_types("").contains(type.schema.type) == type.wallets, type.schema.type);
}

BOOST_AUTO_TEST_CASE(a_refused_key_is_about_us_at_the_token_and_at_the_payment) {
  for (const int status : {401, 403})
    for (const auto& answer :
         {with_status(status), with_status(status, R"({"statusCode":401,"message":"no"})")}) {
      RawServer at_once([&answer](int, int, const std::string&) { return answer; });
      RawServer later(after_a_token(answer));
      for (const auto& url : {at_once.url(), later.url()})
        for (const auto& [type, settings] : wallet_types(url)) check_about_us(type, settings);
    }
}

BOOST_AUTO_TEST_CASE(a_failed_handshake_is_about_us) {
  const NoTls server;
  for (const auto& [type, settings] : wallet_types(server.url())) check_about_us(type, settings);
}

BOOST_AUTO_TEST_CASE(an_operators_code_for_our_account_is_about_us) {
  for (const auto& [type, answer] :
       {std::pair<std::string, std::string>("mtn_momo", with_status(500, R"({"code":"NOT_ALLOWED"})")),
        {"at_money", RawServer::ok(R"({"status":{"response_code":"ROUTER116"}})")},
        {"at_money", RawServer::ok(R"({"status":{"response_code":"DP00900001016"}})")},
        {"telecel_cash", with_status(401, R"({"output_ResponseCode":"INS-4"})")},
        {"telecel_cash", with_status(400, R"({"output_ResponseCode":"INS-13"})")}}) {
    RawServer server(after_a_token(answer));
    check_about_us(type, wallet_types(server.url()).at(type));
  }
}

BOOST_AUTO_TEST_CASE(an_outage_too_many_requests_and_a_customers_refusal_are_not_about_us) {
  RawServer busy(after_a_token(with_status(429))), down(after_a_token(with_status(503)));
  for (const auto& url : {busy.url(), down.url(), "http://127.0.0.1:" + std::to_string(closed_port())})
    for (const auto& [type, settings] : wallet_types(url)) {
      WalletRail rail(type, settings);
      BOOST_TEST(!rail.send(payout_over(type)).about_us, type << ' ' << url);
      BOOST_TEST(!rail.inquire(payout).about_us, type << ' ' << url);
    }
  RawServer telecel(after_a_token(with_status(401, R"({"output_ResponseCode":"INS-5"})")));
  const auto refused =
      WalletRail("telecel_cash", wallet_types(telecel.url()).at("telecel_cash")).send(wallet_payment("A"));
  BOOST_TEST(refused.outcome == Outcome::rejected);
  BOOST_TEST(!refused.about_us);
}

BOOST_AUTO_TEST_CASE(a_payout_without_money_is_never_blamed_on_the_customer) {
  for (const auto& [type, answer] :
       {std::pair<std::string, std::string>("at_money",
                                            RawServer::ok(R"({"status":{"response_code":"DP00900001007"}})")),
        {"telecel_cash", with_status(422, R"({"output_ResponseCode":"INS-2006"})")}}) {
    RawServer server(after_a_token(answer));
    const auto refused = WalletRail(type, wallet_types(server.url()).at(type)).send(payout);
    BOOST_TEST(refused.outcome == Outcome::rejected, type);
    BOOST_TEST(to_string(refused.decline) == "");
    BOOST_TEST(refused.detail.starts_with("our own account"), refused.detail);
  }
}

BOOST_AUTO_TEST_CASE(with_a_proxy_a_call_goes_through_its_tunnel) {
  RawServer bank([](int, int, const std::string&) { return RawServer::ok("directly"); });
  std::string connect;
  RawServer proxy([&connect](int, int request, const std::string& text) {
    if (request > 1) return RawServer::ok("in the tunnel");
    connect = text;
    return std::string("HTTP/1.1 200 Connection established\r\n\r\n");
  });
  BOOST_TEST(post_through("http://u:p@" + proxy.url().substr(7), bank.url()).body == "in the tunnel");
  BOOST_TEST(connect.starts_with("CONNECT " + bank.url().substr(7) + ' '), connect);
  BOOST_TEST(connect.find("Proxy-Authorization: Basic dTpw") != std::string::npos, connect);
  BOOST_TEST(bank.requests() == 0);
  BOOST_TEST(post_through("", bank.url()).body == "directly");
}

BOOST_AUTO_TEST_CASE(what_a_proxy_refuses_is_not_sent_and_is_not_tried_directly) {
  RawServer bank([](int, int, const std::string&) { return RawServer::ok("directly"); });
  for (const int status : {403, 407, 502}) {
    RawServer proxy([status](int, int, const std::string&) { return with_status(status); });
    const auto answer = unanswered(post_through(proxy.url(), bank.url()));
    BOOST_TEST(answer.outcome == Outcome::not_sent, status);
    BOOST_TEST(answer.about_us == (status != 502), status << ' ' << answer.code);
  }
  BOOST_TEST(
      unanswered(post_through("http://127.0.0.1:" + std::to_string(closed_port()), bank.url())).outcome ==
      Outcome::not_sent);
  BOOST_TEST(bank.requests() == 0);
}

BOOST_AUTO_TEST_SUITE_END()
