#include "actors/webhook_sender.hpp"

#include <caf/actor_system.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace settled {

struct WebhookRound {};

namespace {
using SenderWithTimer = WebhookSenderActor::extend<caf::reacts_to<WebhookRound>>;

SenderWithTimer::behavior_type webhook_sender(SenderWithTimer::pointer self,
                                              const std::shared_ptr<WebhookDispatcher>& dispatcher) {
  self->send(self, WebhookRound{});
  return {[dispatcher](const WebhooksChanged&) { dispatcher->load_again(); },
          [self, dispatcher](const WebhookRound&) {
            self->delayed_send(self, dispatcher->round(), WebhookRound{});
          }};
}
}  // namespace

WebhookSenderActor spawn_webhook_sender(caf::actor_system& system,
                                        const std::shared_ptr<WebhookDispatcher>& dispatcher) {
  return system.spawn<caf::detached>(webhook_sender, dispatcher);
}
}  // namespace settled
