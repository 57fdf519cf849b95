// The bridge to NATS: what it is asked, and what it needs of the database.
#pragma once
#include "domain/refusal.hpp"
#include "messages/reading.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

struct ResendEvents {
  std::int64_t from = 1;
};
struct EventsResent {
  std::int64_t count = 0;  // that go once more
  Refusal refusal = {};
};
using NatsBridgeActor = caf::typed_actor<caf::replies_to<ResendEvents>::with<EventsResent>>;

/// A row of nats_places.
struct NatsPlace {
  std::int64_t event = 0, message = 0;
  int round = 0;
};

/// Each function blocks, and throws if the database fails.
class NatsStore {
 public:
  virtual ~NatsStore() = default;
  virtual NatsPlace place() = 0;
  virtual void keep(const NatsPlace& place) = 0;
  virtual std::vector<EventView> events(std::int64_t after, int limit) = 0;
};
}  // namespace settled
