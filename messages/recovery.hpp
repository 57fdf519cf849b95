#pragma once
#include "messages/operating.hpp"
#include "messages/records.hpp"

namespace settled {

/// The approval of a decision about the list of a recovery, or of its sign-off. Sent by actors/intake/intake
/// to ledger/commit/ledger_writer. Answered with RecoveryDecided. Refusals: illegal_transition, and those of
/// DecideRecord.
struct DecideRecovery {
  DecideRecord approval;
};
struct RecoveryDecided {
  RecordsFound record;
  std::vector<SettlementPtr> ended = {};  // the waiting orders that the same commit has paid or cancelled
};

}  // namespace settled
