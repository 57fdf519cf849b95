// Is the process alive, does it take work, how are its parts; and the metrics.
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "telemetry/version.hpp"

#include <fmt/format.h>

#include <iterator>

namespace settled {
namespace {
/// Health must answer while everything else hangs. Without an answer of the actors it is not well.
template <class Show>
Task ask_health(Show show) {
  return [show](FrontContext context, const PendingPtr& asker) {
    context.ask_besides<HealthReport>(
        &FrontActors::health, ReadHealth{}, asker,
        [show](PendingRequest& t, const HealthReport* report) {
          show(t, report ? *report : silent_health());
        },
        &FrontLimits::health_max);
  };
}

void health_shape(Shape out, const HealthReport& report) {
  out.named("Health");
  out.text("status", std::ranges::all_of(report.items, &HealthItem::ok) ? "ok" : "degraded",
           {.one_of = "ok|degraded"});
  out.text("version", this_build.version, {.like = "0.6.0"});
  out.text("commit", this_build.commit);
  out.number("schema", this_build.schema, {"The number of the last migration of the database."});
}

void detailed_health_shape(Shape out, const HealthReport& report) {
  out.named("HealthDetailed");
  health_shape(out, report);
  out.flag("ready", report.ready);
  out.list("items", report.items, [&](const HealthItem& item) {
    out.text("name", item.name);
    out.flag("ok", item.ok);
    out.text("detail", item.detail);
  });
  out.number("in_flight", report.in_flight);
  out.number("unknown", report.unknown);
  out.number("recovering", report.recovering);
}

Task in_short(Call&) {
  return ask_health([](PendingRequest& asker, const HealthReport& report) {
    answer_with(asker, 200, health_shape, report);
  });
}

void concern_shape(Shape out, const Concern& one, Lang lang) {
  const ConcernRow& row = row_of(one.kind);
  out.named("Concern");
  out.text("kind", row.name,
           {.says = "docs/operate/monitoring.md lists them. More may come.", .like = "grave_break"});
  out.text("severity", to_string(row.severity),
           {.says = "page wakes a person, attention needs one now, and a notice can wait.",
            .one_of = "page|attention|notice"});
  out.text("subject", one.subject, {"Tells those of one kind apart. It may be empty."});
  out.text("title", row.title.in(lang));
  out.text("cause", one.cause.in(lang));
  out.text("since", rfc3339(one.since), {.as = "Time"});
  out.number("count", one.count);
  out.list("sums", one.sums, [&](const Money& sum) { out.money(sum); });
  out.text("remedy", row.remedy.in(lang));
  out.text("runbook", fmt::format("docs/{}/runbook.md#{}", lang == Lang::fr ? "fr" : "operate", row.section));
}

void concerns_shape(Shape out, const ConcernList& list, Lang lang) {
  out.named("Concerns");
  out.list("data", list.all, with(concern_shape, lang));
  out.json("next_cursor", "null", {.more = R"({"type":"null"})"});
  out.flag("needs_a_person", std::ranges::any_of(list.all, &Concern::needs_a_person));
  out.time("database_read_at", list.database_read_at);
}

Task list_concerns(Call&) {
  return ask<ConcernList>(&FrontActors::concerns, ReadConcerns{},
                          [](PendingRequest& asker, const ConcernList& list) {
                            answer_with(asker, 200, concerns_shape, list, asker.lang);
                          });
}

void show_in_detail(PendingRequest& asker, const HealthReport& report) {
  answer_with(asker, 200, detailed_health_shape, report);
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
    context.ask_besides<ConcernList>(
        &FrontActors::concerns, ReadConcerns{.asks_database = false}, asker,
        [=](PendingRequest& t, const ConcernList* list) {
          if (!list) return ask_health(show_in_detail)(context, asker);
          show_in_detail(t, with_grave_concerns(*list));
        },
        &FrontLimits::health_max);
  };
}

void ready_shape(Shape out, const HealthReport& report) {
  std::vector<std::string> reasons;
  // This route needs no key, and what a restore has lost names clients and their keys.
  for (const HealthItem& item : report.items)
    if (!item.ok && item.name != "lost") reasons.push_back(item.name + ": " + item.detail);
  out.named("Ready");
  out.text("status", report.ready ? "ready" : "not_ready", {.one_of = "ready|not_ready"});
  out.only_if(!report.ready).texts("reasons", reasons);
  out.only_if(!report.ready).number("recovering", report.recovering);
}

Task ready(Call&) {
  return ask_health([](PendingRequest& asker, const HealthReport& report) {
    auto response = json_response(report.ready ? 200 : 503);
    response.body = shaped(ready_shape, report);
    if (!report.ready) response.headers.emplace_back("Retry-After", "2");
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
    answer_json(asker, cluster.serves ? 200 : 503,
                cluster.serves ? R"({"status":"ready"})" : R"({"status":"not_ready"})");
  };
  return [show](FrontContext context, const PendingPtr& asker) {
    if (!context.state.actors.cluster) return show(*asker, {});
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
  return {.shapes = {described<health_shape>, described<detailed_health_shape>, described<concerns_shape>,
                     described<ready_shape>},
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
