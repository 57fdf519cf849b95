// The OpenAPI document must be one that generators of clients accept.
#include "http/openapi/openapi.hpp"

#include "http/openapi/openapi_schemas.hpp"
#include "http/routes.hpp"
#include "tests/json_schema.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <cstdlib>
#include <fstream>
#include <functional>
#include <regex>
#include <set>
#include <string>

using namespace settled;
using Json = nlohmann::json;

BOOST_AUTO_TEST_SUITE(openapi_test)

namespace {
const Json& document() {
  static const Json one = Json::parse(openapi_document());
  return one;
}
void for_each_operation(const std::function<void(const std::string& name, const Json& operation)>& check) {
  for (const auto& [path, methods] : document().at("paths").items())
    for (const auto& [method, operation] : methods.items()) check(method + ' ' + path, operation);
}
/// Calls `check` with each JSON object of the document that is not a map from names to schemas.
void for_each_schema(const Json& schema, const std::function<void(const Json&)>& check) {
  if (schema.is_object()) check(schema);
  if (schema.is_structured())
    for (const auto& [keyword, below] : schema.items()) {
      if (keyword != "properties") for_each_schema(below, check);
      if (keyword == "properties")
        for (const auto& property : below) for_each_schema(property, check);
    }
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_operation_has_a_short_name_of_its_own_a_tag_and_its_security) {
  std::set<std::string> names;
  for_each_operation([&](const std::string& name, const Json& operation) {
    const std::string id = operation.at("operationId");
    BOOST_TEST(names.insert(id).second, name << ": " << id);
    BOOST_TEST(std::regex_match(id, std::regex("[a-z]+[A-Z][A-Za-z0-9]*")), name << ": " << id);
    BOOST_TEST(operation.at("tags").size() == 1U);
    BOOST_TEST(operation.at("security").is_array());
  });
  BOOST_TEST(names.contains("getSettlementTimeline"));
  BOOST_TEST(document().at("servers").size() == 1U);
}

BOOST_AUTO_TEST_CASE(no_schema_has_a_default_because_generators_make_such_a_field_required) {
  for (const auto& schema : document().at("components").at("schemas"))
    for_each_schema(schema, [](const Json& one) { BOOST_TEST(!one.contains("default"), one.dump()); });
}

BOOST_AUTO_TEST_CASE(each_route_that_changes_something_has_a_class) {
  for (const Route& route : routes()) {
    BOOST_TEST((route.control != Control::none) == route.changes(), route.method << ' ' << route.pattern);
    if (route.moves_money || route.pattern.ends_with("/approve"))
      BOOST_TEST((route.control != Control::free), route.pattern << " is not free");
  }
}

BOOST_AUTO_TEST_CASE(everything_that_is_named_is_there) {
  const std::regex name("\"\\$ref\":\"#([^\"]+)\"");
  const auto text = document().dump();
  for (std::sregex_iterator at(text.begin(), text.end(), name), end; at != end; ++at)
    BOOST_TEST(document().contains(Json::json_pointer((*at)[1].str())), (*at)[1].str());
}

BOOST_AUTO_TEST_CASE(no_two_resources_describe_a_schema_of_the_same_name) {
  std::set<std::string> names;
  const auto add = [&](std::string_view text) {
    const auto schemas = Json::parse(text);
    for (const auto& one : schemas.items()) BOOST_TEST(names.insert(one.key()).second, one.key());
  };
  add(common_schemas);
  for (const Resource& resource : resources()) add(resource.schemas);
}

BOOST_AUTO_TEST_CASE(the_comparison_of_answers_finds_each_kind_of_mismatch) {
  const auto schemas = Json::parse(R"({
    "Id": {"type": "string", "pattern": "^a", "maxLength": 2},
    "One": {"type": "object", "required": ["id"], "properties": {
      "id": {"$ref": "#/Id"}, "day": {"type": ["string", "null"], "format": "date"}, "kind": {"enum": ["x"]},
      "list": {"items": {"type": "integer", "minimum": 1}}, "free": {"type": "object"}, "new": {"contains": 1},
      "either": {"oneOf": [{"type": "number"}, {"type": "integer"}]},
      "both": {"allOf": [{"properties": {"a": true}}, {"properties": {"b": true}}]}}}})");
  const auto found = [&](const char* value) {
    return tests::mismatches(Json::parse(value), schemas.at("One"), schemas).size();
  };
  BOOST_TEST(found(R"({"id":"aé","day":null,"kind":"x","list":[1],"free":{"z":1},"either":1.5,
                       "both":{"a":1,"b":2}})") == 0U);
  for (const char* wrong :
       {"[]", "{}", R"({"id":7})", R"({"id":"b"})", R"({"id":"abc"})", R"({"id":"a","other":1})",
        R"({"id":"a","day":"today"})", R"({"id":"a","kind":"y"})", R"({"id":"a","list":[1,0]})",
        R"({"id":"a","list":[1.5]})", R"({"id":"a","new":[]})", R"({"id":"a","either":1})",
        R"({"id":"a","either":"1"})", R"({"id":"a","both":{"c":1}})"})
    BOOST_TEST(found(wrong) == 1U, wrong);
}

// tests/api_client compiles a client from it.
BOOST_AUTO_TEST_CASE(the_document_can_be_written_to_a_file) {
  const char* file = std::getenv("SETTLED_OPENAPI");
  if (!file) return;
  std::ofstream(file) << openapi_document();
  BOOST_TEST(std::ifstream(file).good());
}

BOOST_AUTO_TEST_SUITE_END()
