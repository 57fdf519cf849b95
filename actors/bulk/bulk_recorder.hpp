// BULK RECORDER: takes the events of files of payments from their store into the hash chain.
//
// Spawned by   runtime/, one per process.
// Remembers    only who waits for it. The store keeps an event, from the transaction of its change until it
//              finds it in the chain. So a crash neither loses an event nor doubles it.
// Works        at its start and when it is asked, until no event is left.
// On failure   of the store or of the ledger writer, it tries again after `retry_after`.
#pragma once
#include "messages/actors.hpp"
#include "messages/bulk.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <chrono>
#include <vector>

namespace settled {

/// Supervisor to recorder. Answered with EventNoted when the chain has all events that were stored before.
struct RecordBulkEvents {};
/// Recorder to itself: read the store.
struct LookForBulkEvents {};

using BulkRecorderActor =
    caf::typed_actor<caf::replies_to<RecordBulkEvents>::with<EventNoted>, caf::reacts_to<LookForBulkEvents>>;

struct BulkRecorderSettings {
  BulkStoreActor store;
  LedgerActor ledger;
  std::chrono::milliseconds retry_after{500};
};

struct BulkRecorderState {
  BulkRecorderSettings settings;
  bool working = false;
  std::vector<caf::typed_response_promise<EventNoted>> waiting;
  static inline const char* name = "bulk_recorder";
};
BulkRecorderActor::behavior_type bulk_recorder(BulkRecorderActor::stateful_pointer<BulkRecorderState> self,
                                               BulkRecorderSettings settings);

}  // namespace settled
