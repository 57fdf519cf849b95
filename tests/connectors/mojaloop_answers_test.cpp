// What the answers of a Mojaloop SDK prove, one by one. tests/connectors/mojaloop_sdk_test.cpp has whole
// payments.
#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"
#include "connectors/mojaloop_sdk/sdk_answer.hpp"
#include "tests/connectors/raw_server.hpp"
#include "tests/values.hpp"

#include <boost/test/unit_test.hpp>

#include <future>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(mojaloop_answers_test)

namespace {
const Currency ghs = *currency_from("GHS");

Settlement order() {
  Settlement s;
  s.reference = "ST1";
  s.caller = "default";
  s.attempts = 1;
  s.order = {.payee = {.bank = "MOJA-GH"},
             .amount = {15050, ghs},
             .settlement_date = "2026-11-20",
             .flow = Flow::disbursement};
  s.order.payee.phone = PhoneNumber(233241234567);
  return s;
}

HttpResponse http(int status, std::string body = "{}") {
  HttpResponse r;
  r.kind = HttpResponse::Kind::answered;
  r.status = status;
  r.body = std::move(body);
  return r;
}

std::string transfer(const std::string& state, const std::string& more = "") {
  return R"({"transferId":"t-1","currentState":")" + state + '"' + more + '}';
}
std::string fulfil(const std::string& state) {
  return R"(,"fulfil":{"body":{"transferState":")" + state + R"("}})";
}
std::string error(const std::string& code, const std::string& transfer = R"({"transferId":"t-1"})") {
  return R"({"message":"no","statusCode":")" + code + R"(","transferState":)" + transfer + '}';
}
const std::string quote =
    R"(,"quoteResponse":{"body":{"transferAmount":{"amount":"150.5","currency":"GHS"}}})";

/// An SDK that gives these answers one after the other, and notes what it was asked. An empty one is no
/// answer.
struct Script {
  struct Step {
    int status;
    std::string body;
  };
  std::vector<Step> steps;
  std::vector<std::string> asked;
  std::mutex mutex;
  RawServer server{[this](int, int, const std::string& text) -> std::optional<std::string> {
    const std::lock_guard lock(mutex);
    asked.push_back(text.substr(0, text.find(" HTTP")) + text.substr(text.find("\r\n\r\n") + 4));
    const auto step = steps.at(asked.size() - 1);
    if (step.status == 0) return std::nullopt;
    return "HTTP/1.1 " + std::to_string(step.status) +
           " x\r\nContent-Length: " + std::to_string(step.body.size()) + "\r\n\r\n" + step.body;
  }};
  std::shared_ptr<HttpClient> client =
      std::make_shared<HttpClient>(HttpClientSettings{.http_to_loopback = true});
  MojaloopSdk connector{[this] {
                          MojaloopSdkSettings settings;
                          settings.base_url = server.url();
                          settings.capability.not_found_final_after = 0ms;
                          return settings;
                        }(),
                        client};

  explicit Script(std::vector<Step> all) : steps(std::move(all)) {}

  RailAnswer send(const Settlement& s) {
    std::promise<RailAnswer> answer;
    connector.send(s, 1, std::numeric_limits<std::int64_t>::max() / 2'000,
                   [&](RailAnswer a) { answer.set_value(std::move(a)); });
    return answer.get_future().get();
  }
  RailAnswer inquire(const Settlement& s) {
    std::promise<RailAnswer> answer;
    connector.inquire(s, [&](RailAnswer a) { answer.set_value(std::move(a)); });
    return answer.get_future().get();
  }
  /// Both sends.
  RailAnswer pay() {
    auto s = order();
    s.bank_reference = send(s).bank_reference;
    return send(s);
  }
};
const Script::Step found{200, transfer("WAITING_FOR_PARTY_ACCEPTANCE")};
}  // namespace

BOOST_AUTO_TEST_CASE(the_request_is_a_function_of_the_order) {
  auto s = order();
  s.order.payer.phone = PhoneNumber(233201112222);
  s.order.purpose = "école";
  BOOST_TEST(
      MojaloopSdk::encode_order(s) ==
      R"({"homeTransactionId":"ST1","from":{"idType":"MSISDN","idValue":"233201112222","type":"CONSUMER"},)"
      R"("to":{"idType":"MSISDN","idValue":"233241234567"},"amountType":"SEND","currency":"GHS",)"
      R"("amount":"150.5","transactionType":"TRANSFER","note":"école ST1"})");
  s.order.payer.phone = {};
  s.order.amount.minor = 100'000;
  s.order.purpose = std::string(140, 'x');
  const auto long_one = MojaloopSdk::encode_order(s);
  BOOST_TEST(long_one.find(R"("idType":"ACCOUNT_ID","idValue":"default","type":"BUSINESS")") !=
             std::string::npos);
  BOOST_TEST(long_one.find(R"("amount":"1000")") != std::string::npos);
  BOOST_TEST(long_one.find("\"note\":\"" + std::string(124, 'x') + " ST1\"") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_error_before_the_acceptance_is_a_refusal_or_may_pass) {
  struct Case {
    const char* code;
    Outcome outcome;
    bool elsewhere = false;
  };
  for (const Case& c : {Case{"1001", Outcome::not_sent},
                        {"2003", Outcome::not_sent},
                        {"504", Outcome::not_sent},
                        {"500", Outcome::not_sent},
                        {"3302", Outcome::not_sent},
                        {"3100", Outcome::rejected},
                        {"3204", Outcome::rejected, true},
                        {"3203", Outcome::rejected, true},
                        {"4200", Outcome::rejected},
                        {"5103", Outcome::rejected}}) {
    const auto response = http(500, error(c.code));
    const auto answer = refusal_of(*SdkAnswer::read(response.body), response);
    BOOST_TEST(answer.outcome == c.outcome, c.code);
    BOOST_TEST(answer.try_elsewhere == c.elsewhere, c.code);
  }
  const auto invalid = http(400, R"({"message":"Request failed validation","statusCode":400})");
  BOOST_TEST(refusal_of(*SdkAnswer::read(invalid.body), invalid).outcome == Outcome::rejected);
}

BOOST_AUTO_TEST_CASE(only_the_word_of_the_hub_is_a_verdict) {
  const auto verdict = [](int status, const std::string& body) {
    const auto response = http(status, body);
    return verdict_of(*SdkAnswer::read(response.body), response);
  };
  BOOST_TEST(verdict(200, transfer("COMPLETED", fulfil("COMMITTED"))).outcome == Outcome::completed);
  BOOST_TEST(verdict(200, transfer("COMPLETED", fulfil("ABORTED"))).outcome == Outcome::rejected);
  BOOST_TEST(verdict(200, transfer("COMPLETED", fulfil("RESERVED"))).outcome == Outcome::accepted);
  BOOST_TEST(verdict(200, transfer("COMPLETED")).outcome == Outcome::unknown);
  BOOST_TEST(verdict(200, transfer("COMPLETED", R"(,"fulfil":{"transferState":"COMMITTED"})")).outcome ==
             Outcome::completed);  // version 1 of the API
  // The money may have moved: the SDK gives these codes for transfers that are COMMITTED.
  for (const char* code : {"3106", "500", "504", "5001"}) {
    const auto answer = verdict(500, error(code, transfer("ERROR_OCCURRED", quote + fulfil("ABORTED"))));
    BOOST_TEST(answer.outcome == Outcome::unknown, code);
    BOOST_CHECK((answer.reached == Reached::bank) == (std::string_view(code).size() == 4));
  }
  const auto aborted =
      verdict(200, transfer("COMPLETED",
                            R"(,"fulfil":{"body":{"transferState":"ABORTED","extensionList":{"extension":)"
                            R"([{"key":"cause","value":"5001: Payee FSP insufficient liquidity"}]}}})"));
  BOOST_TEST(aborted.code == "5001");
  BOOST_TEST(aborted.detail == "Payee FSP insufficient liquidity");
}

BOOST_AUTO_TEST_CASE(a_transfer_is_unknown_only_if_the_hub_says_so) {
  const auto unknown = [](const std::string& body) { return unknown_to_hub(*SdkAnswer::read(body)); };
  BOOST_TEST(unknown(error("3208")));
  BOOST_TEST(unknown(R"({"message":"got { errorCode: '3208', x }","statusCode":"500","transferState":{}})"));
  BOOST_TEST(
      !unknown(R"({"message":"time-out of 0192f0c1-3208-7000","statusCode":"504","transferState":{}})"));
  BOOST_TEST(!unknown(R"({"message":"time-out of 01HV3208XX","statusCode":"504","transferState":{}})"));
}

BOOST_AUTO_TEST_CASE(an_answer_is_read_as_from_a_stranger) {
  for (const char* body : {"", "[]", "{", "null", "\"COMMITTED\"", "{\"a\":\xff}"})
    BOOST_TEST(!SdkAnswer::read(body).has_value(), body);
  BOOST_TEST(SdkAnswer::read(R"({"transferId":"../payments","currentState":7})")->id.empty());
  const auto said = SdkAnswer::read(R"({"message":"no payee\n  with 233241234567","statusCode":"500"})");
  BOOST_TEST(said->message == "no payee with ***");
}

BOOST_AUTO_TEST_CASE(a_quote_that_we_do_not_accept_is_refused_and_nothing_moves) {
  struct Case {
    const char* quote;
    const char* code;
  };
  for (
      const Case& c :
      {Case{R"("transferAmount":{"amount":"150.51","currency":"GHS"})", "other_amount"},
       {R"("transferAmount":{"amount":"150.5","currency":"XOF"})", "other_currency"},
       {R"("transferAmount":{"amount":"150.50","currency":"GHS"},"payeeFspFee":{"amount":"7.53","currency":"GHS"})",
        "fee_too_high"},
       {R"("transferAmount":{"amount":"150.5","currency":"GHS"},"payeeReceiveAmount":{"amount":"1","currency":"GHS"})",
        "fee_too_high"}}) {
    Script sdk({found,
                {200, transfer("WAITING_FOR_QUOTE_ACCEPTANCE",
                               R"(,"quoteResponse":{"body":{)" + std::string(c.quote) + "}}")},
                {200, transfer("ABORTED")}});
    const auto answer = sdk.pay();
    BOOST_TEST(answer.outcome == Outcome::rejected);
    BOOST_TEST(answer.code == c.code);
    BOOST_TEST(answer.try_elsewhere);
    BOOST_TEST(sdk.asked.back() == R"(PUT /transfers/t-1{"acceptQuote":false})");
  }
}

BOOST_AUTO_TEST_CASE(each_step_is_taken_once) {
  Script sdk({found,
              {200, transfer("WAITING_FOR_QUOTE_ACCEPTANCE", quote)},
              {200, transfer("COMPLETED", fulfil("COMMITTED"))}});
  BOOST_TEST(sdk.pay().outcome == Outcome::completed);
  BOOST_REQUIRE(sdk.asked.size() == 3U);
  BOOST_TEST(sdk.asked[0].starts_with(R"(POST /transfers{"homeTransactionId":"ST1")"));
  BOOST_TEST(sdk.asked[1] == R"(PUT /transfers/t-1{"acceptParty":true})");
  BOOST_TEST(sdk.asked[2] == R"(PUT /transfers/t-1{"acceptQuote":true})");
}

BOOST_AUTO_TEST_CASE(an_sdk_that_accepts_payees_by_itself_stops_at_the_quote) {
  Script sdk({{200, transfer("WAITING_FOR_QUOTE_ACCEPTANCE", quote)},
              {200, transfer("COMPLETED", fulfil("COMMITTED"))}});
  BOOST_TEST(sdk.pay().outcome == Outcome::completed);
  BOOST_TEST(sdk.asked.back() == R"(PUT /transfers/t-1{"acceptQuote":true})");
}

BOOST_AUTO_TEST_CASE(a_lost_first_answer_moves_no_money_once_the_sdk_has_shown_that_it_waits) {
  Script sdk({{0, ""}, {200, ""}, found, {0, ""}, {200, ""}});
  BOOST_TEST(sdk.send(order()).outcome == Outcome::unknown);
  const auto doubt = sdk.inquire(order());
  BOOST_TEST(doubt.outcome == Outcome::unknown);
  BOOST_TEST(doubt.code == "no_transfer_id");
  BOOST_TEST(sdk.asked[1] == "GET /");
  BOOST_TEST(sdk.send(order()).code == "payee_found");
  BOOST_TEST(sdk.send(order()).outcome == Outcome::not_sent);
  BOOST_TEST(sdk.inquire(order()).outcome == Outcome::not_found);
}

BOOST_AUTO_TEST_CASE(an_sdk_that_accepts_quotes_by_itself_pays_but_its_lost_answers_need_a_person) {
  Script sdk({{200, transfer("COMPLETED", quote + fulfil("COMMITTED"))},
              {504, error("504", transfer("ERROR_OCCURRED", quote))},
              {0, ""},
              {500, error("3208")}});
  const auto paid = sdk.send(order());
  BOOST_TEST(paid.outcome == Outcome::completed);
  BOOST_TEST(paid.bank_reference == "t-1");
  // The transfer had begun.
  auto s = order();
  const auto late = sdk.send(s);
  BOOST_TEST(late.outcome == Outcome::unknown);
  BOOST_TEST(late.bank_reference == "t-1");
  BOOST_TEST(sdk.send(s).outcome == Outcome::unknown);
  s.bank_reference = "t-1";
  s.attempts = 2;
  // The hub does not know the first transfer. The second one may have paid.
  BOOST_TEST(sdk.inquire(s).code == "no_transfer_id");
}

BOOST_AUTO_TEST_CASE(a_transfer_that_a_gross_hub_calls_settled_is_paid) {
  Script sdk({found,
              {200, transfer("WAITING_FOR_QUOTE_ACCEPTANCE", quote)},
              {0, ""},
              {200, transfer("COMPLETED", fulfil("SETTLED"))}});
  BOOST_TEST(sdk.pay().outcome == Outcome::unknown);
  auto s = order();
  s.bank_reference = "t-1";
  BOOST_TEST(sdk.inquire(s).outcome == Outcome::completed);
}

BOOST_AUTO_TEST_CASE(paid_is_believed_inside_an_error_about_the_same_transfer) {
  const auto paid = [](const std::string& code) {
    return Script::Step{500, error(code, transfer("ERROR_OCCURRED", fulfil("COMMITTED")))};
  };
  const Script::Step quoted{200, transfer("WAITING_FOR_QUOTE_ACCEPTANCE", quote)};
  BOOST_TEST(Script({paid("3100")}).send(order()).outcome == Outcome::completed);
  BOOST_TEST(Script({found, paid("3100")}).pay().outcome == Outcome::completed);
  BOOST_TEST(Script({found, quoted, paid("504")}).pay().outcome == Outcome::completed);
  auto s = order();
  s.bank_reference = "t-1";
  for (const char* code : {"504", "3208"})
    BOOST_TEST(Script({paid(code)}).inquire(s).outcome == Outcome::completed, code);
  s.bank_reference = "t-2";
  BOOST_TEST(Script({paid("504")}).inquire(s).outcome == Outcome::unknown);
}

BOOST_AUTO_TEST_CASE(an_error_about_our_house_ends_no_payment) {
  const std::string gateway =
      R"({"message":"Request failed with status code 401","statusCode":"500","transferState":{"transferId":"t-1"}})";
  for (const auto& body : {error("3202"), error("3105"), gateway}) {
    const auto answer = Script({{500, body}}).send(order());
    BOOST_TEST(answer.outcome == Outcome::not_sent, body);
    BOOST_TEST(answer.about_us, body);
  }
  // After the acceptance it proves nothing about the money.
  const auto late =
      Script({found, {200, transfer("WAITING_FOR_QUOTE_ACCEPTANCE", quote)}, {500, error("3105")}}).pay();
  BOOST_TEST(late.outcome == Outcome::unknown);
  BOOST_TEST(late.about_us);
  BOOST_TEST(!Script({{500, error("3204")}}).send(order()).about_us);
}

BOOST_AUTO_TEST_CASE(a_quote_with_a_commission_is_accepted_only_if_the_setting_says_so) {
  const auto problem = [](const std::string& moves, bool accepts) {
    const auto said = SdkAnswer::read(
        transfer("WAITING_FOR_QUOTE_ACCEPTANCE",
                 R"(,"quoteResponse":{"body":{"transferAmount":{"amount":")" + moves +
                     R"(","currency":"GHS"},"payeeFspCommission":{"amount":"1","currency":"GHS"}}})"));
    const auto refusal = problem_of_quote(*said, {50'000, ghs}, {.accepts_commission = accepts});
    return refusal ? refusal->detail : "";
  };
  BOOST_TEST(problem("499", true) == "");
  BOOST_TEST(problem("499", false).find("commission of 1.00 GHS") != std::string::npos);
  for (const char* other : {"498", "501"})
    BOOST_TEST(problem(other, true).starts_with("the quote would move"), other);
}

BOOST_AUTO_TEST_SUITE_END()
