// A release ends a netting run. If its bank's word opens it again, it may have settled what it had released.
// Until it has ended once more, nothing else settles those obligations, even what was ordered in between.
#pragma once
#include "domain/nettings/netting_run.hpp"

#include <array>
#include <map>
#include <set>

namespace settled {

class ReopenedRuns {
 public:
  explicit ReopenedRuns(std::span<const NettingRun> runs);

  /// After each change of a run.
  void note(const NettingRun& run);
  bool empty() const { return claims_.empty(); }
  /// The run that claims it. Empty: none does.
  JournalId claimant_of(const Obligation& owed) const;

 private:
  std::map<JournalId, std::set<std::array<std::string, 3>>> claims_;
};

}  // namespace settled
