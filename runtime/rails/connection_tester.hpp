// CONNECTION TESTER: logs in at a bank with the settings of a connector that is not approved yet, and asks
// about a payment that does not exist. At a bank that takes files, it lists the inbox.
//
// Spawned by   the connector manager, one for each test.
// Waits for    the bank, so it has a thread of its own.
// Ends         after its answer.
#pragma once
#include "messages/connectors.hpp"
#include "runtime/rails/connector_registry.hpp"

namespace settled {

using ConnectionTesterActor = caf::typed_actor<caf::replies_to<TestConnector>::with<ConnectorTested>>;
ConnectionTesterActor spawn_connection_tester(caf::actor_system& system,
                                              std::shared_ptr<Connector> connector);

}  // namespace settled
