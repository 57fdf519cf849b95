// Connections to banks: their state, and how people check, hold and release them.
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/connectors/connector_json.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
/// `Question` names one connector.
template <class Question>
Task ask_one(Question question, int status = 200) {
  return ask<ConnectorsFound>(&FrontActors::banks, std::move(question),
                              [status](PendingRequest& asker, const ConnectorsFound& found) {
                                if (refused(asker, found.refusal)) return;
                                answer_json(asker, status, [&](std::string& out) {
                                  append_connector(out, found.connectors.at(0), asker.lang);
                                });
                              });
}

Task ask_all() {
  return ask<ConnectorsFound>(
      &FrontActors::banks, ReadConnectors{}, [](PendingRequest& asker, const ConnectorsFound& found) {
        answer_list(asker, "data", found.connectors,
                    [&](std::string& out, const ConnectorView& c) { append_connector(out, c, asker.lang); });
      });
}

Task list_connectors(Call& call) {
  query_of(call);
  return ask_all();
}

Task show_connector(Call& call) {
  query_of(call);
  auto name = name_in_path(call);
  return call.errors.empty() ? ask_one(ReadConnectors{std::move(name)}) : Task{};
}

template <bool all>
Task reset_circuit(Call& call) {
  const auto name = all ? "" : name_in_path(call);
  const ResetCircuit request{call.acting(), name,
                             body_of(call, parse_cancellation(call.request.body)).value_or("")};
  return [request, show = all ? ask_all() : ask_one(ReadConnectors{name})](FrontContext context,
                                                                           const PendingPtr& asker) {
    context.ask<ManagerAnswer>(
        &FrontActors::connector_manager, request, asker, [=](PendingRequest& t, const ManagerAnswer& done) {
          done.refusals.empty() ? show(context, asker) : t.decline(done.refusals.front());
        });
  };
}

Task check(Call& call) {
  auto name = name_in_path(call);
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
  return call.errors.empty() ? ask_one(CheckConnector{std::move(name)}, call.route.status) : Task{};
}

template <bool hold>
Task change_hold(Call& call) {
  auto name = name_in_path(call);
  auto reason = body_of(call, parse_reason(call.request.body));
  if (!call.errors.empty()) return {};
  return ask_one(HoldConnector{
      .caller = call.acting(), .name = std::move(name), .reason = std::move(*reason), .hold = hold});
}
}  // namespace

Resource connector_resource() {
  return {.schemas = R"json({
"Connector": {"type": "object", "required": ["name", "type", "banks", "state", "since", "text", "breaker", "in_progress", "room", "failed_calls", "in_doubt", "waiting", "hold", "incident",
    "id", "breakers", "source", "version", "status", "priority", "trouble", "settings", "secrets"], "properties": {
  "id": {"type": "string", "description": "Its name."}, "breakers": {"$ref": "#/components/schemas/Breakers"},
  "source": {"enum": ["file", "record", "sandbox"]}, "version": {"type": "integer", "description": "Of the record that it runs with; 0: it has none."},
  "status": {"enum": ["active", "draining", "testing"]}, "priority": {"type": "integer"},
  "trouble": {"type": ["string", "null"], "description": "Why its newest settings or secrets are not in use."},
  "settings": {"type": "object", "description": "As PUT takes them."},
  "secrets": {"type": "array", "items": {"type": "object", "required": ["setting", "reference", "rotated_at", "expires_at"], "properties": {
    "setting": {"type": "string"}, "reference": {"type": "string"}, "rotated_at": {"$ref": "#/components/schemas/Time"}, "expires_at": {"$ref": "#/components/schemas/Time"}}}},
  "name": {"type": "string", "examples": ["DAKAR"]}, "type": {"type": "string"},
  "banks": {"type": "array", "items": {"type": "string", "examples": ["DAKRSNDA", "MTN-GH"]}, "description": "Who is paid over it: BICs of banks, or codes of operators. Empty: all others."},
  "state": {"enum": ["working", "silent", "recovering", "held", "not_paying", "locked_out"],
    "description": "not_paying: the bank answers inquiries, but takes no payment. locked_out: it refuses our account, or the TLS handshake fails."},
  "unpaid_banks": {"type": "array", "items": {"type": "string"}, "description": "With not_paying: the banks or operators for which it takes no payment."},
  "since": {"$ref": "#/components/schemas/Time", "description": "Null: since the start."},
  "text": {"type": "string", "description": "What people should know, in their language. Empty if it works."},
  "breaker": {"enum": ["CLOSED", "OPEN", "HALF_OPEN"]}, "last_answer_at": {"$ref": "#/components/schemas/Time"},
  "last_error": {"type": ["object", "null"], "required": ["at", "text"], "properties": {"at": {"$ref": "#/components/schemas/Time"}, "text": {"type": "string"}}},
  "next_check_at": {"$ref": "#/components/schemas/Time"},
  "in_progress": {"type": "integer", "description": "Payments at the bank now."}, "room": {"type": "integer", "description": "How many may be there at once."},
  "answer_ms": {"type": ["object", "null"], "description": "Of the last minutes: half of the payments, and 95 of 100, were answered within this time.",
    "required": ["p50", "p95"], "properties": {"p50": {"type": "integer"}, "p95": {"type": "integer"}}},
  "failed_calls": {"type": "integer", "description": "Payments and inquiries of the last minute that got no answer or an error."},
  "in_doubt": {"allOf": [{"$ref": "#/components/schemas/Sums"}], "properties": {"oldest_at": {"$ref": "#/components/schemas/Time"}}},
  "waiting": {"allOf": [{"$ref": "#/components/schemas/Sums"}], "description": "The money is held, and nothing is on its way.", "properties": {
    "first_fails_at": {"$ref": "#/components/schemas/Time", "description": "When the first of them expires if its bank does not take it."}}},
  "hold": {"type": ["object", "null"], "required": ["by", "reason", "at"], "properties": {
    "by": {"type": "string"}, "reason": {"type": "string"}, "at": {"$ref": "#/components/schemas/Time"}}},
  "incident": {"type": ["string", "null"], "description": "The open one, inc_…."}}},
"Breakers": {"type": "object", "required": ["send", "inquiry"], "properties": {"send": {"enum": ["CLOSED", "OPEN", "HALF_OPEN"]}, "inquiry": {"enum": ["CLOSED", "OPEN"]}}},
"Connectors": {"type": "object", "required": ["data"], "properties": {"data": {"type": "array", "items": {"$ref": "#/components/schemas/Connector"}}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/connectors",
               .summary = "The state of each connection to a bank",
               .needs = Scope::operations_read,
               .answer = "Connectors",
               .read = list_connectors},
              {.method = "GET",
               .pattern = "/api/v1/connectors/{name}",
               .summary = "The state of one connection to a bank",
               .needs = Scope::operations_read,
               .answer = "Connector",
               .refusals = {Errc::not_found},
               .read = show_connector},
              {.method = "POST",
               .pattern = "/api/v1/connectors/{name}/check",
               .summary = "Ask the bank now about a payment",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::no_body,
               .status = 202,
               .answer = "Connector",
               .refusals = {Errc::not_found},
               .read = check},
              {.method = "POST",
               .pattern = "/api/v1/connectors/{name}/health",
               .summary = "Check the bank's health now",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::no_body,
               .answer = "Connector",
               .refusals = {Errc::not_found},
               .read = check},
              {.method = "POST",
               .pattern = "/api/v1/connectors/{name}/reset-circuit",
               .summary = "Close the breakers of a connector",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::cancellation,
               .answer = "Connector",
               .refusals = {Errc::not_found},
               .read = reset_circuit<false>},
              {.method = "POST",
               .pattern = "/api/v1/connectors/reset-circuit",
               .summary = "Close the breakers of all connectors",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::cancellation,
               .answer = "Connectors",
               .read = reset_circuit<true>},
              {.method = "POST",
               .pattern = "/api/v1/connectors/{name}/hold",
               .summary = "Send nothing over this connector, and let none of its orders expire",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "Reason",
               .answer = "Connector",
               .refusals = {Errc::not_found, Errc::already_held},
               .read = change_hold<true>},
              {.method = "POST",
               .pattern = "/api/v1/connectors/{name}/release",
               .summary = "Send payments over a held connector again",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "Reason",
               .answer = "Connector",
               .refusals = {Errc::not_found, Errc::not_held},
               .read = change_hold<false>},
          }};
}
}  // namespace settled
