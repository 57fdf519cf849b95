#include "http/openapi/record_operations.hpp"

#include "domain/merchants/merchant_plan.hpp"
#include "domain/records/record.hpp"

#include <nlohmann/json.hpp>

#include <cctype>
#include <utility>

namespace settled {
namespace {
using Node = nlohmann::ordered_json;

Node schema_of_fields(std::span<const Field> fields);

Node schema_of_field(const Field& field) {
  const auto of_type = [](const char* type) { return Node{{"type", type}}; };
  const auto array_of = [](Node item) { return Node{{"type", "array"}, {"items", std::move(item)}}; };
  using enum Field::Holds;
  switch (field.holds) {
    case text:
      if (field.one_of.empty()) return of_type("string");
      return {{"enum", field.one_of | std::views::split('|') | std::ranges::to<std::vector<std::string>>()}};
    case number:
      return of_type("integer");
    case text_or_number:
      return {{"type", Node::array({"string", "integer"})}};
    case flag:
      return of_type("boolean");
    case object:
      return schema_of_fields(field.below);
    case text_by_name:
      return {{"type", "object"}, {"additionalProperties", of_type("string")}};
    case texts:
      return array_of(of_type("string"));
    case numbers:
      return array_of(of_type("integer"));
    case objects:
      return array_of(schema_of_fields(field.below));
  }
  std::unreachable();
}

Node schema_of_fields(std::span<const Field> fields) {
  Node schema = {{"type", "object"}, {"additionalProperties", false}};
  for (const Field& field : fields) {
    Node& member = schema["properties"][std::string(field.name)] = schema_of_field(field);
    member["description"] = field.meaning;
    if (field.need == Field::Need::required) schema["required"].push_back(field.name);
  }
  return schema;
}

/// The plan of a new merchant takes its merchant and its currency from the request around it.
Node schema_of_first_plan() {
  auto fields = merchant_plan_type.fields | std::ranges::to<std::vector>();
  std::erase_if(fields, [](const Field& one) { return one.name == "merchant" || one.name == "currency"; });
  return schema_of_fields(fields);
}

/// "FeeSchedule" for "fee_schedule".
std::string camel_case(std::string_view kind) {
  std::string name;
  for (std::string word : kind | std::views::split('_') | std::ranges::to<std::vector<std::string>>()) {
    word.front() = static_cast<char>(std::toupper(word.front()));
    name += word;
  }
  return name;
}

Node operation_of_kind(Node operation, Node change, const RecordType& type) {
  const std::string kind(type.name), name = camel_case(kind);
  operation["summary"] = "Set a record of the kind " + kind;
  operation["description"] =
      "It says " + std::string(type.purpose) + ". This is `PUT /api/v1/records/{kind}/{name}`.";
  operation["operationId"] = "put" + name + "Record";
  operation["x-record-kind"] = kind;
  const auto scopes = Node::array({to_string(Scope::settings_read), to_string(type.changed_with)});
  operation["security"] = Node::array({{{"ApiKey", scopes}}, {{"Bearer", scopes}}});
  operation["parameters"].erase(0);  // the kind
  change.erase("examples");
  change["properties"]["value"] = {{"$ref", "#/components/schemas/" + name + "Value"}};
  operation["requestBody"]["content"]["application/json"] = {{"schema", std::move(change)}};
  return operation;
}
}  // namespace

void add_record_operations(nlohmann::ordered_json& document) {
  const Node general = document.at("paths").at("/api/v1/records/{kind}/{name}").at("put");
  const Node change = document.at("components").at("schemas").at("RecordChange");
  for (const RecordType& type : record_types()) {
    if (type.fields.empty()) continue;
    document["components"]["schemas"][camel_case(type.name) + "Value"] = schema_of_fields(type.fields);
    document["paths"]["/api/v1/records/" + std::string(type.name) + "/{name}"]["put"] =
        operation_of_kind(general, change, type);
  }
  document["components"]["schemas"]["NewMerchantPlan"] = schema_of_first_plan();
}

}  // namespace settled
