#include "actors/health.hpp"

#include "runtime/cluster/node.hpp"
#include "runtime/system_impl.hpp"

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

ClusterActor System::Impl::start_cluster_desk() {
  if (!node) return {};
  const auto desk = [this]() -> ClusterActor::behavior_type {
    return {[this](const ReadCluster&) { return node->view(); },
            [this](const HandOver& request) { return node->hand_over(request); }};
  };
  const auto spawn = [desk](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn(desk));
  };
  return caf::actor_cast<ClusterActor>(supervised(ActorKind::health, spawn, "cluster_desk"));
}

// It is asked only if the owner cannot be.
HealthActor System::Impl::start_standby_health() {
  const auto report = [this](const ReadHealth&) {
    const auto cluster = node->view();
    HealthReport out{
        .items = {{"owner", false, process.ending ? "this node is stopping" : "this node reaches none"}}};
    if (!cluster.database_trouble.empty())
      out.items.push_back({"database", false, "this node cannot use it"});
    add_cluster(cluster, out.items);
    return out;
  };
  return caf::actor_cast<HealthActor>(supervised(ActorKind::health, [report](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(
        self->spawn([report]() -> HealthActor::behavior_type { return {report}; }));
  }));
}

HealthActor System::Impl::start_health() {
  HealthSources sources{
      .intake = intake_actor,
      .reader = health_reader,
      .hub = hub,
      .ledger_trouble = [this] { return ledger_trouble.get(); },
      .sends_stopped = [this] { return books.sends_stopped(); },
      .sends_wait = [this] { return books.waits_for_first_check(); },
      .disk_trouble = [this] { return disk_trouble(config.storage.data_dir); },
      .secrets_trouble = [this] { return process.secrets_trouble.get(); },
      .lost_in_restore =
          [this] { return books.quarantined() ? books.records_seen().lost() : std::vector<std::string>(); },
      .parked_actors = [this] { return tree.parked(); },
      .clock = clock,
      .ending = [this] { return ending.load(); }};
  if (process.certificate) sources.certificate = [this] { return process.certificate->health(clock()); };
  sources.side_parts = [this] {
    auto items = health_of_setups();
    add_lag(log_readers, items);
    if (node) add_cluster(node->view(), items);
    if (auto why = process.grpc_trouble.get(); !why.empty()) items.push_back({"grpc", false, std::move(why)});
    if (lacks_descriptors())
      items.push_back({"ports", false, "no file descriptor is left for a new connection"});
    return items;
  };
  sources.rails = [this] {
    std::vector<RailActor> breakers;
    for (const RailPtr& rail : rails.running())
      if (rail->breaker) breakers.push_back(rail->context->rail);
    return breakers;
  };
  return caf::actor_cast<HealthActor>(supervised(ActorKind::health, [sources](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn(health, sources));
  }));
}
}  // namespace settled
