// What actors/scheduler asks storage/check/pg_books_checker to do.
#pragma once
#include "messages/books/daily.hpp"
#include "messages/operating.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// storage/check/pg_books_checker: checks the ledger, archives old holds and records when each job ran.
using BooksCheckerActor =
    caf::typed_actor<caf::replies_to<CheckInvariants>::with<InvariantReport>,
                     caf::replies_to<ArchiveFinished>::with<Count>, caf::replies_to<KeepDays>::with<Count>,
                     caf::replies_to<ReadEnded>::with<WatchEnded>, caf::replies_to<KeepJob>::with<Count>,
                     caf::replies_to<ReadKeptJobs>::with<JobsReport>>;

}  // namespace settled
