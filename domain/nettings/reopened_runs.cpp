#include "domain/nettings/reopened_runs.hpp"

namespace settled {

ReopenedRuns::ReopenedRuns(std::span<const NettingRun> runs) {
  for (const NettingRun& run : runs) note(run);
}

void ReopenedRuns::note(const NettingRun& run) {
  claims_.erase(run.id);
  if (!run.at_a_bank() || run.state() == RunState::ended) return;
  for (const Obligation& one : run.with_fate(NettingFate::released))
    claims_[run.id].insert(in_one_spelling(one));
}

JournalId ReopenedRuns::claimant_of(const Obligation& owed) const {
  for (const auto& [run, claimed] : claims_)
    if (claimed.contains(in_one_spelling(owed))) return run;
  return {};
}

}  // namespace settled
