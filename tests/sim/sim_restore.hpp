// A restored backup in the simulation. It has lost payments that the operator has made, and their client
// orders them again. People have credited some of them by hand, and say so when the ledger asks.
#pragma once

#include "tests/sim/sim_clients.hpp"
#include "tests/sim/sim_process.hpp"

#include <set>

namespace settled::tests {

class SimRestore {
 public:
  /// It restarts the process. REQUIRES: all live longer.
  SimRestore(VirtualActors& world, SimProcess& process, SimClients& clients, MemoryBooks& books);
  /// Empty if all is well.
  std::string wrong_at_the_end() const;

 private:
  void fund(std::int64_t amount, const std::string& key);
  void lose_payment(const std::string& key);
  void answer_questions();

  VirtualActors& world_;
  SimProcess& process_;
  SimClients& clients_;
  MemoryBooks& books_;
  AccountId wallet_;
  std::int64_t true_balance_ = 0;        // by what the operator has done
  std::set<std::string> lost_, booked_;  // references
};

}  // namespace settled::tests
