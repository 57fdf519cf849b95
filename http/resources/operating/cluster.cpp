// The nodes of a cluster, and the hand-over of the ledger.
#include "text/catalogue/cluster.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_fields.hpp"
#include "http/json/json_values.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
std::string node_json(const NodeView& node, Lang lang) {
  std::string out = "{";
  append_json_member(out, "name", node.name);
  append_json_member(out, "address", node.address);
  append_json_member(out, "role", to_string(node.role));
  append_json_member(out, "version", node.version);
  append_json_number(out, "schema", node.schema);
  append_json_bool(out, "can_take_over", node.can_take_over());
  append_json_nullable(out, "trouble", node.trouble.in(lang));
  append_json_number(out, "lag_events", node.lag);
  append_json_time(out, "seen_at", node.seen_at);
  return out + '}';
}

std::string replica_json(const ReplicaView& replica) {
  JsonObject out;
  out.text("name", replica.name);
  if (!replica.state.empty())
    out.text("state", replica.state).number("lag_bytes", replica.lag_bytes).number("lag_ms", replica.lag_ms);
  return out.done();
}

void show_cluster(PendingRequest& asker, const ClusterView& cluster) {
  answer_json(asker, 200, [&](std::string& out) {
    out += '{';
    append_json_nullable(out, "answered_by", cluster.node);
    append_json_bool(out, "reaches_owner", cluster.reaches_owner);
    append_json_name(out, "nodes");
    out += json_array(cluster.nodes, [&](const NodeView& node) { return node_json(node, asker.lang); });
    append_json_bool(out, "synchronous", cluster.synchronous);
    append_json_name(out, "replicas");
    out += json_array(cluster.replicas, replica_json);
    append_json_nullable(out, "database_trouble", cluster.database_trouble);
    out += '}';
  });
}

Task read_cluster(Call&) {
  return [](FrontContext context, const PendingPtr& asker) {
    if (!context.self->state.actors.cluster) return show_cluster(*asker, {});
    context.ask<ClusterView>(&FrontActors::cluster, ReadCluster{}, asker, show_cluster);
  };
}

Task hand_over(Call& call) {
  const auto request = body_of(
      call, parse_object<HandOver>(call.request.body, {"to"}, [](JsonFields& fields, const JsonTree&, auto&) {
        return HandOver{fields.line("to", false, 1, 300).value_or("")};
      }));
  if (!request) return {};
  return [request = *request, by = call.acting()](FrontContext context, const PendingPtr& asker) {
    if (!context.self->state.actors.cluster)
      return asker->decline({Errc::illegal_transition, "", say_cluster("cluster_none")});
    context.ask<HandingOver>(
        &FrontActors::cluster, request, asker, [=](PendingRequest&, const HandingOver& begun) {
          if (refused(*asker, begun.refusal)) return;
          const auto json = JsonObject{}.text("from", begun.from).text("to", begun.to).done();
          // The owner answers all its requests before it stops.
          context.ask<EventNoted>(&FrontActors::ledger,
                                  NoteEvent{.kind = "cluster.handover", .payload = json, .caller = by}, asker,
                                  [json](PendingRequest& noted, const EventNoted&) {
                                    answer_json(noted, 202, [&](std::string& out) { out = json; });
                                  });
        });
  };
}
}  // namespace

Resource cluster_resource() {
  return {.schemas = R"json({
"ClusterNode": {"type": "object", "required": ["name", "address", "role", "version", "schema", "can_take_over", "trouble", "lag_events", "seen_at"], "properties": {
  "name": {"type": "string"}, "address": {"type": "string", "examples": ["10.0.0.5:8087"]}, "role": {"enum": ["owner", "standby", "away"]},
  "version": {"type": "string"}, "schema": {"type": "integer"}, "can_take_over": {"type": "boolean"}, "trouble": {"type": ["string", "null"]},
  "lag_events": {"type": "integer", "description": "How far the replica that it reads is behind."},
  "seen_at": {"$ref": "#/components/schemas/Time"}}},
"Replica": {"type": "object", "required": ["name"], "description": "A standby of PostgreSQL. Without the role pg_monitor, only its name is known.", "properties": {
  "name": {"type": "string"}, "state": {"type": "string", "examples": ["sync"]}, "lag_bytes": {"type": "integer"}, "lag_ms": {"type": "integer"}}},
"Cluster": {"type": "object", "required": ["answered_by", "reaches_owner", "nodes", "synchronous", "replicas", "database_trouble"], "properties": {
  "answered_by": {"type": ["string", "null"], "description": "A node's name. Null: this process is in no cluster, and the rest is empty."},
  "reaches_owner": {"type": "boolean"}, "nodes": {"type": "array", "items": {"$ref": "#/components/schemas/ClusterNode"}},
  "synchronous": {"type": "boolean", "description": "A commit waits for a standby of PostgreSQL."},
  "replicas": {"type": "array", "items": {"$ref": "#/components/schemas/Replica"}},
  "database_trouble": {"type": ["string", "null"], "description": "Why the lists are old."}}},
"HandOver": {"type": "object", "additionalProperties": false, "properties": {"to": {"type": "string", "description": "A node's name. Default: the fittest standby."}}},
"HandingOver": {"type": "object", "required": ["from", "to"], "properties": {"from": {"type": "string"}, "to": {"type": "string"}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/cluster",
               .summary = "The nodes with their roles, versions and lag",
               .needs = Scope::operations_read,
               .answer = "Cluster",
               .read = read_cluster,
               .about_health = true,
               .answered_by = AnsweredBy::owner_if_there},
              {.method = "POST",
               .pattern = "/api/v1/cluster/handover",
               .summary = "Pass the ledger to another node; requests wait meanwhile",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "HandOver",
               .status = 202,
               .answer = "HandingOver",
               .refusals = {Errc::illegal_transition},
               .read = hand_over},
          }};
}
}  // namespace settled
