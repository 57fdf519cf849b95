#include "actors/health.hpp"

#include "runtime/cluster/node.hpp"
#include "runtime/parts/connectors.hpp"

#include <cerrno>
#include <filesystem>
#include <fstream>

namespace settled {
namespace {
/// An alert of deploy/prometheus/alerts.yml has the same limit.
std::string disk_trouble(const std::string& data_dir) {
  std::error_code unreadable;
  const auto disk = std::filesystem::space(data_dir, unreadable);
  if (unreadable || disk.available >= disk.capacity / 20) return {};
  return "only " + std::to_string(disk.available / 1'000'000) + " MB are free for " + data_dir;
}

bool lacks_descriptors() { return !std::ifstream("/dev/null") && (errno == EMFILE || errno == ENFILE); }

void add_lag(const LogReaders& readers, std::vector<HealthItem>& items) {
  for (std::size_t i = 0; i < LogReaders::names.size(); ++i) {
    const auto place = readers.get(i);
    if (!place.after) continue;
    const auto lag = readers.lag_of(place);
    auto detail = "lag " + std::to_string(lag) + ", at event " + std::to_string(*place.after);
    if (lag > 0 && !place.slowest.empty()) detail += "; the slowest is " + place.slowest;
    if (!place.trouble.empty()) detail += "; " + place.trouble;
    items.push_back(
        {"events:" + std::string(LogReaders::names.at(i)), place.trouble.empty(), std::move(detail)});
  }
}

void add_cluster(const ClusterView& cluster, std::vector<HealthItem>& items) {
  const auto standbys = std::ranges::count_if(cluster.nodes, &NodeView::can_take_over);
  items.push_back({"standbys", standbys > 0, std::to_string(standbys) + " can take over"});
  if (cluster.synchronous && cluster.replicas.empty())
    items.push_back({"replication", false, "commits wait for a standby of PostgreSQL, and there is none"});
}
}  // namespace

void start_cluster_view(PartContext& context) {
  if (!context.node) return;
  const auto view = [&context]() -> ClusterActor::behavior_type {
    return {[&context](const ReadCluster&) { return context.node->view(); },
            [&context](const HandOver& request) { return context.node->hand_over(request); }};
  };
  context.actors.cluster = context.supervision.start({ActorKind::health, "cluster_desk"}, view);
}

void start_supervisor(PartContext& context) {
  context.actors.supervisor = context.supervision.start_supervisor();
}

// It is asked only if the owner cannot be.
void start_standby_health(PartContext& context) {
  const auto report = [&context](const ReadHealth&) {
    const auto cluster = context.node->view();
    HealthReport out{
        .items = {
            {"owner", false, context.process.ending ? "this node is stopping" : "this node reaches none"}}};
    if (!cluster.database_trouble.empty())
      out.items.push_back({"database", false, "this node cannot use it"});
    add_cluster(cluster, out.items);
    return out;
  };
  context.actors.health = context.supervision.start(
      ActorKind::health, [report]() -> HealthActor::behavior_type { return {report}; });
}

void start_health(PartContext& context) {
  HealthSources sources{.intake = context.actors.intake,
                        .reader = context.health_reader,
                        .hub = context.actors.hub,
                        .ledger_trouble = [&context] { return context.ledger_trouble.get(); },
                        .sends_stopped = [&context] { return context.books.sends_stopped(); },
                        .sends_wait = [&context] { return context.books.waits_for_first_check(); },
                        .disk_trouble = [&context] { return disk_trouble(context.config.storage.data_dir); },
                        .secrets_trouble = [&context] { return context.process.secrets_trouble.get(); },
                        .lost_in_restore = [&context] { return context.books.lost_in_restore(); },
                        .parked_actors = [&context] { return context.supervision.tree().parked(); },
                        .clock = context.clock,
                        .ending = [&context] { return context.ending.load(); }};
  if (context.process.certificate)
    sources.certificate = [&context] { return context.process.certificate->health(context.clock()); };
  sources.side_parts = [&context] {
    auto items = health_of_setups(context);
    add_lag(context.log_readers, items);
    if (context.node) add_cluster(context.node->view(), items);
    if (auto why = context.process.grpc_trouble.get(); !why.empty())
      items.push_back({"grpc", false, std::move(why)});
    if (lacks_descriptors())
      items.push_back({"ports", false, "no file descriptor is left for a new connection"});
    return items;
  };
  sources.rails = [&context] {
    std::vector<RailActor> breakers;
    for (const RailPtr& rail : context.connectors.registry.running())
      if (rail->breaker) breakers.push_back(rail->context->rail);
    return breakers;
  };
  context.actors.health = context.supervision.start(ActorKind::health, health, sources);
}
}  // namespace settled
