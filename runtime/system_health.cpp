#include "actors/health.hpp"
#include "runtime/system_impl.hpp"

#include <filesystem>

namespace settled {
namespace {
/// An alert of deploy/prometheus/alerts.yml has the same limit.
std::string disk_trouble(const std::string& data_dir) {
  std::error_code unreadable;
  const auto disk = std::filesystem::space(data_dir, unreadable);
  if (unreadable || disk.available >= disk.capacity / 20) return {};
  return "only " + std::to_string(disk.available / 1'000'000) + " MB are free for " + data_dir;
}
}  // namespace

HealthActor System::Impl::start_health() {
  HealthSources sources{
      .intake = intake_actor,
      .reader = health_reader,
      .hub = hub,
      .ledger_trouble = [this] { return ledger_trouble.get(); },
      .sends_stopped = [this] { return books.sends_stopped(); },
      .sends_wait = [this] { return books.waits_for_first_check(); },
      .disk_trouble = [this] { return disk_trouble(config.storage.data_dir); },
      .secrets_trouble = [this] { return secrets_trouble.get(); },
      .lost_in_restore =
          [this] { return books.quarantined() ? books.records_seen().lost() : std::vector<std::string>(); },
      .parked_actors = [this] { return tree.parked(); },
      .clock = clock,
      .ending = [this] { return ending.load(); }};
  if (certificate) sources.certificate = [this] { return certificate->health(clock()); };
  sources.side_parts = [this] {
    auto items = health_of_setups();
    if (auto why = grpc_trouble.get(); !why.empty()) items.push_back({"grpc", false, std::move(why)});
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
