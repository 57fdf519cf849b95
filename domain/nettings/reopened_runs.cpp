#include "domain/nettings/reopened_runs.hpp"

#include "domain/bank.hpp"
#include "text/encoding/plain_text.hpp"

namespace settled {
namespace {
std::array<std::string, 3> claim_to(const Obligation& owed) {
  return {std::string(without_outer_blanks(owed.id)), std::string(short_bic(owed.from)),
          std::string(short_bic(owed.to))};
}
}  // namespace

ReopenedRuns::ReopenedRuns(std::span<const NettingRun> runs) {
  for (const NettingRun& run : runs) note(run);
}

void ReopenedRuns::note(const NettingRun& run) {
  claims_.erase(run.id);
  if (!run.at_a_bank() || run.state() == RunState::ended) return;
  for (const Obligation& one : run.with_fate(NettingFate::released)) claims_[run.id].insert(claim_to(one));
}

JournalId ReopenedRuns::claimant_of(const Obligation& owed) const {
  for (const auto& [run, claimed] : claims_)
    if (claimed.contains(claim_to(owed))) return run;
  return {};
}

}  // namespace settled
