// What actors/scheduler asks storage/history/pg_archivist to do.
#pragma once
#include "domain/clock.hpp"
#include "messages/transport/interface.hpp"
#include "text/text.hpp"

namespace settled {

/// Makes the partitions that are due, and compares the seals with what this node knows.
struct LookAfterHistory {
  Micros now = 0;
};
/// Purges what has reached its retention, reads some files again, and archives each month that is due.
struct MoveToArchive {
  Micros now = 0;
};
struct HistoryDone {
  bool ok = false;
  Text result;
};

using ArchivistActor = caf::typed_actor<caf::replies_to<LookAfterHistory>::with<HistoryDone>,
                                        caf::replies_to<MoveToArchive>::with<HistoryDone>>;
}  // namespace settled
