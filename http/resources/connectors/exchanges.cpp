// What a connector has said to its bank: the log, its figures, and the certification.
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/connectors/connector_json.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
Task list_exchanges(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const ListExchanges question{name_in_path(call), number_cursor_of(call, *query), limit_of(call, *query)};
  return ask<ExchangePage>(&FrontActors::exchanges, question,
                           [](PendingRequest& asker, const ExchangePage& page) {
                             if (refused(asker, page.refusal)) return;
                             answer_page(asker, page.items, page.next, exchange_shape);
                           });
}

void stats_shape(Shape out, const ConnectorView& c, const ExchangeSums& sums) {
  out.named("ConnectorStats");
  out.text("name", c.name);
  out.text("state", to_string(c.state));
  breakers_rows(out, c.rail);
  out.number("in_progress", c.rail.in_progress);
  out.list("operations", sums.operations,
           [&](const ExchangeSums::Operation& one) {
             out.text("operation", one.name);
             out.text("since", rfc3339(one.since), {.as = "Time"});
             out.number("calls", one.calls);
             out.number("failures", one.failures, {"Calls without a clear answer."});
             out.number("p50_ms", (one.p50 + 999) / 1'000);
             out.number("p95_ms", (one.p95 + 999) / 1'000);
           },
           {"Of the last day, and of at most the last 10,000 calls."});
}

Task show_stats(Call& call) {
  query_of(call);
  return [name = name_in_path(call)](FrontContext context, const PendingPtr& asker) {
    context.ask<ConnectorsFound>(&FrontActors::banks, ReadConnectors{name}, asker,
                                 [=](PendingRequest& t, const ConnectorsFound& found) {
                                   if (refused(t, found.refusal)) return;
                                   context.ask<ExchangeSums>(
                                       &FrontActors::exchanges, SumExchanges{name}, asker,
                                       [found](PendingRequest& last, const ExchangeSums& sums) {
                                         answer_with(last, 200, stats_shape, found.connectors.at(0), sums);
                                       });
                                 });
  };
}

CertifyConnector test_payment_body(Body& in, const Caller& caller, const std::string& connector) {
  in.named("TestPayment");
  const auto given = [&](std::string_view name, const char* says) {
    return in.line(name, false, 1, 40, {says}).value_or("");
  };
  return {caller,
          connector,
          given("bank", "The payee's bank or operator. Left out: the connector's first."),
          in.bic("from_bank", false),
          given("payee", "A test number, alias or account. Only the sandbox needs none."),
          given("amount", "Left out: 100."),
          given("currency", nullptr),
          given("account", "Our account at a bank that takes files. Only the sandbox needs none.")};
}

Task certify_connector(Call& call) {
  const auto request = read_body<test_payment_body>(call, call.acting(), name_in_path(call));
  return request ? ask<ConnectorDocument>(&FrontActors::certifier, *request, answer_document,
                                          &FrontLimits::certification_max)
                 : Task{};
}

Task show_certification(Call& call) {
  query_of(call);
  return ask<ConnectorDocument>(&FrontActors::exchanges, ReadCertification{name_in_path(call)},
                                answer_document);
}
}  // namespace

Resource exchange_resource() {
  return {.schemas = R"json({
"Certification": {"type": "object", "required": ["passed", "truth", "cases", "capabilities", "connector", "type", "version", "address", "amount", "currency", "by", "at"], "properties": {
  "passed": {"type": "boolean"}, "truth": {"enum": ["sandbox", "answers"], "description": "Who has counted the executions: the sandbox, or we from the bank's answers."},
  "cases": {"type": "array", "items": {"type": "object", "required": ["name", "result", "sent"], "properties": {
    "name": {"enum": ["payment", "refusal", "duplicate", "lost_answer", "not_found", "late_effect", "batch", "recall"]}, "result": {"enum": ["passed", "failed", "skipped"]},
    "sent": {"type": "array", "items": {"type": "object", "required": ["call", "outcome", "code", "times"], "properties": {
      "call": {"type": "string"}, "outcome": {"type": "string"}, "code": {"type": "string"}, "times": {"type": "integer"}}}},
    "reference": {"type": "string"}, "believed": {"enum": ["paid", "not_paid", "in_doubt"]},
    "executions": {"type": "integer", "description": "What is true: how often it was paid. Left out: not known."},
    "finding": {"enum": ["paid_twice", "not_found_too_early", "no_not_found", "wrong_belief", "no_verdict", "not_paid"]}}}},
  "settings": {"type": "array", "description": "Those on which the rail's documents disagree.", "items": {"type": "object", "required": ["name", "in_use", "accepted"], "properties": {
    "name": {"type": "string"}, "in_use": {"type": "string"}, "accepted": {"type": "array", "items": {"type": "string"}, "description": "The values that the rail has taken."}}}},
  "capabilities": {"type": "array", "items": {"type": "object", "required": ["name", "declared", "holds"], "properties": {
    "name": {"type": "string"}, "declared": {"type": "string"}, "holds": {"type": ["boolean", "null"], "description": "Null: no case has tried it."}}}},
  "connector": {"type": "string"}, "type": {"type": "string"}, "version": {"type": "integer"}, "address": {"type": "string"},
  "amount": {"type": "string"}, "currency": {"type": "string"}, "by": {"type": "string"}, "at": {"$ref": "#/components/schemas/Time"}}}
})json",
          .shapes = {described<test_payment_body>, described<exchange_shape>, described<stats_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/connectors/{name}/logs",
               .summary = "The calls of a connector, newest first",
               .needs = Scope::operations_read,
               .answer = "[Exchange]",
               .refusals = {Errc::not_found, Errc::search_too_long},
               .read = list_exchanges},
              {.method = "GET",
               .pattern = "/api/v1/connectors/{name}/stats",
               .summary = "Calls, failures and answer times of each operation",
               .needs = Scope::operations_read,
               .answer = "ConnectorStats",
               .refusals = {Errc::not_found},
               .read = show_stats},
              {.method = "POST",
               .pattern = "/api/v1/connectors/{name}/certification",
               .summary = "Try a connector with test payments and faults",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "TestPayment",
               .answer = "Certification",
               .refusals = with_amount({Errc::not_found, Errc::connector_in_use, Errc::illegal_transition}),
               .read = certify_connector},
              {.method = "GET",
               .pattern = "/api/v1/connectors/{name}/certification",
               .summary = "The report of its last certification",
               .needs = Scope::operations_read,
               .answer = "Certification",
               .refusals = {Errc::not_found},
               .read = show_certification},
          }};
}
}  // namespace settled
