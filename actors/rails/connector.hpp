// CONNECTOR: talks to one bank, for many settlements at once, without blocking.
//
// Spawned by   runtime/, one per connector. The circuit breaker before it limits the calls.
// Remembers    calls in progress. Nothing here has to survive a restart.
// Limits       a payment that arrives after its `not_after` is not sent, and is answered with not_sent.
// On failure   its callers get no answer. They reach their time limit, treat the outcome as unknown and ask
//              the bank.
#pragma once
#include "connectors/connector.hpp"
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <memory>
#include <unordered_map>

namespace settled {

using ConnectorWithCalls = ConnectorActor::extend<caf::reacts_to<CallDone>>;

/// What a call goes through now. Settings and secrets may be replaced between two calls.
struct ConnectorInUse {
  std::shared_ptr<Connector> connector;  // null: the rail has been stopped
  std::chrono::milliseconds send_max{0};
};
using FindConnector = std::function<ConnectorInUse()>;

struct ConnectorCalls {
  using Promise = caf::typed_response_promise<RailAnswer>;
  FindConnector in_use;
  Clock steady;  // the settlements use the same clock
  std::uint64_t next_ticket = 0;
  std::unordered_map<std::uint64_t, Promise> calls;  // in progress
  static inline const char* name = "connector";
};

ConnectorWithCalls::behavior_type connector(ConnectorWithCalls::stateful_pointer<ConnectorCalls> self,
                                            FindConnector in_use, Clock steady);

}  // namespace settled
