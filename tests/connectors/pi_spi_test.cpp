// PI-SPI's lists and refusals, as participants other than the sandbox may give them.
#include "connectors/pi_spi/participant.hpp"
#include "tests/connectors/raw_server.hpp"
#include "tests/connectors/wallet_rail.hpp"
#include "text/json/json_text.hpp"

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(pi_spi_test)

namespace {
std::string rows(int first, int count) {
  std::string all;
  for (int n = first; n < first + count; ++n)
    all += (all.empty() ? "" : ",") + JsonObject{}
                                          .text("end2endId", "E" + std::to_string(n))
                                          .text("statut", "IRREVOCABLE")
                                          .number("montant", 5)
                                          .done();
  return all;
}

std::string page_with(const std::string& data, const std::string& meta) {
  return RawServer::ok(R"({"data":[)" + data + R"(],"meta":{)" + meta + "}}");
}

std::string refusal(int status, const std::string& body) {
  return "HTTP/1.1 " + std::to_string(status) + " No\r\nContent-Length: " + std::to_string(body.size()) +
         "\r\n\r\n" + body;
}

/// A participant that gives tokens, and answers each other request by its first line.
struct Played {
  explicit Played(const std::function<std::string(const std::string&)>& answer, bool keeps_payments = false)
      : server([answer](int, int, const std::string& request) {
          const auto line = request.substr(0, request.find(" HTTP/"));
          return line == "POST /token" ? RawServer::ok(R"({"access_token":"T","expires_in":3600})")
                                       : answer(line);
        }),
        rail("pi_spi", pi_spi::Settings{.base_url = server.url(),
                                        .token_url = server.url() + "/token",
                                        .alias = "house",
                                        .keeps_payments = keeps_payments}) {}

  RailFeed::Reading read() const {
    return rail.connector->feed()->received_since(one_day, [](const std::string&) { return true; });
  }

  RawServer server;
  WalletRail rail;
};

/// The number in "page=…", or `first` if the request names no page.
int page_in(const std::string& line, int first) {
  const auto at = line.find("&page=");
  return at == std::string::npos ? first : std::stoi(line.substr(at + 6));
}

Settlement confirmed_payment() {
  Settlement s = wallet_payment("P", OrderKind::payout);
  s.order.payee = {.id = {IdType::ALIAS, "a"}};
  s.order.amount.currency = *currency_from("XOF");
  s.status = Status::CONFIRMING;
  s.bank_reference = "E1";
  return s;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_way_of_naming_the_next_page_is_followed_to_the_end) {
  const auto part = [](int page) { return rows(20 * page, page < 2 ? 20 : page == 2 ? 7 : 0); };
  const std::vector<std::function<std::string(const std::string&)>> participants{
      [&](const std::string& line) {
        const int page = page_in(line, 0);
        return page_with(part(page), page < 2 ? R"("next":)" + std::to_string(page + 1) : "");
      },
      [&](const std::string& line) {
        return page_with(part(page_in(line, 1) - 1), R"("page":)" + std::to_string(page_in(line, 1)));
      },
      [&](const std::string& line) {
        return page_with(part(page_in(line, 0)), R"("page":)" + std::to_string(page_in(line, 0) + 1));
      },
      [&](const std::string& line) { return page_with(part(page_in(line, 1) - 1), R"("total":20)"); },
  };
  for (const auto& answer : participants) {
    const auto reading = Played(answer).read();
    BOOST_TEST(reading.gap == "");
    BOOST_TEST(reading.payments.size() == 47U);
  }
}

BOOST_AUTO_TEST_CASE(a_list_whose_end_is_not_reached_gives_its_payments_and_names_the_gap) {
  const std::vector<std::function<std::string(const std::string&)>> participants{
      [](const std::string&) { return page_with(rows(0, 20), ""); },
      [](const std::string&) { return page_with(rows(0, 20), R"("page":"same")"); },
      [](const std::string& line) {
        return line.find("&page=") == std::string::npos ? page_with(rows(0, 20), R"("page":"on")")
                                                        : refusal(429, "");
      },
  };
  for (const auto& answer : participants) {
    const auto reading = Played(answer).read();
    BOOST_TEST(reading.gap != "");
    BOOST_TEST(reading.payments.size() == 20U);
  }
}

BOOST_AUTO_TEST_CASE(not_found_after_a_confirmation_is_proof_only_with_the_participants_promise) {
  const auto forgets = [](const std::string&) { return refusal(404, "{}"); };
  BOOST_TEST(Played(forgets).rail.inquire(confirmed_payment()).outcome == Outcome::unknown);
  BOOST_TEST(Played(forgets).rail.send(confirmed_payment()).outcome == Outcome::unknown);
  BOOST_TEST(Played(forgets, true).rail.inquire(confirmed_payment()).outcome == Outcome::not_found);
}

BOOST_AUTO_TEST_CASE(a_payment_that_has_left_the_list_is_found_by_its_end_to_end_id) {
  Played participant([](const std::string& line) {
    if (line == "GET /paiements/E1") return RawServer::ok(R"({"end2endId":"E1","statut":"IRREVOCABLE"})");
    const std::string copy = R"({"end2endId":"E2","statut":"REJETE","statutRaison":"DU03"})";
    return line.find("?txId=") == std::string::npos ? RawServer::ok(copy) : page_with(copy, "");
  });
  BOOST_TEST(participant.rail.inquire(confirmed_payment()).outcome == Outcome::completed);
}

BOOST_AUTO_TEST_CASE(the_403_of_an_unknown_route_refuses_no_payment) {
  Settlement fresh = confirmed_payment();
  fresh.bank_reference.clear();
  Played gateway(
      [](const std::string&) { return refusal(403, R"({"detail":"Invalid Authorization header"})"); });
  const auto answer = gateway.rail.send(fresh);
  BOOST_TEST(answer.outcome == Outcome::not_sent);
  BOOST_TEST(answer.about_us);
}

BOOST_AUTO_TEST_SUITE_END()
