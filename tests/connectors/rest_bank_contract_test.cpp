// What we hand to a bank must be what the connector and the sandbox do.
#include "connectors/rest_bank/rest_bank.hpp"
#include "security/hmac.hpp"
#include "tests/json_schema.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "tests/sign_request.hpp"
#include "text/time.hpp"
#include "tools/sandbox/server.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>
#include <future>
#include <regex>

namespace settled {
BOOST_AUTO_TEST_SUITE(rest_bank_contract_test)
namespace {
std::ifstream published(const std::string& name) {
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  return std::ifstream(std::string(source) + "/docs/" + name);
}

struct Contract {
  using Json = nlohmann::json;
  Json document = Json::parse(published("reference/rest-bank.openapi.json"));
  tests::TempDir dir;
  sandbox::Server bank{{.data_dir = dir.path(), .key = "secret"}};
  HttpClient client{{.http_to_loopback = true}};

  void must_fit(const std::string& body, const Json& described) const {
    for (const auto& wrong : tests::mismatches(
             Json::parse(body), described.at("content").at("application/json").at("schema"), document))
      BOOST_ERROR(body << ": " << wrong);
  }

  Json call(int status, const std::string& pattern, const std::string& path, const std::string& body = "") {
    const std::string method = body.empty() ? "GET" : "POST";
    const auto now = wall_time() / one_second;
    const auto answered = std::make_shared<std::promise<HttpResponse>>();
    client.perform(
        {method,
         bank.url() + path,
         {"X-Key-Id: sandbox", "X-Timestamp: " + std::to_string(now), "X-Nonce: R1", "Idempotency-Key: R1",
          "X-Signature: " + sign_request(method, path, now, "R1", body, "secret")},
         body},
        [answered](HttpResponse got) { answered->set_value(std::move(got)); });
    const auto response = answered->get_future().get();
    BOOST_TEST_REQUIRE(response.status == status, path << ": " << response.body);
    const Json& operation = document.at("paths").at(pattern).at(body.empty() ? "get" : "post");
    if (!body.empty()) must_fit(body, operation.at("requestBody"));
    const std::string place = operation.at("responses").at(std::to_string(status)).at("$ref");
    must_fit(response.body, document.at(Json::json_pointer(place.substr(1))));
    return Json::parse(response.body);
  }
};
}  // namespace

BOOST_AUTO_TEST_CASE(the_test_vectors_are_what_we_sign) {
  const std::regex vector(R"(\| `(GET|POST)` \| `(\S+)` \| `(\w+)` \| (?:`(.+)` )?\| `(\w{64})` \|)");
  auto page = published("reference/connectors.md");
  int vectors = 0;
  for (std::string line; std::getline(page, line);)
    if (std::smatch row; std::regex_match(line, row, vector)) {
      BOOST_TEST(sign_request(row.str(1), row.str(2), 1'795'176'000, row.str(3), row.str(4), "example-key") ==
                 row.str(5));
      ++vectors;
    }
  BOOST_TEST(vectors == 3);
}

BOOST_FIXTURE_TEST_CASE(our_orders_and_the_answers_of_the_sandbox_fit_the_openapi_document, Contract) {
  const auto today = rfc3339(wall_time()).substr(0, 10);
  Settlement s;
  s.reference = "R1";
  s.order = {.payer = {.bank = "ABIDCIAB"},
             .payee = {.bank = "DAKRSNDA"},
             .amount = {500, *currency_from("XOF")},
             .settlement_date = today};
  s.order.purpose = "rent";
  s.order.metadata = R"({"creditor":"A Shop","creditor_account":"SN012"})";
  call(200, "/health", "/health");
  call(404, "/payments", "/payments?reference=R1");
  const std::string id = call(201, "/payments", "/payments", RestBank::encode_order(s)).at("id");
  call(200, "/payments", "/payments?reference=R1");
  call(200, "/payments/{id}", "/payments/" + id);
  ++s.order.amount.minor;
  call(409, "/payments", "/payments", RestBank::encode_order(s));
  call(200, "/statements/{id}/transactions",
       "/statements/" + today + "/transactions?account=SBX-DAKRSNDA-XOF&currency=XOF");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
