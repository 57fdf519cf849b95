// The work queue and the requests for approval (domain/work/work_item.hpp).
#pragma once
#include "domain/work/work_item.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// Asks for all that waits. Answered with WorkFound, in no order. The asker leaves out what its client may
/// not see.
struct ReadWork {
  std::string participant;  // empty: the institution
};
struct WorkFound {
  std::vector<WorkItem> items = {};
  bool is_whole = true;  // false: a source has not answered, or has more items than are read
};
/// actors/work/work_queue: gathers the items from their sources.
using WorkQueueActor = caf::typed_actor<caf::replies_to<ReadWork>::with<WorkFound>>;

/// Asks for requests for approval with all that an approver signs, also for those that have ended. Answered
/// with WorkFound, in no order. An id that names no request of this participant is left out.
struct ReadApprovals {
  std::string participant;
  std::vector<std::string> ids;
  bool with_words = false;
};
/// actors/work/approval_desk.
using ApprovalDeskActor = caf::typed_actor<caf::replies_to<ReadApprovals>::with<WorkFound>>;

/// storage/work/pg_work: the part of both answers that the database and the records have.
using WorkReaderActor = Extended<WorkQueueActor, caf::replies_to<ReadApprovals>::with<WorkFound>>;

}  // namespace settled
