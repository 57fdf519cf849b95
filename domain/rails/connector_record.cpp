#include "domain/rails/connector_record.hpp"

#include "domain/rails/connector_setup.hpp"
#include "domain/rails/new_connector.hpp"
#include "domain/records/json_fields.hpp"
#include "text/reference.hpp"

#include <algorithm>

namespace settled {
namespace {
void check_connector_record(const RecordCheck& check) {
  JsonFields fields(check.value, "", {"type", "settings", "accounts"}, check.problems);
  fields.text("type", true);
  fields.find("settings", true, JsonValue::Kind::object);
  if (check.problems.empty()) read_connector_accounts(check.value, check.problems);
}
}  // namespace

const RecordType connector_record_type{.name = "connector",
                                       .purpose = "how a bank or an operator is reached",
                                       .check = check_connector_record,
                                       .two_people = true,
                                       .at_once = true,
                                       .changed_at = "/api/v1/connectors/{name}"};

std::string value_as_approved(const ConnectorRecord& record, const ConnectorPast& past) {
  auto value = json_value_from(record.value).value_or(JsonValue{});
  const auto settings = std::ranges::find(value.below, "settings", &JsonValue::name);
  if (text_of(value, "type") != "rest_bank" || settings == value.below.end()) return record.value;
  std::erase_if(settings->below, [](const JsonValue& one) {
    return one.name == "sends_beneficiary" || one.kind == JsonKind::null;
  });
  const std::string not_found = "not_found_final_after_ms";
  if (record.version == past.version_with_default && !settings->member(not_found))
    settings->below.push_back({.kind = JsonKind::number, .name = not_found, .text = "30000", .below = {}});
  return json_text(value);
}

bool leaves_its_bank(const std::string& value) {
  const auto record = json_value_from(value).value_or(JsonValue{});
  const JsonValue* settings = record.member("settings");
  return !settings || text_of(*settings, "status") == to_string(ConnectorStatus::testing);
}

std::vector<ForeignSecret> secrets_outside(const std::vector<std::string>& prefixes,
                                           const std::string& value) {
  const auto record = json_value_from(value).value_or(JsonValue{});
  const JsonValue* settings = record.member("settings");
  if (!settings) return {};
  const auto is_allowed = [&](const std::string& reference) {
    return reference.find("..") == reference.npos && reference.find('%') == reference.npos &&
           std::ranges::any_of(prefixes,
                               [&](const std::string& start) { return reference.starts_with(start); });
  };
  std::vector<ForeignSecret> found;
  for (const JsonValue& one : settings->below)
    if (is_reference(one.text) && !is_allowed(one.text)) found.push_back({one.name, one.text});
  return found;
}

std::vector<ConnectorRecord> connector_records(const Records& records) {
  std::vector<ConnectorRecord> all;
  for (const auto name : records.names(connector_record_type.name)) {
    ConnectorRecord newest;
    for (const Record& one : records.history(connector_record_type.name, name)) {
      if (one.state != RecordState::in_force) continue;
      if (one.removed())
        newest.removed = true;
      else
        newest = {one.name, one.version, one.value};
    }
    if (newest.version != 0) all.push_back(std::move(newest));
  }
  return all;
}
}  // namespace settled
