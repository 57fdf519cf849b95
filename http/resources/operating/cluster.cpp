// The nodes of a cluster, and the hand-over of the ledger.
#include "text/catalogue/cluster.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
void node_shape(Shape out, const NodeView& node, Lang lang) {
  out.named("ClusterNode");
  out.text("name", node.name);
  out.text("address", node.address, {.like = "10.0.0.5:8087"});
  out.text("role", to_string(node.role), {.one_of = "owner|standby|away"});
  out.text("version", node.version);
  out.number("schema", node.schema);
  out.flag("can_take_over", node.can_take_over());
  out.text_or_null("trouble", node.trouble.in(lang));
  out.number("lag_events", node.lag, {"How far the replica that it reads is behind."});
  out.time("seen_at", node.seen_at);
}

void replica_shape(Shape out, const ReplicaView& replica) {
  out.named("Replica", "A standby of PostgreSQL. Without the role pg_monitor, only its name is known.");
  out.text("name", replica.name);
  const Shape known = out.only_if(!replica.state.empty());
  known.text("state", replica.state, {.like = "sync"});
  known.number("lag_bytes", replica.lag_bytes);
  known.number("lag_ms", replica.lag_ms);
}

void cluster_shape(Shape out, const ClusterView& cluster, Lang lang) {
  out.named("Cluster");
  out.text_or_null("answered_by", cluster.node,
                   {"A node's name. Null: this process is in no cluster, and the rest is empty."});
  out.flag("reaches_owner", cluster.reaches_owner);
  out.list("nodes", cluster.nodes, with(node_shape, lang));
  out.flag("synchronous", cluster.synchronous, {"A commit waits for a standby of PostgreSQL."});
  out.list("replicas", cluster.replicas, replica_shape);
  out.text_or_null("database_trouble", cluster.database_trouble, {"Why the lists are old."});
}

void show_cluster(PendingRequest& asker, const ClusterView& cluster) {
  answer_with(asker, 200, cluster_shape, cluster, asker.lang);
}

Task read_cluster(Call&) {
  return [](FrontContext context, const PendingPtr& asker) {
    if (!context.state.actors.cluster) return show_cluster(*asker, {});
    context.ask<ClusterView>(&FrontActors::cluster, ReadCluster{}, asker, show_cluster);
  };
}

void hand_over_shape(Shape out, const HandingOver& begun) {
  out.named("HandingOver");
  out.text("from", begun.from);
  out.text("to", begun.to);
}

HandOver hand_over_body(Body& in) {
  in.named("HandOver");
  return {in.line("to", false, 1, 300, {"A node's name. Default: the fittest standby."}).value_or("")};
}

Task hand_over(Call& call) {
  const auto request = read_body<hand_over_body>(call);
  if (!request) return {};
  return [request = *request, by = call.acting()](FrontContext context, const PendingPtr& asker) {
    if (!context.state.actors.cluster)
      return asker->decline({Errc::illegal_transition, "", say_cluster("cluster_none")});
    context.ask<HandingOver>(
        &FrontActors::cluster, request, asker, [=](PendingRequest&, const HandingOver& begun) {
          if (refused(*asker, begun.refusal)) return;
          const auto json = shaped(hand_over_shape, begun);
          // The owner answers all its requests before it stops.
          context.ask<EventNoted>(
              &FrontActors::ledger, NoteEvent{.kind = "cluster.handover", .payload = json, .caller = by},
              asker, [json](PendingRequest& noted, const EventNoted&) { answer_json(noted, 202, json); });
        });
  };
}
}  // namespace

Resource cluster_resource() {
  return {.shapes = {described<hand_over_body>, described<cluster_shape>, described<hand_over_shape>},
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
