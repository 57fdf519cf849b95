#include "actors/nats_bridge.hpp"

#include <caf/event_based_actor.hpp>

namespace settled {

struct NatsRound {};

namespace {
caf::behavior nats_bridge(caf::event_based_actor* self, const std::shared_ptr<NatsPublisher>& publisher) {
  self->send(self, NatsRound{});
  return {[=](const NatsRound&) { self->delayed_send(self, publisher->round(), NatsRound{}); },
          [=](const ResendEvents& request) -> caf::result<EventsResent> {
            try {
              return publisher->resend(request.from);
            } catch (const std::exception& e) {
              return caf::make_error(caf::sec::runtime_error, std::string("database: ") + e.what());
            }
          }};
}
}  // namespace

caf::actor spawn_nats_bridge(caf::actor_system& system, const std::shared_ptr<NatsPublisher>& publisher) {
  return system.spawn<caf::detached>(nats_bridge, publisher);
}
}  // namespace settled
