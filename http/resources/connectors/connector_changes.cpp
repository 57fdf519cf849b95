// Adding, changing and removing a connector. The connector manager checks the change, and the ledger keeps it
// for a second person.
#include "api/access/admission.hpp"
#include "domain/books/own_account.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/rails/new_connector.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/connectors/connector_json.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/house/setup.hpp"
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

/// Only describes the fields. `read_connector_accounts` reads them.
bool connector_account_body(Body& in) {
  in.named("ConnectorAccount");
  in.text("kind", true, {.says = "Payouts are paid from a treasury account.", .one_of = "treasury|nostro"});
  in.text("bank", true, {"A BIC, or the code of an operator."});
  in.text("currency", true);
  in.text("name", false);
  in.text("external_id", false, {"Its number at the bank. A treasury account needs it."});
  in.flag("safeguarding", {"It holds customers' money."});
  in.text("opening_balance", false, {"The money that is on it, which is booked as a deposit."});
  return in.text("reference", false, {"Of the statement that shows the opening balance."}).has_value();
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
  JsonObject value;
  value.text("type", type);
  if (const auto* settings = in.json(
          "settings", true,
          {"All of them: one that is left out has its default. GET /api/v1/connector-types lists them."}))
    value.raw("settings", json_text(*settings));
  if (const auto* accounts =
          in.array("accounts", false, say_setup("accounts_form"),
                   {"Of a new connector: our accounts at its bank, which its approval opens."},
                   described<connector_account_body>)) {
    if (!in_path.empty())
      in.refuse("accounts", Errc::invalid_value, say_setup("accounts_of_new_connector"),
                verbatim("POST /api/v1/accounts"));
    value.raw("accounts", json_array(*accounts, [](const JsonValue& one) { return json_text(one); }));
  }
  change.value = value.done();
  change.reason = in.reason(false);
  return change;
}

/// A client that opens accounts with a connector needs the scopes that it would need without one.
std::optional<ChangeRecord> read_connector(Call& call, const std::string& in_path) {
  auto change = read_body<connector_body>(call, in_path);
  if (!change) return std::nullopt;
  const auto accounts = read_connector_accounts(json_value_from(change->value).value(), call.errors);
  const auto expect = [&](Scope scope) {
    if (!call.client().scopes.has(scope))
      call.errors.emplace_back(without_scope(call.client(), scope)).field = "header:X-API-Key";
  };
  if (!accounts.empty()) expect(Scope::accounts_write);
  if (std::ranges::any_of(accounts, &ConnectorAccount::safeguarding)) expect(own_account_type.changed_with);
  if (!call.errors.empty()) return std::nullopt;
  return change;
}

template <Kind kind>
Task set_connector(Call& call) {
  auto change = read_connector(call, kind == Kind::add ? "" : name_in_path(call));
  return change ? propose_connector(call, kind, std::move(*change)) : Task{};
}

void connector_test_shape(Shape out, const ConnectorTested& tested, Lang lang) {
  constexpr std::array outcomes{"works", "fails", "untested"};
  out.named("ConnectorTest");
  out.text("outcome", outcomes.at(std::to_underlying(tested.outcome)),
           {.says = "untested: a secret is not stored in the folder of the host to which it would be sent.",
            .one_of = "works|fails|untested"});
  out.text("text", tested.text.in(lang));
}

Task test_connector(Call& call) {
  const auto change = read_connector(call, "");
  if (!change) return {};
  const auto show = [](PendingRequest& asker, const ConnectorTested& tested) {
    if (!tested.refusals.empty()) return asker.refuse(problem_of(tested.refusals, MoneyState::untouched));
    answer_with(asker, 200, connector_test_shape, tested, asker.lang);
  };
  return ask<ConnectorTested>(&FrontActors::connector_manager, TestConnector{change->name, change->value},
                              show, &FrontLimits::job_max);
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
          .shapes = {described<connector_body>, described<connector_test_shape>},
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
               .refusals = {Errc::connector_exists, Errc::account_exists},
               .read = set_connector<Kind::add>,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/connector-tests",
               .summary = "Log in at the bank of a new connector, without moving money or proposing it",
               .needs = Scope::settings_write,
               .control = Control::free,
               .body = "ConnectorChange",
               .answer = "ConnectorTest",
               .refusals = {Errc::connector_exists},
               .read = test_connector,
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
