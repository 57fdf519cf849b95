#include "connectors/mtn_momo/mtn_momo.hpp"

#include "tests/connectors/raw_server.hpp"
#include "tests/connectors/wallet_rail.hpp"

#include <atomic>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(mtn_momo_test)

namespace {
MtnMomoSettings access(const std::string& url, const std::string& user, const Secret& key) {
  MtnMomoSettings settings;
  settings.base_url = url;
  settings.collection = settings.disbursement = {key, user, key};
  return settings;
}

struct Fixture : SandboxOperators {
  WalletRail rail{"mtn_momo", access(sandbox.url() + "/mtn", user, key)};
};

HttpResponse said(int status, std::string body) {
  HttpResponse r;
  r.kind = HttpResponse::Kind::answered;
  r.status = status;
  r.body = std::move(body);
  return r;
}
const std::string token = R"({"access_token":"T1","token_type":"access_token","expires_in":3600})";
std::string refusal(int status, const std::string& body) {
  return "HTTP/1.1 " + std::to_string(status) + " No\r\nContent-Length: " + std::to_string(body.size()) +
         "\r\n\r\n" + body;
}
const std::string accepted = "HTTP/1.1 202 Accepted\r\nContent-Length: 0\r\n\r\n";
bool for_token(const std::string& head) { return head.find("/token/ ") != std::string::npos; }
/// Reads a header of a request.
std::string header(const std::string& head, const std::string& name) {
  const auto at = head.find("\r\n" + name + ": ");
  if (at == std::string::npos) return {};
  const auto from = at + name.size() + 4;
  return head.substr(from, head.find("\r\n", from) - from);
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_customer_pays_and_a_customer_is_paid, Fixture) {
  for (const auto kind :
       {OrderKind::collection, OrderKind::payout, OrderKind::reversal, OrderKind::repayment}) {
    const auto payment = wallet_payment("PAID" + std::to_string(static_cast<int>(kind)), kind);
    BOOST_TEST(rail.inquire(payment).outcome == Outcome::not_found);
    BOOST_TEST(rail.send(payment).outcome == Outcome::accepted);
    const auto found = rail.inquire(payment);
    BOOST_TEST(found.outcome == Outcome::completed);
    BOOST_TEST(!found.bank_reference.empty());
    BOOST_TEST(rail.send(payment, 2).outcome == Outcome::accepted);  // 409: it is there already
    BOOST_TEST(executed(payment) == 1);
  }
  const std::lock_guard lock(rail.mutex);
  BOOST_TEST(rail.calls.at(1).operation == "send");
  BOOST_TEST(rail.calls.at(1).http_status == 202);
}

BOOST_FIXTURE_TEST_CASE(each_failure_of_a_customer_is_a_refusal_by_name, Fixture) {
  struct Case {
    OrderKind kind;
    std::uint64_t phone;
    const char* code;
    bool elsewhere = false;
  };
  constexpr auto in = OrderKind::collection, out = OrderKind::payout;
  int n = 0;
  for (const Case& c :
       {Case{in, 233'241'299'100, "NOT_ENOUGH_FUNDS"}, Case{in, 233'241'299'200, "PAYMENT_NOT_APPROVED"},
        Case{in, 233'241'299'300, "PAYER_LIMIT_REACHED"}, Case{in, 233'241'299'400, "PAYER_NOT_FOUND", true},
        Case{in, 233'241'299'500, "EXPIRED"}, Case{in, 233'241'299'600, "APPROVAL_REJECTED"},
        Case{in, 233'241'299'700, "SERVICE_UNAVAILABLE", true},
        Case{out, 233'241'299'400, "PAYEE_NOT_FOUND", true},
        Case{in, 46'733'123'450, "INTERNAL_PROCESSING_ERROR"},
        Case{in, 46'733'123'455, "PAYER_NOT_FOUND", true}, Case{out, 46'733'123'455, "NOT_ENOUGH_FUNDS"},
        Case{in, 46'733'123'460, "INVALID_CURRENCY"},
        Case{in, 46'733'123'463, "COULD_NOT_PERFORM_TRANSACTION"}}) {
    const auto payment = wallet_payment("NO" + std::to_string(++n), c.kind, c.phone);
    const auto answer = rail.settle(payment);
    BOOST_TEST(answer.outcome == Outcome::rejected, c.code << " -> " << answer.outcome);
    BOOST_TEST(answer.code == c.code);
    BOOST_TEST(answer.try_elsewhere == c.elsewhere, c.code);
    BOOST_TEST(executed(payment) == 0);
  }
}

BOOST_FIXTURE_TEST_CASE(a_customer_who_takes_time_is_waited_for, Fixture) {
  const auto payment = wallet_payment("SLOW", OrderKind::collection, 233'241'299'001);
  BOOST_TEST(rail.send(payment).outcome == Outcome::accepted);
  BOOST_TEST(rail.inquire(payment).outcome == Outcome::accepted);
  BOOST_TEST(rail.settle(payment).outcome == Outcome::completed);
  const auto delayed = wallet_payment("DELAYED", OrderKind::collection, 46'733'123'454);
  BOOST_TEST(rail.send(delayed).outcome == Outcome::accepted);
  BOOST_TEST(rail.inquire(delayed).outcome == Outcome::accepted);
}

BOOST_FIXTURE_TEST_CASE(a_payment_whose_answer_is_lost_is_found_and_made_once, Fixture) {
  BOOST_TEST(rail.settle(wallet_payment("FIRST")).outcome == Outcome::completed);  // so that there is a token
  const auto paid = wallet_payment("LOST"), never = wallet_payment("GONE");
  fault(R"({"kind":"drop_answer","count":1,"bank":"MTN-GH"})");
  BOOST_TEST(rail.send(paid).outcome == Outcome::unknown);
  BOOST_TEST(rail.inquire(paid).outcome == Outcome::completed);
  fault(R"({"kind":"drop_before","count":1})");
  BOOST_TEST(rail.send(never).outcome == Outcome::unknown);
  BOOST_TEST(rail.inquire(never).outcome == Outcome::not_found);
  BOOST_TEST(rail.send(never, 2).outcome == Outcome::accepted);
  BOOST_TEST(rail.inquire(never).outcome == Outcome::completed);
  for (const auto& payment : {paid, never}) BOOST_TEST(executed(payment) == 1);
  fault(R"({"kind":"error","count":1,"status":503})");
  BOOST_TEST(rail.send(wallet_payment("CLOSED")).code == "http_503");
  fault(R"({"kind":"error","count":1,"op":"INQUIRY"})");
  BOOST_TEST(rail.inquire(paid).outcome == Outcome::unknown);
}

BOOST_FIXTURE_TEST_CASE(an_operator_that_delivers_twice_pays_once, Fixture) {
  const auto payment = wallet_payment("TWICE", OrderKind::payout, 233'241'299'800);
  BOOST_TEST(rail.send(payment).outcome == Outcome::accepted);
  BOOST_TEST(rail.inquire(payment).outcome == Outcome::completed);
  BOOST_TEST(executed(payment) == 1);
}

BOOST_AUTO_TEST_CASE(the_token_is_shared_renewed_once_and_the_payment_keeps_its_reference) {
  std::mutex mutex;
  std::vector<std::string> heads;
  std::atomic<int> tokens = 0;
  RawServer mtn([&](int, int, const std::string& head) -> std::optional<std::string> {
    if (for_token(head)) {
      ++tokens;
      return RawServer::ok(R"({"access_token":"T)" + std::to_string(tokens) + R"(","expires_in":"3600"})");
    }
    const std::lock_guard lock(mutex);
    heads.push_back(head);
    return header(head, "Authorization") == "Bearer T1" && heads.size() > 2 ? refusal(401, "") : accepted;
  });
  WalletRail rail("mtn_momo", access(mtn.url(), "u", Secret("", "k")));
  for (int i = 0; i < 2; ++i) BOOST_TEST(rail.send(wallet_payment("A")).outcome == Outcome::accepted);
  BOOST_TEST(tokens == 1);
  BOOST_TEST(rail.send(wallet_payment("A")).outcome == Outcome::accepted);
  BOOST_TEST(tokens == 2);
  const std::lock_guard lock(mutex);
  BOOST_REQUIRE(heads.size() == 4U);
  for (const auto& head : heads)
    BOOST_TEST(header(head, "X-Reference-Id") == header(heads.front(), "X-Reference-Id"));
  BOOST_TEST(header(heads.back(), "Authorization") == "Bearer T2");
}

BOOST_AUTO_TEST_CASE(without_a_token_nothing_of_the_payment_leaves) {
  std::atomic<int> payments = 0;
  RawServer mtn([&](int, int, const std::string& head) -> std::optional<std::string> {
    if (for_token(head)) return refusal(401, R"({"error":"login_failed"})");
    ++payments;
    return accepted;
  });
  WalletRail rail("mtn_momo", access(mtn.url(), "u", Secret("", "k")));
  const auto sent = rail.send(wallet_payment("A"));
  BOOST_TEST(sent.outcome == Outcome::not_sent);
  BOOST_TEST(sent.code == "token_http_401");
  BOOST_TEST(rail.inquire(wallet_payment("A")).outcome == Outcome::unknown);
  BOOST_TEST(payments == 0);
  WalletRail nobody("mtn_momo",
                    access("http://127.0.0.1:" + std::to_string(closed_port()), "u", Secret("", "k")));
  BOOST_TEST(nobody.send(wallet_payment("A")).outcome == Outcome::not_sent);
  BOOST_TEST(nobody.send(wallet_payment("A")).code == "connection_refused");
}

BOOST_AUTO_TEST_CASE(a_key_that_is_refused_twice_is_not_tried_again) {
  std::atomic<int> payments = 0;
  RawServer mtn([&](int, int, const std::string& head) -> std::optional<std::string> {
    if (for_token(head)) return RawServer::ok(token);
    ++payments;
    return refusal(401, "");
  });
  WalletRail rail("mtn_momo", access(mtn.url(), "u", Secret("", "k")));
  const auto sent = rail.send(wallet_payment("A"));
  BOOST_TEST(sent.outcome == Outcome::not_sent);
  BOOST_TEST(sent.code == "http_401");
  BOOST_TEST(payments == 2);
}

BOOST_AUTO_TEST_CASE(a_token_that_comes_too_late_lets_no_payment_leave) {
  std::atomic<int> payments = 0;
  RawServer mtn([&](int, int, const std::string& head) -> std::optional<std::string> {
    if (for_token(head)) return RawServer::ok(token);
    ++payments;
    return accepted;
  });
  WalletRail rail("mtn_momo", access(mtn.url(), "u", Secret("", "k")));
  const auto sent = rail.send(wallet_payment("A"), 1, WalletRail::in(-60s));  // the process stood still
  BOOST_TEST(sent.outcome == Outcome::not_sent);
  BOOST_TEST(sent.code == "queue_timeout");
  BOOST_TEST(payments == 0);
}

BOOST_AUTO_TEST_CASE(the_wire_carries_what_mtn_asks) {
  std::string head;
  RawServer mtn([&](int, int, const std::string& request) -> std::optional<std::string> {
    if (for_token(request)) return RawServer::ok(token);
    head = request;
    return accepted;
  });
  auto settings = access(mtn.url() + "/api", "u", Secret("", "k"));
  settings.target_environment = "mtnghana";
  WalletRail rail("mtn_momo", settings);
  auto payment = wallet_payment("WIRE");
  payment.order.purpose = "Facture n° 7 de l'Élan";
  rail.callbacks = "http://127.0.0.1:1/api/v1/callbacks";
  BOOST_TEST(rail.send(payment).outcome == Outcome::accepted);
  BOOST_TEST(head.starts_with("POST /api/collection/v1_0/requesttopay HTTP/1.1\r\n"));
  BOOST_TEST(header(head, "X-Target-Environment") == "mtnghana");
  BOOST_TEST(header(head, "Ocp-Apim-Subscription-Key") == "k");
  BOOST_TEST(header(head, "Authorization") == "Bearer T1");
  BOOST_TEST(header(head, "X-Reference-Id") == to_string(MtnMomo::reference_id(payment.reference)));
  BOOST_TEST(header(head, "X-Callback-Url") ==
             rail.callbacks + '/' + payment.id.text() + '/' + payment.reference);
  BOOST_TEST(head.ends_with(R"({"amount":"150.25","currency":"GHS","externalId":")" + payment.reference +
                            R"(","payer":{"partyIdType":"MSISDN","partyId":"233241234567"},)" +
                            R"("payerMessage":"Facture n 7 de lelan","payeeNote":"Facture n 7 de lelan"})"),
             head);
}

BOOST_AUTO_TEST_CASE(a_reference_gives_one_uuid_of_version_4) {
  const auto id = to_string(MtnMomo::reference_id("ST738KWQKT67N9R1XBZ5WP5Q8QHB"));
  BOOST_TEST(id == to_string(MtnMomo::reference_id("ST738KWQKT67N9R1XBZ5WP5Q8QHB")));
  BOOST_TEST(id != to_string(MtnMomo::reference_id("ST738KWQKT67N9R1XBZ5WP5Q8QHC")));
  BOOST_TEST(id.at(14) == '4');
  BOOST_TEST(std::string("89ab").find(id.at(19)) != std::string::npos);
}

BOOST_AUTO_TEST_CASE(francs_have_no_decimals) {
  auto payment = wallet_payment("XOF", OrderKind::payout, 2'250'501'020'304);
  payment.order.amount = {1500, *currency_from("XOF")};
  BOOST_TEST(MtnMomo::encode(payment).starts_with(R"({"amount":"1500","currency":"XOF")"));
  BOOST_TEST(MtnMomo::encode(payment).find(R"("payee":{"partyIdType":"MSISDN","partyId":"2250501020304"})") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(only_a_clear_answer_to_a_payment_is_a_verdict) {
  struct Case {
    int status;
    const char* body;
    Outcome outcome;
    const char* code;
  };
  for (const Case& c : {
           Case{202, "", Outcome::accepted, ""},
           Case{409, R"({"code":"RESOURCE_ALREADY_EXIST","message":"Duplicated"})", Outcome::accepted, ""},
           Case{409, R"({"code":"OTHER"})", Outcome::unknown, "http_409"},
           Case{409, "", Outcome::unknown, "http_409"},
           Case{400, "", Outcome::rejected, "http_400"},
           Case{400, R"({"code":"BAD","message":"m"})", Outcome::rejected, "BAD"},
           Case{400, "<html>", Outcome::unknown, "http_400"},
           Case{401, "", Outcome::not_sent, "http_401"},
           Case{403, R"({"statusCode":403})", Outcome::not_sent, "http_403"},
           Case{429, "", Outcome::not_sent, "http_429"},
           Case{500, R"({"code":"PAYEE_NOT_FOUND"})", Outcome::rejected, "PAYEE_NOT_FOUND"},
           Case{500, R"({"code":"INVALID_CURRENCY"})", Outcome::rejected, "INVALID_CURRENCY"},
           Case{500, R"({"code":"INTERNAL_PROCESSING_ERROR"})", Outcome::unknown, "http_500"},
           Case{500, "", Outcome::unknown, "http_500"},
           Case{503, R"({"code":"SERVICE_UNAVAILABLE"})", Outcome::unknown, "http_503"},
           Case{503, R"({"code":"PAYEE_NOT_FOUND"})", Outcome::unknown, "http_503"},
           Case{200, "{}", Outcome::unknown, "http_200"},
           Case{404, R"({"code":"RESOURCE_NOT_FOUND"})", Outcome::unknown, "http_404"},
       }) {
    const auto answer =
        MtnMomo::read_send(said(c.status, c.body), OrderKind::collection, MtnMomo::usual_codes());
    BOOST_TEST(answer.outcome == c.outcome, c.status << ' ' << c.body << " -> " << answer.outcome);
    BOOST_TEST(answer.code == c.code, c.status << ' ' << c.body << " -> " << answer.code);
  }
}

BOOST_AUTO_TEST_CASE(an_inquiry_reads_each_state_and_reason_in_both_of_mtns_forms) {
  const auto payment = wallet_payment("ASK");
  const auto state = [&](const std::string& status, const std::string& more = "",
                         const std::string& amount = R"("150.25")") {
    return R"({"amount":)" + amount + R"(,"currency":"GHS","externalId":")" + payment.reference +
           R"(","status":")" + status + '"' + more + '}';
  };
  struct Case {
    int status;
    std::string body;
    Outcome outcome;
    std::string code;
    bool elsewhere = false;
  };
  const std::vector<Case> cases{
      {200, state("SUCCESSFUL", R"(,"financialTransactionId":363440463)"), Outcome::completed, ""},
      {200, state("SUCCESSFUL", "", "150.25"), Outcome::completed, ""},
      {200, state("SUCCESSFUL", "", R"("150.250")"), Outcome::completed, ""},
      {200, state("SUCCESSFUL", "", R"("150.26")"), Outcome::unknown, "wrong_amount"},
      {200, state("SUCCESSFUL", "", R"("15025")"), Outcome::unknown, "wrong_amount"},
      {200, R"({"externalId":"ST9","amount":"150.25","currency":"GHS","status":"SUCCESSFUL"})",
       Outcome::unknown, "wrong_reference"},
      {200, state("PENDING"), Outcome::accepted, ""},
      {200, state("CREATED"), Outcome::accepted, ""},
      {200, state("ONGOING"), Outcome::accepted, ""},
      {200, state("TIMEOUT"), Outcome::unknown, "unknown_status"},
      {200, state("REJECTED"), Outcome::unknown, "unknown_status"},
      {200, state("FAILED"), Outcome::rejected, "FAILED"},
      {200, state("FAILED", R"(,"reason":"APPROVAL_REJECTED")"), Outcome::rejected, "APPROVAL_REJECTED"},
      {200, state("FAILED", R"(,"reason":{"code":"EXPIRED","message":"late"})"), Outcome::rejected,
       "EXPIRED"},
      {200, state("FAILED", R"(,"reason":"PAYER_NOT_FOUND")"), Outcome::rejected, "PAYER_NOT_FOUND", true},
      {200, state("FAILED", R"(,"reason":{"code":"PAYEE_NOT_FOUND"})"), Outcome::rejected, "PAYEE_NOT_FOUND",
       true},
      {200, state("FAILED", R"(,"reason":"INTERNAL_PROCESSING_ERROR")"), Outcome::rejected,
       "INTERNAL_PROCESSING_ERROR"},
      {200, state("FAILED", R"(,"reason":"PAYER_DELAYED")"), Outcome::unknown, "PAYER_DELAYED"},
      {200, state("FAILED", R"(,"status":"SUCCESSFUL")"), Outcome::unknown, "http_200"},
      {200, "{}", Outcome::unknown, "http_200"},
      {200, "", Outcome::unknown, "http_200"},
      {404, R"({"code":"RESOURCE_NOT_FOUND","message":"Requested resource was not found."})",
       Outcome::not_found, "RESOURCE_NOT_FOUND"},
      {404, "", Outcome::unknown, "http_404"},
      {404, "<html>not found</html>", Outcome::unknown, "http_404"},
      {401, "", Outcome::unknown, "http_401"},
      {500, R"({"code":"PAYEE_NOT_FOUND"})", Outcome::unknown, "http_500"},
  };
  for (const Case& c : cases) {
    const auto answer = MtnMomo::read_inquiry(said(c.status, c.body), payment, MtnMomo::usual_codes());
    BOOST_TEST(answer.outcome == c.outcome, c.status << ' ' << c.body << " -> " << answer.outcome);
    BOOST_TEST(answer.code == c.code, c.status << ' ' << c.body << " -> " << answer.code);
    BOOST_TEST((answer.outcome == Outcome::rejected && answer.try_elsewhere) == c.elsewhere, c.body);
  }
}

BOOST_AUTO_TEST_CASE(settings_that_cannot_work_are_refused) {
  const auto good = access("https://proxy.momoapi.mtn.com", "user", Secret("", "k"));
  const auto wrong = [](const MtnMomoSettings& s) {
    return s.problems("b1", Environment::production).size();
  };
  BOOST_TEST(wrong(good) == 0U);
  for (const auto& spoil : std::vector<std::function<void(MtnMomoSettings&)>>{
           [](auto& s) { s.base_url += '/'; }, [](auto& s) { s.base_url = "http://10.0.0.1"; },
           [](auto& s) { s.target_environment = ""; }, [](auto& s) { s.collection.user = "a\nb"; },
           [](auto& s) { s.disbursement.key = {}; }, [](auto& s) { s.callback_url = "https://x/"; }}) {
    auto settings = good;
    spoil(settings);
    BOOST_TEST(wrong(settings) == 1U);
  }
}

BOOST_FIXTURE_TEST_CASE(a_code_about_our_api_user_ends_no_payment, Fixture) {
  for (const auto& [phone, code] : {std::pair<std::uint64_t, std::string>(46'733'123'458, "NOT_ALLOWED"),
                                    {46'733'123'459, "NOT_ALLOWED_TARGET_ENVIRONMENT"},
                                    {46'733'123'460, "INVALID_CALLBACK_URL_HOST"}}) {
    const auto payment = wallet_payment("US" + std::to_string(phone), OrderKind::payout, phone);
    for (const int attempt : {1, 2}) {
      const auto answer = rail.send(payment, attempt);
      BOOST_TEST(answer.outcome == Outcome::not_sent, code);
      BOOST_TEST(answer.code == code);
      BOOST_TEST(answer.about_us, code);
    }
    const auto asked =
        MtnMomo::read_inquiry(said(500, R"({"code":")" + code + "\"}"), payment, MtnMomo::usual_codes());
    BOOST_TEST(asked.outcome == Outcome::unknown, code);
    BOOST_TEST(asked.about_us, code);
  }
  BOOST_TEST(!rail.send(wallet_payment("CURRENCY", OrderKind::payout, 46'733'123'461)).about_us);
}

namespace {
/// What the connector makes of a payment that MTN calls FAILED.
RailAnswer failed_with(const std::string& reason, OrderKind kind, std::vector<std::string> codes = {}) {
  RawServer mtn([&](int, int, const std::string& head) {
    return RawServer::ok(for_token(head)
                             ? token
                             : R"({"amount":"150.25","currency":"GHS","status":"FAILED","reason":")" +
                                   reason + "\"}");
  });
  auto settings = access(mtn.url(), "u", Secret("", "k"));
  settings.codes = std::move(codes);
  return WalletRail("mtn_momo", settings).inquire(wallet_payment("A", kind));
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_reason_means_one_thing_for_a_collection_and_another_for_a_payout) {
  struct Case {
    const char *reason, *of_collection, *of_payout;
  };
  for (const Case& c : {Case{"LOW_BALANCE_OR_PAYEE_LIMIT_REACHED_OR_NOT_ALLOWED", "no_funds", ""},
                        {"NOT_ENOUGH_FUNDS", "no_funds", ""},
                        {"PAYER_LIMIT_REACHED", "limit", ""},
                        {"COULD_NOT_PERFORM_TRANSACTION", "not_approved_in_time", ""},
                        {"PAYEE_NOT_FOUND", "no_wallet", "no_wallet"}}) {
    const auto collected = failed_with(c.reason, OrderKind::collection),
               paid = failed_with(c.reason, OrderKind::payout);
    BOOST_TEST((collected.outcome == Outcome::rejected && paid.outcome == Outcome::rejected), c.reason);
    BOOST_TEST(to_string(collected.decline) == c.of_collection);
    BOOST_TEST(to_string(paid.decline) == c.of_payout);
  }
  BOOST_TEST(failed_with("NOT_ENOUGH_FUNDS", OrderKind::payout).detail.starts_with("our own account"));
}

BOOST_AUTO_TEST_CASE(the_setting_codes_changes_a_reason_or_an_error_but_never_makes_a_failure_a_payment) {
  constexpr auto out = OrderKind::payout;
  BOOST_TEST(failed_with("NOT_ENOUGH_FUNDS", out, {"NOT_ENOUGH_FUNDS=elsewhere"}).try_elsewhere);
  BOOST_TEST(failed_with("X", out, {"X=completed"}).outcome == Outcome::unknown);
  BOOST_TEST(failed_with("X", out, {"X=not_found"}).outcome == Outcome::unknown);
  const auto send = [](const std::string& change) {
    return MtnMomo::read_send(said(500, R"({"code":"X"})"), out,
                              *changed_codes(MtnMomo::usual_codes(), {change}))
        .outcome;
  };
  BOOST_TEST(send("500:X=rejected") == Outcome::rejected);
  BOOST_TEST(send("X=rejected") == Outcome::unknown);  // about the reason alone
  BOOST_TEST(send("500:X=completed") == Outcome::unknown);
}

BOOST_FIXTURE_TEST_CASE(a_product_without_keys_is_not_offered, Fixture) {
  const auto& type = connector_type("mtn_momo");
  auto shop = access(sandbox.url() + "/mtn", user, key), employer = shop;
  shop.disbursement = employer.collection = {};
  for (const auto& one : {shop, employer}) BOOST_TEST(one.problems("b1", Environment::development).empty());
  BOOST_TEST((type.services(shop).collects && !type.services(shop).pays));
  BOOST_TEST((!type.services(employer).collects && type.services(employer).pays));
  WalletRail collecting("mtn_momo", shop);
  BOOST_TEST(collecting.settle(wallet_payment("IN")).outcome == Outcome::completed);
  const auto left_over = wallet_payment("OUT", OrderKind::payout);
  BOOST_TEST(collecting.send(left_over).outcome == Outcome::not_sent);
  BOOST_TEST(collecting.inquire(left_over).outcome == Outcome::unknown);
  shop.collection = {};
  BOOST_TEST(shop.problems("b1", Environment::development).size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
