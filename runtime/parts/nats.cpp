// The bridge to NATS.
#include "actors/nats_bridge.hpp"
#include "http/json/json_out.hpp"
#include "runtime/system_impl.hpp"
#include "storage/nats/pg_nats_store.hpp"

namespace settled {

NatsBridgeActor System::Impl::start_nats() {
  if (config.nats.url.empty()) return {};
  const auto body_of_event = [](const EventView& event) {
    std::string body;
    append_event(body, event);
    return body;
  };
  return caf::actor_cast<NatsBridgeActor>(supervised(ActorKind::nats, [=,
                                                                       this](caf::event_based_actor* self) {
    return spawn_nats_bridge(self->system(), std::make_shared<NatsPublisher>(
                                                 config.nats, pg_nats_store(database_url, config.nats.stream),
                                                 log_readers, body_of_event));
  }));
}
}  // namespace settled
