// The events of the hub's settlements, on their way from storage/hub/pg_hub into the hash chain.
#pragma once
#include "messages/hub.hpp"
#include "messages/notes.hpp"
#include "messages/transport/interface.hpp"

#include <cstdint>
#include <vector>

namespace settled {

/// Asks for the oldest events that are not in the chain yet. Answered with HubEventsFound.
struct ReadHubEvents {};
struct HubEventsFound {
  struct One {
    std::int64_t settlement = 0;
    NoteEvent note;
  };
  std::vector<One> events;
};
/// storage/hub/pg_hub, as the recorder knows it.
using HubBooksWithEvents = Extended<HubBooksActor, caf::replies_to<ReadHubEvents>::with<HubEventsFound>>;

/// The books may have new events. It has no answer.
struct RecordHubEvents {};
/// actors/hub/hub_recorder: takes these events to the ledger writer.
using HubRecorderActor = caf::typed_actor<caf::reacts_to<RecordHubEvents>>;

}  // namespace settled
