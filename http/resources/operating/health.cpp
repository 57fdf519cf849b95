// Is the process alive, does it take work, how are its parts; and the metrics.
#include "http/call.hpp"
#include "http/desk.hpp"
#include "http/resources/resources.hpp"

#include <fmt/format.h>

#include <iterator>

namespace settled {
namespace {
/// Health must answer while everything else hangs. Without an answer of the actors it is not well.
template <class Show>
Task ask_health(Show show) {
  return [show](Desk desk, const TicketPtr& ticket) {
    const auto silent = [=] {
      HealthReport report;
      report.items.push_back({"service", false, "the actors did not answer in time"});
      guarded(ticket, [&] { show(*ticket, report); });
    };
    const auto& state = desk.self->state;
    if (!state.actors.health) return silent();
    desk.self->request(state.actors.health, state.limits.health_max, ReadHealth{})
        .then([=](const HealthReport& report) { guarded(ticket, [&] { show(*ticket, report); }); },
              [=](caf::error&) { silent(); });
  };
}

Task in_short(Call&) {
  return ask_health([](Ticket& ticket, const HealthReport& report) {
    answer_json(ticket, 200, [&](std::string& out) { append_health(out, report, false); });
  });
}

Task in_detail(Call&) {
  return ask_health([](Ticket& ticket, const HealthReport& report) {
    answer_json(ticket, 200, [&](std::string& out) { append_health(out, report, true); });
  });
}

Task ready(Call&) {
  return ask_health([](Ticket& ticket, const HealthReport& report) {
    auto response = json_response(report.ready ? 200 : 503);
    std::string& out = response.body;
    if (report.ready) {
      out = R"({"status":"ready"})";
    } else {
      out = R"({"status":"not_ready","reasons":[)";
      for (const HealthItem& item : report.items) {
        // This route needs no key, and what a restore has lost names clients and their keys.
        if (item.ok || item.name == "lost") continue;
        if (out.back() != '[') out += ',';
        append_json_string(out, item.name + ": " + item.detail);
      }
      fmt::format_to(std::back_inserter(out), "],\"recovering\":{}}}", report.recovering);
      response.headers.emplace_back("Retry-After", "2");
    }
    ticket.answer(std::move(response));
  });
}

std::optional<Response> not_ready_while_stopping(const Request&, const FrontStatus& status) {
  if (!status.draining) return std::nullopt;
  auto response = json_response(503);
  response.body = R"({"status":"not_ready","reasons":["shutting down"],"recovering":0})";
  return response;
}

Task node_serves(Call&) {
  const auto show = [](Ticket& ticket, const ClusterView& cluster) {
    answer_json(ticket, cluster.serves ? 200 : 503, [&](std::string& out) {
      out = cluster.serves ? R"({"status":"ready"})" : R"({"status":"not_ready"})";
    });
  };
  return [show](Desk desk, const TicketPtr& ticket) {
    if (!desk.self->state.actors.cluster) return show(*ticket, {});
    desk.ask<ClusterView>(&FrontActors::cluster, ReadCluster{}, ticket, show, &FrontLimits::health_max);
  };
}

std::optional<Response> live(const Request&, const FrontStatus&) {
  auto response = json_response(200);
  response.body = R"({"status":"live"})";
  return response;
}

std::optional<Response> metrics(const Request&, const FrontStatus& status) {
  auto response = json_response(200);
  response.content_type = "text/plain; version=0.0.4; charset=utf-8";
  response.body = status.metrics_text();
  return response;
}
}  // namespace

Resource health_resource() {
  return {.schemas = R"json({
"Health": {"type": "object", "required": ["status", "version", "commit", "schema"], "properties": {"status": {"enum": ["ok", "degraded"]},
  "version": {"type": "string", "examples": ["0.2.0"]}, "commit": {"type": "string"},
  "schema": {"type": "integer", "description": "The number of the last migration of the database."}}},
"Live": {"type": "object", "required": ["status"], "properties": {"status": {"const": "live"}}},
"Ready": {"type": "object", "required": ["status"], "properties": {"status": {"enum": ["ready", "not_ready"]},
  "reasons": {"type": "array", "items": {"type": "string"}}, "recovering": {"type": "integer"}}},
"HealthDetailed": {"type": "object", "required": ["status", "ready", "items"], "properties": {
  "status": {"enum": ["ok", "degraded"]}, "ready": {"type": "boolean"},
  "version": {"type": "string"}, "commit": {"type": "string"}, "schema": {"type": "integer"},
  "items": {"type": "array", "items": {"type": "object", "properties": {"name": {"type": "string"}, "ok": {"type": "boolean"}, "detail": {"type": "string"}}}},
  "in_flight": {"type": "integer"}, "unknown": {"type": "integer"}, "recovering": {"type": "integer"}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/health",
               .summary = "Is the process well?",
               .needs = Scope::open,
               .answer = "Health",
               .read = in_short,
               .about_health = true,
               .answered_by = AnsweredBy::owner_if_there},
              {.method = "GET",
               .pattern = "/api/v1/health",
               .summary = "Is the process well?",
               .needs = Scope::open,
               .answer = "Health",
               .read = in_short,
               .about_health = true,
               .answered_by = AnsweredBy::owner_if_there},
              {.method = "GET",
               .pattern = "/api/v1/health/live",
               .summary = "Is the process alive?",
               .needs = Scope::open,
               .answer = "Live",
               .answer_at_once = live,
               .about_health = true,
               .answered_by = AnsweredBy::this_node},
              {.method = "GET",
               .pattern = "/api/v1/health/node",
               .summary = "Should a load balancer send requests to this node?",
               .needs = Scope::open,
               .answer = "Ready",
               .other_answers = {{503, "It stops, reaches no owner, or may not take over", "Ready"}},
               .read = node_serves,
               .answer_at_once = not_ready_while_stopping,
               .about_health = true,
               .answered_by = AnsweredBy::this_node},
              {.method = "GET",
               .pattern = "/api/v1/health/ready",
               .summary = "Does the process take work?",
               .needs = Scope::open,
               .answer = "Ready",
               .other_answers = {{503, "Not ready, and why", "Ready"}},
               .read = ready,
               .answer_at_once = not_ready_while_stopping,
               .about_health = true,
               .answered_by = AnsweredBy::owner_if_there},
              {.method = "GET",
               .pattern = "/api/v1/health/detailed",
               .summary = "Health, part by part",
               .needs = Scope::operations_read,
               .answer = "HealthDetailed",
               .read = in_detail,
               .about_health = true,
               .answered_by = AnsweredBy::owner_if_there},
              {.method = "GET",
               .pattern = "/metrics",
               .summary = "Metrics in Prometheus' text format",
               .needs = Scope::operations_read,
               .answer = "text/plain",
               .answer_at_once = metrics,
               .open_on_loopback = true,
               .answered_by = AnsweredBy::this_node},
          }};
}
}  // namespace settled
