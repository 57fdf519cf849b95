// Adding, changing and removing a connector. The connector manager checks the change, and the ledger keeps it
// for a second person.
#include "domain/rails/connector_record.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/connectors/connector_json.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/windows.hpp"

namespace settled {
namespace {
using Kind = CheckConnectorChange::Kind;

Task propose_connector(const Call& call, Kind kind, ChangeRecord change) {
  change.caller = call.acting();
  change.kind = connector_record_type.name;
  return [check = CheckConnectorChange{kind, change.name, change.value},
          propose = change_record(change, call.now)](FrontContext context, const PendingPtr& asker) {
    context.ask<ManagerAnswer>(
        &FrontActors::connector_manager, check, asker,
        [=](PendingRequest& t, const ManagerAnswer& checked) {
          if (checked.refusals.empty())
            propose(context, asker);
          else
            t.refuse(problem_of(checked.refusals, MoneyState::untouched));
        },
        &FrontLimits::job_max);
  };
}

/// `in_path` is empty for a new connector.
ChangeRecord connector_body(Body& in, const std::string& in_path) {
  in.named(
      "ConnectorChange",
      {.more = R"({"examples": [{"name": "dakar", "type": "rest_bank", "settings": {"banks": ["DAKRSNDA"],
      "url": "https://bank.example/api", "key_id": "settled", "secret": "vault:bank/dakar#hmac"}}]})"});
  ChangeRecord change{
      .name = in.line("name", in_path.empty() && !in.is_described(), 1, 64, {"A new connector needs it."})
                  .value_or(in_path)};
  if (!in_path.empty() && change.name != in_path)
    in.refuse("name", Errc::invalid_value, say_window("not_the_name", excerpt(change.name)),
              verbatim(in_path));
  const auto type = in.text("type", true).value_or("");
  if (const auto* settings = in.json(
          "settings", true,
          {"All of them: one that is left out has its default. GET /api/v1/connector-types lists them."}))
    change.value = JsonObject{}.text("type", type).raw("settings", json_text(*settings)).done();
  change.reason = in.reason(false);
  return change;
}

template <Kind kind>
Task set_connector(Call& call) {
  const auto in_path = kind == Kind::add ? "" : name_in_path(call);
  auto change = read_body<connector_body>(call, in_path);
  return change ? propose_connector(call, kind, std::move(*change)) : Task{};
}

Task remove_connector(Call& call) {
  return propose_connector(call, Kind::remove, {.name = name_in_path(call)});
}

Task list_connector_types(Call& call) {
  query_of(call);
  return ask<ConnectorDocument>(&FrontActors::connector_manager, ReadConnectorTypes{}, answer_document);
}
}  // namespace

Resource connector_change_resource() {
  return {.schemas = R"json({
"ConnectorSetting": {"type": "object", "required": ["name", "kind", "required", "common", "default", "choices", "allowed", "meaning"], "properties": {
  "name": {"type": "string"}, "kind": {"enum": ["text", "number", "on_off", "list", "secret"]}, "required": {"type": "boolean"},
  "common": {"type": "boolean", "description": "All types have it."}, "default": {}, "choices": {"type": "array", "items": {"type": "string"}},
  "allowed": {"type": "string"}, "meaning": {"type": "string"}}},
"ConnectorTypes": {"type": "object", "required": ["data"], "properties": {"data": {"type": "array", "items": {"type": "object", "required": ["type", "settings"], "properties": {
  "type": {"type": "string"}, "settings": {"type": "array", "items": {"$ref": "#/components/schemas/ConnectorSetting"}}}}}}}
})json",
          .shapes = {described<connector_body>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/connector-types",
               .summary = "The types of connector, with their settings",
               .needs = Scope::operations_read,
               .answer = "ConnectorTypes",
               .read = list_connector_types},
              {.method = "POST",
               .pattern = "/api/v1/connectors",
               .summary = "Propose a new connector",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "ConnectorChange",
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::connector_exists},
               .read = set_connector<Kind::add>,
               .by_person = true},
              {.method = "PUT",
               .pattern = "/api/v1/connectors/{name}",
               .summary = "Propose other settings for a connector",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "ConnectorChange",
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::connector_in_use},
               .other_answers = {{200, "It has these settings already", "RecordStory"}},
               .read = set_connector<Kind::replace>,
               .by_person = true},
              {.method = "DELETE",
               .pattern = "/api/v1/connectors/{name}",
               .summary = "Propose the removal of a connector that has no payment in flight",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::connector_in_use},
               .read = remove_connector,
               .by_person = true},
          }};
}
}  // namespace settled
