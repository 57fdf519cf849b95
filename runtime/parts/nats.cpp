// The bridge to NATS.
#include "actors/nats_bridge.hpp"
#include "http/json/json_out.hpp"
#include "runtime/parts/parts.hpp"
#include "storage/nats/pg_nats_store.hpp"

namespace settled {

void start_nats(PartContext& context) {
  if (context.config.nats.url.empty()) return;
  const auto body_of_event = [](const EventView& event) { return shaped(event_shape, event); };
  context.actors.nats = context.supervision.start_with(ActorKind::nats, [=, &context](caf::actor_system& in) {
    const NatsConfig& nats = context.config.nats;
    const auto publisher = std::make_shared<NatsPublisher>(
        nats, pg_nats_store(context.database_url, nats.stream), context.log_readers, body_of_event);
    return caf::actor_cast<NatsBridgeActor>(spawn_nats_bridge(in, publisher));
  });
}
}  // namespace settled
