// A treasurer and two accountants in the simulation. They never wait for an answer, and ask for each step
// again and again.
#pragma once
#include "tests/sim/sim_clients.hpp"
#include "tests/sim/sim_process.hpp"

namespace settled::tests {

class SimTreasury {
 public:
  /// Plans transfers from each treasury account to a new one, and an entry. REQUIRES: all live longer.
  SimTreasury(VirtualActors& world, SimProcess& process, SimClients& clients, const MemoryBooks& books);
  /// Empty if all is well.
  std::string wrong_at_the_end() const;

 private:
  void repeat_all();

  SimProcess& process_;
  const MemoryBooks& books_;
  Account target_;
};
}  // namespace settled::tests
