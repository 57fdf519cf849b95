// What a connector does about the settings that people leave out.
#include "config/cluster.hpp"
#include "config/config.hpp"
#include "config/connectors/connector_json.hpp"
#include "connectors/connector_words.hpp"
#include "connectors/registry.hpp"
#include "domain/rails/connector_record.hpp"
#include "security/secrets/secret_cache.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(connector_defaults_test)

namespace {
std::string bank_record(const std::string& more = "") {
  return R"({"type":"rest_bank","settings":{"url":"https://b1.example","key_id":"k","banks":["*"])" + more +
         "}}";
}

std::vector<Refusal> problems_of_record(const std::string& value) {
  const Variables variables;
  SecretCache secrets(nullptr, 1h);
  std::vector<Refusal> problems;
  connector_from("b1", value, connector_schemas(), {variables, secrets}, problems);
  return problems;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_bank_has_no_default_for_not_found_and_each_operator_has_its_own) {
  BOOST_TEST(!connector_of(connector_type("rest_bank").schema).not_found_final_after.has_value());
  for (const ConnectorType& type : connector_types())
    if (type.wallets || type.capability.takes_files)
      BOOST_TEST(connector_of(type.schema).not_found_final_after.has_value(), type.schema.type);
}

BOOST_AUTO_TEST_CASE(the_approver_is_told_that_not_found_is_no_proof) {
  const auto words = connector_in_words({.kind = "connector", .name = "b1", .value = bank_record()});
  BOOST_TEST(std::ranges::any_of(words.sentences,
                                 [](const Text& one) { return one.in(Lang::en).contains("is no proof"); }));
}

BOOST_AUTO_TEST_CASE(a_record_cannot_turn_the_payee_off) {
  BOOST_TEST(problems_of_record(bank_record(R"(,"sends_beneficiary":true)")).empty());
  const auto problems = problems_of_record(bank_record(R"(,"sends_beneficiary":false)"));
  BOOST_REQUIRE(problems.size() == 1U);
  BOOST_TEST(problems.front().field == "/settings/sends_beneficiary");
}

BOOST_AUTO_TEST_CASE(a_stored_record_that_has_turned_the_payee_off_opens) {
  BOOST_TEST(value_as_approved({"b1", 2, bank_record(R"(,"sends_beneficiary":false)")}, {}) == bank_record());
}

BOOST_AUTO_TEST_CASE(only_the_version_whose_approver_was_shown_the_default_keeps_it) {
  const ConnectorPast past{.version_with_default = 2};
  const auto written = bank_record(R"(,"not_found_final_after_ms":5)");
  BOOST_TEST(value_as_approved({"b1", 2, bank_record()}, past) ==
             bank_record(R"(,"not_found_final_after_ms":30000)"));
  BOOST_TEST(value_as_approved({"b1", 2, written}, past) == written);
  BOOST_TEST(value_as_approved({"b1", 4, bank_record()}, past) == bank_record());
}

BOOST_AUTO_TEST_CASE(nodes_compare_the_changed_defaults_under_names_that_the_last_release_lacks) {
  Config config;
  ConnectorConfig& bank = config.connectors.emplace_back(connector_of(connector_type("rest_bank").schema));
  bank.name = "b1";
  const auto digests = [&] { return digests_of_money_settings(config, connector_schemas()); };
  const auto left_out = digests();
  BOOST_TEST(left_out.contains("connector.b1.url"));
  for (const char* name : {"connector.b1.priority", "connector.b1.not_found", "sends_beneficiary"})
    BOOST_TEST(!left_out.contains(name), name);
  bank.not_found_final_after = 30s;
  const auto promised = digests();
  BOOST_TEST(promised != left_out);
  bank.priority = 0;
  BOOST_TEST(digests() != promised);
}

BOOST_AUTO_TEST_SUITE_END()
