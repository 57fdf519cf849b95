// Payments over operators at the API: what is read from a request, how each wrong field is named, and what
// the answers say. The books behind it are simple; tests/e2e/wallets/payments_test.cpp has the whole way.
#include "domain/settlements/kinds.hpp"
#include "domain/wallets/payment_route.hpp"
#include "http/json/json_in_payment.hpp"
#include "tests/http/house_impl.hpp"

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(payments_test)

namespace {
constexpr const char* account = "acc_01m7z0srmefht84rpzfx6trkvh";

struct Payments : House {
  static Json good() {
    return {{"type", "collect"},
            {"amount", "12.50"},
            {"currency", "GHS"},
            {"payer_msisdn", "+233 24 123 4567"},
            {"account", account}};
  }
  httplib::Result initiate(const Json& body, const std::string& key = "k", httplib::Headers headers = {}) {
    return post("/api/v1/payments/initiate", body.dump(), key, std::move(headers));
  }
  Json got(const std::string& path) {
    const auto result = http->Get("/api/v1/" + path);
    BOOST_REQUIRE(result);
    BOOST_REQUIRE_MESSAGE(result->status == 200, path << ": " << result->body);
    return Json::parse(result->body);
  }
  /// Pointers of all errors.
  static std::set<std::string> wrong(const httplib::Result& result) {
    std::set<std::string> fields;
    const auto body = Json::parse(result->body);
    for (const auto& error : body.at("errors")) fields.insert(error.at("pointer").get<std::string>());
    return fields;
  }
  const Settlement& recorded() const { return books->settlements.begin()->second; }
};
using Fields = std::set<std::string>;
}  // namespace

BOOST_FIXTURE_TEST_SUITE(at_the_api, Payments)

BOOST_AUTO_TEST_CASE(a_payment_is_answered_with_its_links_and_the_same_key_gets_the_same_answer) {
  auto body = good();
  body["reference"] = "invoice 7";
  body["device"] = "phone-1";
  body["metadata"] = {{"shop", 3}};
  const auto first = initiate(body);
  BOOST_REQUIRE_MESSAGE(first->status == 202, first->body);
  const auto payment = Json::parse(first->body);
  BOOST_TEST(payment.at("status") == "INITIATED");
  BOOST_TEST(payment.at("payer_msisdn") == "+233241234567");
  BOOST_TEST(payment.at("metadata").at("device") == "phone-1");
  BOOST_TEST(first->get_header_value("Location") == payment.at("links").at("self").get<std::string>());
  const auto again = initiate(body);
  BOOST_TEST(again->body == first->body);
  BOOST_TEST(again->get_header_value("Idempotent-Replayed") == "true");
  body["device"] = "phone-2";
  BOOST_TEST(initiate(body)->status == 409);
  BOOST_TEST(initiate(good(), "")->status == 400);

  const Settlement& s = recorded();
  BOOST_TEST(to_string(s.order.kind()) == "collection");
  BOOST_TEST(named_account(s.order).text() == account);
  BOOST_TEST(s.order.obligation_id == "invoice 7");
  BOOST_TEST(s.order.amount.minor == 1'250);
}

BOOST_AUTO_TEST_CASE(each_wrong_field_of_a_payment_is_named) {
  BOOST_TEST(wrong(initiate(Json::object())) == (Fields{"/type", "/amount", "/currency"}),
             boost::test_tools::per_element());
  const struct {
    const char* field;
    Json value;
  } cases[] = {{"type", "steal"},
               {"amount", "-1"},
               {"amount", "1.234"},
               {"amount", "0"},
               {"currency", "GHC"},
               {"payer_msisdn", "0241"},
               {"payer_msisdn", 7},
               {"payer_msisdn", "+999123"},
               {"account", "set_1"},
               {"reference", ""},
               {"description", "\n"},
               {"device", std::string(65, 'x')},
               {"metadata", "no"},
               {"payer_operator", "mtn"},
               {"payee_msisdn", "+233201234567"},
               {"payee_operator", "AT-GH"},
               {"colour", "red"}};
  for (const auto& [field, value] : cases) {
    auto body = good();
    body[field] = value;
    const auto refused = initiate(body);
    BOOST_TEST(refused->status == 422, field << ": " << refused->body);
    BOOST_TEST(wrong(refused).contains(std::string("/") + field), field << ": " << refused->body);
  }
  auto body = good();
  body["metadata"] = {{"device", "hidden"}};
  BOOST_TEST(wrong(initiate(body)).contains("/metadata/device"));
  BOOST_TEST(books->settlements.empty());
}

BOOST_AUTO_TEST_CASE(each_type_needs_its_own_fields) {
  const auto missing = [&](const char* type) {
    return wrong(initiate({{"type", type}, {"amount", "1"}, {"currency", "GHS"}}));
  };
  BOOST_TEST(missing("collect") == (Fields{"/payer_msisdn", "/account"}), boost::test_tools::per_element());
  BOOST_TEST(missing("disburse") == (Fields{"/payee_msisdn", "/account"}), boost::test_tools::per_element());
  BOOST_TEST(missing("transfer") == (Fields{"/payer_msisdn", "/payee_msisdn"}),
             boost::test_tools::per_element());
  const auto same = initiate({{"type", "transfer"},
                              {"amount", "1"},
                              {"currency", "GHS"},
                              {"payer_msisdn", "+233241234567"},
                              {"payee_msisdn", "00233 24 123 4567"}});
  check_problem(same, 422, "same_bank", "/payee_msisdn");
}

BOOST_AUTO_TEST_CASE(a_payment_that_fails_at_once_is_an_error_with_its_id) {
  auto body = good();
  body["amount"] = "20000";
  const auto failed = initiate(body);
  check_problem(failed, 422, "insufficient_funds", "/amount");
  const std::string id = Json::parse(failed->body).at("existing");
  BOOST_TEST(got("payments/" + id).at("status") == "FAILED");
}

BOOST_AUTO_TEST_CASE(a_client_that_waits_gets_the_final_state) {
  const auto paid = initiate(good(), "k", {{"Prefer", "wait=5"}});
  BOOST_REQUIRE_MESSAGE(paid->status == 200, paid->body);
  BOOST_TEST(paid->get_header_value("Preference-Applied") == "wait=5");
  const auto payment = Json::parse(paid->body);
  BOOST_TEST(payment.at("status") == "CONFIRMED");
  BOOST_TEST(payment.at("legs").size() == 1U);
  BOOST_TEST(payment.at("legs")[0].at("operator_reference") == "BANK-1");
}

BOOST_AUTO_TEST_CASE(a_client_waits_on_for_a_try_that_the_database_shows_before_the_intake_knows_it) {
  const auto try_again = [&](SettlementId id) {
    Settlement next = books->settlements.at(id);
    next.id = SettlementId{books->fresh()};
    next.order.parent = id;
    books->settlements.at(id).status = Status::FAILED;
    books->settlements[next.id] = next;
    return next.id;
  };
  SettlementId second, third;
  bool intake_knows_the_third = false;
  books->on_await = [&](SettlementId id) -> SettlementFound {
    if (id == third)
      return intake_knows_the_third ? SettlementFound{true, books->complete(id)} : SettlementFound{};
    if (id == second) {
      intake_knows_the_third = true;  // The second try's actor tells the intake before it ends.
    } else {
      second = try_again(id);
      third = try_again(second);
    }
    return {true, books->settlements.at(id)};
  };
  const auto paid = initiate(good(), "k", {{"Prefer", "wait=5"}});
  BOOST_TEST(paid->status == 200, paid->body);
  BOOST_TEST(Json::parse(paid->body).at("status") == "CONFIRMED");
  BOOST_TEST(Json::parse(paid->body).at("legs").size() == 3U);
}

BOOST_AUTO_TEST_CASE(a_payment_is_followed_by_its_id) {
  const std::string id = Json::parse(initiate(good())->body).at("id");
  const auto status = got("payments/" + id + "/status");
  BOOST_TEST(status.at("status") == "PROCESSING");
  BOOST_TEST(status.at("final") == false);
  BOOST_TEST(got("payments/" + id + "/timeline").at("data").size() == 1U);
  for (const char* below : {"", "/status", "/timeline", "/routing"})
    BOOST_TEST(http->Get("/api/v1/payments/" + std::string(account) + below)->status == 404);
}

BOOST_AUTO_TEST_CASE(what_has_left_is_not_cancelled_and_the_answer_names_its_state) {
  const std::string id = Json::parse(initiate(good())->body).at("id");
  const auto late = post("/api/v1/payments/" + id + "/cancel", R"({"reason":"by mistake"})", "");
  check_problem(late, 409, "illegal_transition", "path:id");
  BOOST_TEST(Json::parse(late->body).at("detail").get<std::string>().find("PROCESSING") != std::string::npos,
             late->body);
  BOOST_TEST(post("/api/v1/payments/" + id + "/cancel", R"({"reason":7})", "")->status == 422);
  {
    const std::lock_guard lock(books->mutex);
    books->settlements.begin()->second.status = Status::PENDING;
  }
  const auto cancelled = post("/api/v1/payments/" + id + "/cancel", R"({"reason":"by mistake"})", "");
  BOOST_REQUIRE_MESSAGE(cancelled->status == 200, cancelled->body);
  BOOST_TEST(Json::parse(cancelled->body).at("status") == "CANCELLED");
}

BOOST_AUTO_TEST_CASE(a_refund_names_its_payment) {
  const std::string id = Json::parse(initiate(good(), "k", {{"Prefer", "wait=5"}})->body).at("id");
  const auto path = "/api/v1/payments/" + id + "/refund";
  const auto back = post(path, R"({"amount":"2","currency":"GHS","reason":"broken"})", "r");
  BOOST_REQUIRE_MESSAGE(back->status == 202, back->body);
  BOOST_TEST(Json::parse(back->body).at("refund_of") == id);
  BOOST_TEST(back->get_header_value("Location") == "/api/v1/payments/" + id);
  BOOST_TEST(post(path, R"({"amount":"2"})", "r2")->status == 422);
  BOOST_TEST(post(path, "{}", "")->status == 400);
}

BOOST_AUTO_TEST_CASE(every_filter_of_the_payments_reaches_the_search) {
  initiate(good());
  const auto page =
      got("payments?payer_msisdn=%2B233241234567&payee_msisdn=00233201234567&msisdn=%2B233241234568&operator="
          "MTN-GH&"
          "currency=GHS&reference=invoice%207&account=" +
          std::string(account) + "&created_from=2026-12-17&created_to=2026-12-17");
  BOOST_TEST(page.at("data").size() == 1U);
  const auto& asked = books->last_payments;
  BOOST_TEST(asked.payer.text() == "+233241234567");
  BOOST_TEST(asked.payee.text() == "+233201234567");
  BOOST_TEST(asked.either.text() == "+233241234568");
  BOOST_TEST(asked.operator_code == "MTN-GH");
  BOOST_TEST(asked.reference == "invoice 7");
  BOOST_TEST(asked.account.text() == account);
  BOOST_TEST(rfc3339(asked.filter.created.to) == "2026-12-18T00:00:00.000000Z");
  for (const char* bad :
       {"payer_msisdn=1", "operator=mtn", "account=x", "currency=x", "created_from=x", "colour=red"}) {
    const auto refused = http->Get("/api/v1/payments?" + std::string(bad));
    BOOST_TEST(refused->status == 422, bad);
    BOOST_TEST(wrong(refused).contains('?' + std::string(bad, std::string_view(bad).find('='))),
               refused->body);
  }
}

BOOST_AUTO_TEST_CASE(a_route_is_explained_and_compared_with_other_weights) {
  const Currency ghs = *currency_from("GHS");
  // "near" fits the number, "cheap" costs nothing.
  RouteChoice choice{.amount = {1'000, ghs}, .collects = true};
  choice.ways = {{.connector = "near", .operator_code = "MTN-GH", .number = 1000, .cost = 50},
                 {.connector = "cheap", .operator_code = "AT-GH", .number = 0, .cost = 0}};
  choice.choose();
  {
    const std::lock_guard lock(books->mutex);
    books->way = explained(choice);
  }
  const std::string id = Json::parse(initiate(good())->body).at("id");
  const auto explained = got("payments/" + id + "/routing").at("data").at(0);
  BOOST_TEST(explained.at("confirmed") == true);
  BOOST_TEST(explained.at("choice").at("connector") == "near");
  BOOST_TEST(explained.at("choice").at("ways").size() == 2U);

  const auto ask = [&](const std::string& weights) {
    return post("/api/v1/routing/what-if", R"({"last":50,"weights":)" + weights + "}", "");
  };
  const auto answer = Json::parse(ask(R"({"number":0,"success":0,"cost":100,"funds":0,"speed":0})")->body);
  BOOST_TEST(answer.at("payments") == 1);
  BOOST_TEST(answer.at("changed") == 1);
  BOOST_TEST(answer.at("unconfirmed") == 0);
  BOOST_TEST(answer.at("examples").at(0).at("after").at("connector") == "cheap");
  BOOST_TEST(wrong(ask("{}")).contains("/weights/number"));
  BOOST_TEST(wrong(ask(R"({"number":0,"success":0,"cost":0,"funds":0,"speed":0})")).contains("/weights"));
  BOOST_TEST(
      wrong(ask(R"({"number":1001,"success":0,"cost":0,"funds":0,"speed":0})")).contains("/weights/number"));
}

BOOST_AUTO_TEST_CASE(the_report_of_a_day_is_json_a_file_or_a_page_in_two_languages) {
  const std::string path = "reports/daily/2026-11-19";
  const auto report = got(path + "?zone=Africa/Accra");
  BOOST_TEST(report.at("payments").at(0).at("operator") == "MTN-GH");
  BOOST_TEST(report.at("payments").at(1).at("operator").is_null());
  BOOST_TEST(report.at("accounts").at(0).at("agrees") == true);
  const auto csv = http->Get("/api/v1/" + path + "?format=csv&lang=fr");
  BOOST_TEST(csv->body.find("MTN-GH;encaissement;payé;GHS;3;\"1234,50\";\"1,00\"\r\n") != std::string::npos,
             csv->body);
  const auto page = http->Get("/api/v1/" + path + "?format=html&lang=en");
  BOOST_TEST(page->get_header_value("Content-Type") == "text/html; charset=utf-8");
  BOOST_TEST(page->body.find("<td>money collected</td>") != std::string::npos, page->body);
  BOOST_TEST(page->body.find("<script") == std::string::npos);
  for (const auto& [query, field] : {std::pair("2026-11-31", "path:date"),
                                     {"2026-11-19?zone=Mars/Phobos", "?zone"},
                                     {"2026-11-19?format=pdf", "?format"},
                                     {"2026-11-19?lang=de", "?lang"},
                                     {"2099-01-01", "path:date"}}) {
    const auto refused = http->Get("/api/v1/reports/daily/" + std::string(query));
    BOOST_TEST(refused->status == 422, query);
    BOOST_TEST(wrong(refused).contains(field), refused->body);
  }
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
