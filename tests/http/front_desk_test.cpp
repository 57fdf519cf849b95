// What people at the desk ask: filters, sums, a search for anything, the report of a shift, statements.
#include "http/openapi/openapi.hpp"
#include "tests/http/house_impl.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(front_desk_test)

namespace {
struct AtTheDesk : House {
  httplib::Result get(const std::string& path, const httplib::Headers& headers = {}) {
    auto result = http->Get(path, headers);
    BOOST_REQUIRE(result);
    return result;
  }
  Json found(const std::string& path) {
    const auto result = get(path);
    BOOST_REQUIRE_MESSAGE(result->status == 200, result->body);
    return Json::parse(result->body);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(context, AtTheDesk)

BOOST_AUTO_TEST_CASE(every_filter_of_the_settlements_reaches_the_search) {
  found(
      "/api/v1/"
      "settlements?status=FAILED,ROLLED_BACK&connector=DAKAR&bank=ABIDCIAB&amount_min=100&amount_max=200&"
      "reference=ST1&bank_reference=bp_1&failure_code=expired&created_from=2026-12-17&created_to=2026-12-17&"
      "finalized_from=2026-12-17T06:20Z&in_doubt=true");
  const auto& asked = books->last_search;
  BOOST_TEST(asked.status == "FAILED,ROLLED_BACK");
  BOOST_TEST(asked.connector == "DAKAR");
  BOOST_TEST(asked.bank == "ABIDCIAB");
  BOOST_TEST(asked.amount.of(0).least == 100);
  BOOST_TEST(asked.amount.of(2).most == 20'000);
  BOOST_TEST(asked.reference == "ST1");
  BOOST_TEST(asked.bank_reference == "bp_1");
  BOOST_TEST(asked.failure_code == "expired");
  BOOST_TEST(rfc3339(asked.created.from) == "2026-12-17T00:00:00.000000Z");
  BOOST_TEST(rfc3339(asked.created.to) == "2026-12-18T00:00:00.000000Z");  // the whole day
  BOOST_TEST(rfc3339(asked.finalized.from) == "2026-12-17T06:20:00.000000Z");
  BOOST_TEST(asked.in_doubt);
}

BOOST_AUTO_TEST_CASE(a_filter_that_means_nothing_is_refused_by_name) {
  for (const char* wrong : {"status=FAILED,LOST", "amount=1,5", "amount_min=x", "failure_code=lost", "bank=x",
                            "created_from=yesterday", "finalized_to=2026-02-30", "in_doubt=perhaps"}) {
    const std::string name(wrong, std::string_view(wrong).find('='));
    for (const char* path : {"/api/v1/settlements?", "/api/v1/settlements/summary?"}) {
      const auto refused = get(std::string(path) + wrong);
      BOOST_TEST(refused->status == 422);
      BOOST_TEST(Json::parse(refused->body).at("errors").at(0).at("pointer") == "?" + name);
    }
  }
}

BOOST_AUTO_TEST_CASE(settlements_and_work_lists_have_sums) {
  const auto sums = found("/api/v1/settlements/summary?status=COMPLETED");
  BOOST_TEST(
      sums.dump() ==
      R"({"data":[{"amount":"1200000","count":12,"currency":"XOF","status":"COMPLETED"}],"more":true})");
  for (const char* list : {"unknowns", "fund-locks", "breaks", "held"}) {
    const auto one = found("/api/v1/" + std::string(list) + "/summary?connector=DAKAR&bank=DAKRSNDA");
    BOOST_TEST(
        one.dump() ==
        R"({"amounts":[{"amount":"58425175","count":209,"currency":"XOF"}],"count":209,"more":false})");
    BOOST_TEST(books->last_list.connector == "DAKAR");
    BOOST_TEST(books->last_list.bank == "DAKRSNDA");
  }
}

BOOST_AUTO_TEST_CASE(a_text_is_looked_for_without_the_blanks_around_it) {
  BOOST_TEST(found("/api/v1/find?text=%20%201%20250%20041%20").at("data").at(0).at("title") == "1 250 041");
  for (const std::string& wrong : {std::string(), std::string("%20"), std::string(141, 'x')})
    BOOST_TEST(get("/api/v1/find?text=" + wrong)->status == 422);
}

BOOST_AUTO_TEST_CASE(the_report_of_a_shift_says_what_ended_what_is_open_and_who_decided) {
  {
    const std::lock_guard lock(books->mutex);
    books->note("action.approved", "set_x", R"({"by":"kofi"})");
    books->note("break.noted", "set_x", R"({"text":"called them"})");
    books->note("incident.opened", "", "{}");
  }
  const auto report = found("/api/v1/report?since=2026-12-17T06:00&until=2026-12-17T14:00");
  BOOST_TEST(report.at("since") == "2026-12-17T06:00:00.000000Z");
  const auto& dakar = report.at("payments").at(0);
  BOOST_TEST(dakar.at("connector") == "DAKAR");
  BOOST_TEST(dakar.at("completed").at("count") == 3);
  BOOST_TEST(dakar.at("in_doubt").at("amount") == "7");
  BOOST_TEST(dakar.at("expired").at("count") == 0);
  BOOST_TEST(report.at("decisions").size() == 1U);
  BOOST_TEST(report.at("notes").at(0).at("payload").at("text") == "called them");
  BOOST_TEST(report.at("incidents").size() == 1U);
  BOOST_TEST(get("/api/v1/report?since=2026-12-18&until=2026-12-17T00:00")->status == 422);
}

BOOST_AUTO_TEST_CASE(a_statement_is_json_or_a_file_for_a_spreadsheet_in_the_readers_language) {
  const auto opened = post("/api/v1/accounts", R"({"kind":"vostro","bank":"ABIDCIAB","currency":"GHS"})", "");
  const std::string id = Json::parse(opened->body).at("id");
  {
    const std::lock_guard lock(books->mutex);
    books->entries = {
        {.version = 1, .journal = "set_x", .amount = 15'050, .balance_after = 250, .at = books->now}};
  }
  const auto path = "/api/v1/accounts/" + id + "/statement?date=2026-12-17";
  const auto statement = found(path);
  BOOST_TEST(statement.at("opening_balance") == "1.00");
  BOOST_TEST(statement.at("closing_balance") == "2.50");
  BOOST_TEST(statement.at("entries").at(0).at("counterparty") == "DAKRSNDA");
  BOOST_TEST(statement.at("entries").at(0).at("direction") == "debit");

  const auto english = get(path, {{"Accept", "text/csv"}});
  BOOST_TEST(english->get_header_value("Content-Type") == "text/csv; charset=utf-8");
  BOOST_TEST(english->get_header_value("Content-Disposition").find("vostro-ABIDCIAB-GHS-2026-12-17.csv") !=
             std::string::npos);
  BOOST_TEST(
      english->body.find(",settlement,DAKRSNDA,OB-1,,,'=1+1,150.50,,2.50,set_x\r\n") != std::string::npos,
      english->body);
  const auto french = get(path + "&format=csv", {{"Accept-Language", "fr"}});
  BOOST_TEST(french->body.starts_with("\xEF\xBB\xBFheure;date de valeur;"));
  BOOST_TEST(french->body.find(";\"150,50\";;\"2,50\";set_x\r\n") != std::string::npos, french->body);
  BOOST_TEST(get("/api/v1/accounts/" + id + "/statement?date=2026-12-17&from=2026-12-17")->status == 422);
  BOOST_TEST(get("/api/v1/accounts/acc_01m7z0srmefht84rpzfx6trkvh/statement")->status == 404);
}

BOOST_AUTO_TEST_CASE(an_order_that_ended_unpaid_is_sent_again_once) {
  const std::string order =
      R"({"obligation_id":"OB-1","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"2000000","currency":"XOF"})";
  const std::string failed = Json::parse(post("/api/v1/settlements", order, "k")->body).at("id");
  const auto first = post("/api/v1/settlements/" + failed + "/retry", "", "");
  BOOST_TEST(first->status == 202);
  const auto second = post("/api/v1/settlements/" + failed + "/retry", "{}", "");
  BOOST_TEST(Json::parse(second->body).at("id") == Json::parse(first->body).at("id"));
  BOOST_TEST(second->get_header_value("Idempotent-Replayed") == "true");
  std::string paid = order;
  paid.replace(paid.find("2000000"), 7, "2000");
  const std::string open = Json::parse(post("/api/v1/settlements", paid, "k2")->body).at("id");
  const auto refused = post("/api/v1/settlements/" + open + "/retry", "", "");
  BOOST_TEST(refused->status == 409);
  BOOST_TEST(Json::parse(refused->body).at("code") == "illegal_transition");
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
