// APPROVAL DESK: reads requests for approval with all that an approver needs: what is signed, the payments
// that a false positive releases, and the request in words.
//
// Spawned by   runtime/, detached. It is apart from the work queue, because 1,000 requests take a while.
// Remembers    nothing.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/actors.hpp"
#include "messages/statements.hpp"
#include "messages/transport/local.hpp"
#include "messages/work.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <functional>

namespace settled {

struct ApprovalSources {
  WorkReaderActor reader;
  LedgerActor ledger;
  StatementReaderActor statements;
  std::function<std::shared_ptr<const Records>()> records;
  std::function<Digest(std::string_view)> digest;
};
ApprovalDeskActor::behavior_type approval_desk(ApprovalDeskActor::pointer self,
                                               const ApprovalSources& sources);

}  // namespace settled
