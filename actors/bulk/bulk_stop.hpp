// BULK STOP: cancels the payments of a stopped file that have not left.
//
// Spawned by   actors/bulk/bulk_supervisor, one for each stopped job that has open payments or a portion on
// its way to
//              the ledger, and again after a restart.
// Remembers    only who waits for it. The ledger decides for each payment whether it can be cancelled.
// Repeats      its round, because a portion may arrive after the stop, and because a payment that cannot be
//              cancelled now may be later: after a quarantine, or when it waits for another operator.
// Ends         when each payment of the job has ended.
// On failure   the supervisor starts it again.
#pragma once
#include "actors/bulk/bulk_job.hpp"

#include <caf/typed_response_promise.hpp>

#include <chrono>
#include <cstddef>
#include <vector>

namespace settled {

/// Supervisor to stop. Answered with BulkCancelled when the ledger has decided once about each payment of the
/// job.
struct AwaitBulkCancels {};
struct BulkCancelled {};
/// Stop to itself: the next round.
struct CancelBulkRows {};

using BulkStopActor =
    caf::typed_actor<caf::replies_to<AwaitBulkCancels>::with<BulkCancelled>, caf::reacts_to<CancelBulkRows>>;

struct BulkStopState {
  BulkJobSettings settings;
  BulkId job;
  std::size_t unanswered = 0;  // cancellations of this round
  bool complete = false;       // this round has seen all payments, and has lost no answer
  bool decided = false;        // a round was complete
  std::chrono::milliseconds pause{0};
  std::vector<caf::typed_response_promise<BulkCancelled>> waiting;
  static inline const char* name = "bulk_stop";
};
BulkStopActor::behavior_type bulk_stop(BulkStopActor::stateful_pointer<BulkStopState> self,
                                       BulkJobSettings settings, BulkId job);

}  // namespace settled
