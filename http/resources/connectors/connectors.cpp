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
                                answer_with(asker, status, connector_shape, found.connectors.at(0),
                                            asker.lang);
                              });
}

Task ask_all() {
  return ask<ConnectorsFound>(&FrontActors::banks, ReadConnectors{},
                              [](PendingRequest& asker, const ConnectorsFound& found) {
                                answer_list(asker, found.connectors, with(connector_shape, asker.lang));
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
    context.ask<ManagerAnswer>(&FrontActors::connector_manager, request, asker,
                               [=](PendingRequest& t, const ManagerAnswer& done) {
                                 if (done.refusals.empty()) return show(context, asker);
                                 t.decline(done.refusals.front());
                               });
  };
}

Task check(Call& call) {
  auto name = name_in_path(call);
  expect_no_body(call);
  return call.errors.empty() ? ask_one(CheckConnector{std::move(name)}, call.route.status) : Task{};
}

template <bool hold>
Task change_hold(Call& call) {
  auto name = name_in_path(call);
  auto reason = read_body<reason_body>(call);
  if (!reason || !call.errors.empty()) return {};
  return ask_one(HoldConnector{
      .caller = call.acting(), .name = std::move(name), .reason = std::move(*reason), .hold = hold});
}
}  // namespace

Resource connector_resource() {
  return {.shapes = {described<connector_shape>},
          .lists = {{"Connectors", "Connector"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/connectors",
               .summary = "The state of each connection to a bank",
               .needs = Scope::operations_read,
               .answer = "Connectors",
               .read = list_connectors,
               .whole_list = true},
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
               .summary = "Send nothing over this connector. Its orders wait; only collections expire",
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
