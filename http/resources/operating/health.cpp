// Is the process alive, does it take work, how are its parts; and the metrics.
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

#include <fmt/format.h>

#include <iterator>

namespace settled {
namespace {
/// Health must answer while everything else hangs. Without an answer of the actors it is not well.
template <class Show>
Task ask_health(Show show) {
  return [show](FrontContext context, const PendingPtr& asker) {
    const auto silent = [=] { guarded(asker, [&] { show(*asker, silent_health()); }); };
    const auto& state = context.self->state;
    if (!state.actors.health) return silent();
    context.self->request(state.actors.health, state.limits.health_max, ReadHealth{})
        .then([=](const HealthReport& report) { guarded(asker, [&] { show(*asker, report); }); },
              [=](caf::error&) { silent(); });
  };
}

Task in_short(Call&) {
  return ask_health([](PendingRequest& asker, const HealthReport& report) {
    answer_json(asker, 200, [&](std::string& out) { append_health(out, report, false); });
  });
}

std::string concerns_json(const std::vector<Concern>& all, Lang lang) {
  const auto sum_json = [](const Money& sum) {
    return JsonObject{}
        .text("amount", format_amount(sum.minor, sum.currency))
        .text("currency", sum.currency.code())
        .done();
  };
  return json_array(all, [&](const Concern& one) {
    const ConcernRow& row = row_of(one.kind);
    return JsonObject{}
        .text("kind", row.name)
        .text("severity", to_string(row.severity))
        .text("subject", one.subject)
        .text("title", row.title.in(lang))
        .text("cause", one.cause.in(lang))
        .text("since", rfc3339(one.since))
        .number("count", one.count)
        .raw("sums", json_array(one.sums, sum_json))
        .text("remedy", row.remedy.in(lang))
        .text("runbook", fmt::format("docs/runbook{}.md#{}", lang == Lang::fr ? ".fr" : "", row.section))
        .done();
  });
}

Task list_concerns(Call&) {
  return ask<ConcernList>(
      &FrontActors::concerns, ReadConcerns{}, [](PendingRequest& asker, const ConcernList& list) {
        answer_json(asker, 200, [&](std::string& out) {
          out = R"({"data":)" + concerns_json(list.all, asker.lang);
          append_json_nullable(out, "next_cursor", "");
          append_json_bool(out, "needs_a_person", std::ranges::any_of(list.all, &Concern::needs_a_person));
          append_json_time(out, "database_read_at", list.database_read_at);
          out += '}';
        });
      });
}

void show_in_detail(PendingRequest& asker, const HealthReport& report) {
  answer_json(asker, 200, [&](std::string& out) { append_health(out, report, true); });
}

/// Each concern that wakes a person, and is no item already, becomes one.
HealthReport with_grave_concerns(const ConcernList& list) {
  HealthReport report = list.health;
  for (const Concern& one : list.all)
    if (const ConcernRow& row = row_of(one.kind);
        row.severity == Urgency::page &&
        std::ranges::count(list.health.items, one.subject, &HealthItem::name) == 0)
      report.items.push_back({"concern:" + std::string(row.name), false, row.title.in(Lang::en)});
  return report;
}

Task in_detail(Call&) {
  return [](FrontContext context, const PendingPtr& asker) {
    const auto& state = context.self->state;
    const auto without_concerns = [=](const caf::error&) { ask_health(show_in_detail)(context, asker); };
    if (!state.actors.concerns) return without_concerns({});
    context.self
        ->request(state.actors.concerns, state.limits.health_max, ReadConcerns{.asks_database = false})
        .then(
            [=](const ConcernList& list) {
              guarded(asker, [&] { show_in_detail(*asker, with_grave_concerns(list)); });
            },
            without_concerns);
  };
}

Task ready(Call&) {
  return ask_health([](PendingRequest& asker, const HealthReport& report) {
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
    asker.answer(std::move(response));
  });
}

std::optional<Response> not_ready_while_stopping(const Request&, const FrontStatus& status) {
  if (!status.draining) return std::nullopt;
  auto response = json_response(503);
  response.body = R"({"status":"not_ready","reasons":["shutting down"],"recovering":0})";
  return response;
}

Task node_serves(Call&) {
  const auto show = [](PendingRequest& asker, const ClusterView& cluster) {
    answer_json(asker, cluster.serves ? 200 : 503, [&](std::string& out) {
      out = cluster.serves ? R"({"status":"ready"})" : R"({"status":"not_ready"})";
    });
  };
  return [show](FrontContext context, const PendingPtr& asker) {
    if (!context.self->state.actors.cluster) return show(*asker, {});
    context.ask<ClusterView>(&FrontActors::cluster, ReadCluster{}, asker, show, &FrontLimits::health_max);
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
"Concern": {"type": "object", "required": ["kind", "severity", "subject", "title", "cause", "since", "count", "sums", "remedy", "runbook"], "properties": {
  "kind": {"type": "string", "description": "docs/concerns.md lists them. More may come.", "examples": ["grave_break"]},
  "severity": {"enum": ["page", "attention", "notice"], "description": "page wakes a person, attention needs one now, and a notice can wait."},
  "subject": {"type": "string", "description": "Tells those of one kind apart. It may be empty."},
  "title": {"type": "string"}, "cause": {"type": "string"}, "since": {"$ref": "#/components/schemas/Time"}, "count": {"type": "integer"},
  "sums": {"type": "array", "items": {"type": "object", "required": ["amount", "currency"], "properties": {"amount": {"type": "string"}, "currency": {"type": "string"}}}},
  "remedy": {"type": "string"}, "runbook": {"type": "string"}}},
"Concerns": {"type": "object", "required": ["data", "needs_a_person", "database_read_at"], "properties": {
  "data": {"type": "array", "items": {"$ref": "#/components/schemas/Concern"}}, "needs_a_person": {"type": "boolean"},
  "database_read_at": {"$ref": "#/components/schemas/Time"}}},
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
               .pattern = "/api/v1/concerns",
               .summary = "All that is not well, the gravest first",
               .needs = Scope::operations_read,
               .answer = "Concerns",
               .refusals = {Errc::database_unavailable},
               .read = list_concerns,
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
