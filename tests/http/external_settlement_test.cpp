// What the routes of the hub's settlements refuse by themselves. tests/e2e/hub_test.cpp goes the whole way.
#include "tests/http/house_impl.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(external_settlement_test)

namespace {
const std::string good =
    R"({"participantId":"mtn-ci","amount":50000,"currency":"XOF","reference":"RTGS-2024-001"})";
}

BOOST_FIXTURE_TEST_CASE(a_notice_with_errors_names_its_fields_in_camel_case, House) {
  const auto answer = post("/external-settlement/32",
                           R"({"participantId":"","amount":-1,"currency":"XOF","typ":"paid"})", "");
  BOOST_REQUIRE(answer);
  BOOST_TEST(answer->status == 422);
  std::set<std::string> places;
  const auto problem = Json::parse(answer->body);
  for (const auto& error : problem.at("errors")) places.insert(error.at("pointer"));
  BOOST_TEST(places == (std::set<std::string>{"/participantId", "/amount", "/reference", "/typ"}),
             boost::test_tools::per_element());
  const std::string long_reference =
      R"({"participantId":"a","amount":1,"currency":"XOF","reference":")" + std::string(51, 'x') + "\"}";
  check_problem(post("/external-settlement/32", long_reference, ""), 422, "invalid_value", "/reference");
}

BOOST_FIXTURE_TEST_CASE(a_settlement_is_named_by_the_hubs_number, House) {
  for (const char* id : {"abc", "0", "-1", "1e3", "99999999999999999999"}) {
    const std::string path = std::string("/external-settlement/") + id;
    check_problem(post(path, good, ""), 404, "not_found", "path:settlementId");
    check_problem(http->Get(path + "/status"), 404, "not_found", "path:settlement_id");
    check_problem(http->Get(std::string("/api/v1/hub-settlements/") + id), 404, "not_found", "path:id");
  }
}

BOOST_FIXTURE_TEST_CASE(without_a_hub_the_answer_says_which_setting_is_missing, House) {
  const auto names_the_setting = [](const httplib::Result& answer) {
    BOOST_REQUIRE(answer);
    BOOST_TEST(answer->status == 404);
    BOOST_TEST(answer->body.find("HUB_BASE_URL") != std::string::npos, answer->body);
  };
  names_the_setting(post("/external-settlement/32", good, ""));
  names_the_setting(http->Get("/external-settlement/32/status"));
  names_the_setting(http->Get("/api/v1/hub-settlements"));
}

BOOST_AUTO_TEST_SUITE_END()
