// NATS BRIDGE: follows the log, and publishes each event (delivery/nats/publisher.hpp).
//
// Spawned by   runtime/, detached, because it blocks on NATS and the database. No payment waits for it.
// Remembers    nothing that the store does not have.
// On failure   the next one goes on from the stored place. NATS drops what it has already.
#pragma once
#include "delivery/nats/publisher.hpp"
#include "messages/transport/local.hpp"

#include <caf/actor_system.hpp>

namespace settled {

/// It answers as a NatsBridgeActor.
caf::actor spawn_nats_bridge(caf::actor_system& system, const std::shared_ptr<NatsPublisher>& publisher);
}  // namespace settled
