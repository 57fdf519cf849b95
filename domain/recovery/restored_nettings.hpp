// A settlement bank may have executed an instruction that a restored backup has lost, and no statement of
// ours shows that. So a hold keeps all obligations between banks until two people have the bank's word.
#pragma once

#include "domain/nettings/netting_run.hpp"
#include "domain/recovery/recovery_records.hpp"

namespace settled {

/// Its approval would now hand out a sheet, where it was only meant to record one.
bool is_from_before_a_hold_ended(const Record& proposal, const Records& records);
/// It decides about a run at a settlement bank.
bool may_have_instructed(const Record& record);

/// The run gives up its connector for good, and each of its instructions needs the bank's word.
void stop_after_restore(NettingRun& run);
bool sends_nothing(const NettingRun& run);

}  // namespace settled
