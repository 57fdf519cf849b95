// WEBHOOK SENDER: follows the log, and calls the receivers (delivery/webhooks/dispatcher.hpp).
//
// Spawned by   runtime/, detached, because it blocks on the database. No payment waits for it.
// Remembers    nothing that the store does not have, but for the calls that are under way.
// On failure   the next one goes on from the stored cursors, and makes those calls again.
#pragma once
#include "delivery/webhooks/dispatcher.hpp"
#include "messages/transport/local.hpp"

namespace settled {

WebhookSenderActor spawn_webhook_sender(caf::actor_system& system,
                                        const std::shared_ptr<WebhookDispatcher>& dispatcher);
}  // namespace settled
