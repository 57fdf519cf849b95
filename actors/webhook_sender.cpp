#include "actors/webhook_sender.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

namespace settled {

struct WebhookRound {};

namespace {
caf::behavior webhook_sender(caf::event_based_actor* self,
                             const std::shared_ptr<WebhookDispatcher>& dispatcher) {
  self->send(self, WebhookRound{});
  return {[self, dispatcher](const WebhookRound&) {
    self->delayed_send(self, dispatcher->round(), WebhookRound{});
  }};
}
}  // namespace

caf::actor spawn_webhook_sender(caf::actor_system& system,
                                const std::shared_ptr<WebhookDispatcher>& dispatcher) {
  return system.spawn<caf::detached>(webhook_sender, dispatcher);
}
}  // namespace settled
