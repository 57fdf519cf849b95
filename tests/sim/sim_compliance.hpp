// A compliance officer in the simulation. The shop has ceilings. At some moment it is frozen, and at another
// a payee is listed.
#pragma once

#include "tests/sim/sim_process.hpp"

namespace settled::tests {

class SimCompliance {
 public:
  /// It restarts the process. REQUIRES: all live longer.
  SimCompliance(VirtualActors& world, SimProcess& process, MemoryBooks& books, AccountId shop,
                PhoneNumber payee);

  // Each is empty if all is well.
  /// REQUIRES: the books are as before this batch.
  std::string wrong_in(const LedgerBatch& batch) const;
  std::string wrong_at_the_end() const;

 private:
  void decide_what_waits();

  VirtualActors& world_;
  SimProcess& process_;
  const MemoryBooks& books_;
  AccountId shop_;
  PhoneNumber payee_;
  std::int64_t month_max_;
};

}  // namespace settled::tests
