#include "connectors/registry.hpp"

#include "config/connectors/connector_json.hpp"
#include "config/schema.hpp"
#include "connectors/rest_bank/rest_bank.hpp"
#include "security/secrets/secret_cache.hpp"

#include <boost/test/unit_test.hpp>

#include <set>

using namespace settled;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(registry_test)

BOOST_AUTO_TEST_CASE(each_type_has_a_name_of_its_own) {
  std::set<std::string> names;
  for (const ConnectorType& type : connector_types()) {
    BOOST_TEST(names.insert(type.schema.type).second, type.schema.type);
    BOOST_TEST(&connector_type(type.schema.type) == &type);
  }
  BOOST_CHECK_THROW(connector_type("fax"), std::invalid_argument);
}

BOOST_AUTO_TEST_CASE(a_connector_is_made_of_its_own_settings_and_those_of_all_connectors) {
  const ConnectorType& type = connector_type("rest_bank");
  auto own = type.schema.defaults;
  const auto set = [&](const std::string& name, const std::string& value,
                       const Variables* environment = nullptr) {
    for (const auto& setting : type.schema.settings)
      if (setting.name == name)
        return setting.set(own, {.value = value, .environment = environment}) == std::nullopt;
    return false;
  };
  const Variables environment{{"B1_SECRET", "s"}};
  BOOST_TEST(set("url", "https://b1.example"));
  BOOST_TEST(set("key_id", "k"));
  BOOST_TEST(type.schema.problems(own, "connector \"b1\"", Environment::production, ConnectorStatus::active)
                 .size() == 1U);
  BOOST_TEST(set("secret", "env:B1_SECRET", &environment));
  BOOST_TEST(type.schema.problems(own, "connector \"b1\"", Environment::production, ConnectorStatus::active)
                 .empty());
  const auto made = type.make(own, {.name = "b1",
                                    .send_max = 1s,
                                    .inquiry_max = 1s,
                                    .capability = {true, true, 7s},
                                    .http = nullptr,
                                    .on_call = {}});
  BOOST_TEST(made->name() == "b1");
  BOOST_CHECK(made->capability().not_found_final_after == 7s);
}

BOOST_AUTO_TEST_CASE(in_production_the_sandbox_of_mtn_may_be_tested_and_drained_but_gets_no_payments) {
  auto mtn = connector_of(connector_type("mtn_momo").schema);
  const auto wants_market = [&](Environment environment, ConnectorStatus status) {
    mtn.status = status;
    return std::ranges::any_of(problems_of_connector(mtn, connector_schemas(), environment),
                               [](const std::string& one) { return one.contains("Write the market"); });
  };
  BOOST_TEST(wants_market(Environment::production, ConnectorStatus::active));
  BOOST_TEST(!wants_market(Environment::production, ConnectorStatus::testing));
  BOOST_TEST(!wants_market(Environment::production, ConnectorStatus::draining));
  BOOST_TEST(!wants_market(Environment::development, ConnectorStatus::active));
}

BOOST_AUTO_TEST_CASE(a_payment_that_is_on_us_needs_no_connector) {
  BOOST_TEST(!connector_type("on_us").make);
  BOOST_CHECK(connector_type("on_us").capability.not_found_final_after == 0ms);
}

// This only reads settings: no connector is made.
BOOST_AUTO_TEST_CASE(a_record_with_a_link_local_address_is_refused_in_each_spelling) {
  const Variables variables{{"KEY", "s"}};
  SecretCache secrets(nullptr, 1h);
  const auto wrong_field = [&](const std::string& host) {
    std::vector<Refusal> problems;
    connector_from(
        "b1",
        R"({"type":"rest_bank","settings":{"banks":["*"],"key_id":"k","secret":"env:KEY","url":"https://)" +
            host + "/api\"}}",
        connector_schemas(), {variables, secrets}, problems);
    return problems.empty() ? std::string() : problems.front().field;
  };
  for (const char* host : {"169.254.0.1", "169.254.0.1:8443", "2851995649", "0xa9.0xfe.0.1", "[fe80::1]",
                           "[::ffff:169.254.0.1]", "Metadata."})
    BOOST_TEST(wrong_field(host) == "/settings/url", host);
  for (const char* host : {"10.1.2.3", "metadata.bank.example"}) BOOST_TEST(wrong_field(host).empty(), host);
}

// `settlectl connector types` shows it.
BOOST_AUTO_TEST_CASE(each_setting_of_a_connector_says_what_it_means) {
  for (const ConnectorSchema& type : connector_schemas())
    for (const auto& setting : connector_settings(connector_schemas(), &type))
      BOOST_TEST(!setting.meaning.empty(), setting.name << " has no meaning");
}

BOOST_AUTO_TEST_SUITE_END()
