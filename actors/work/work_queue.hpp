// WORK QUEUE: gathers all that waits for a person from the database, the ledger, the screening of wallets and
// the alerts.
//
// Spawned by   runtime/, detached, because it waits for one source after the other.
// Remembers    nothing.
// Waits for    each source a few seconds. Without one, the answer says that it is not whole.
// On failure   the supervisor spawns it again.
#pragma once
#include "messages/actors.hpp"
#include "messages/concerns.hpp"
#include "messages/transport/local.hpp"
#include "messages/work.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

class BlockingAsker;

struct WorkQueueSources {
  WorkReaderActor reader;
  LedgerActor ledger;
  ListLoaderActor lists;
  ConcernsActor concerns;
};
WorkQueueActor::behavior_type work_queue(WorkQueueActor::pointer self, const WorkQueueSources& sources);

/// Returns the payments that wait for this participant's own approver. Only the ledger has their digests.
WorkFound own_approvals_of(const std::string& participant, const LedgerActor& ledger, BlockingAsker& asker);

}  // namespace settled
