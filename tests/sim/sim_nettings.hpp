// Banks that owe each other more than they have, in the simulation. People net the same obligations on
// vostros and at a settlement bank, take any option, and never wait for an answer. The bank gets no files
// here: it executes each instruction that the books call sent.
#pragma once

#include "tests/sim/sim_process.hpp"

namespace settled::tests {

class SimNettings {
 public:
  /// It restarts the process. REQUIRES: all live longer.
  SimNettings(VirtualActors& world, SimProcess& process, const MemoryBooks& books);
  bool at_rest() const;
  /// Empty if each obligation has moved money once.
  std::string wrong_at_the_end() const;

 private:
  void turn();
  void pay_in(AccountId vostro, std::int64_t amount);
  void open_run();
  void propose(const NettingRun& run);
  void approve(const NettingRun& run);
  void play_bank(const NettingInstruction& instruction);
  std::vector<Obligation> not_taken() const;
  /// From then on, everybody does what ends the runs.
  bool is_late() const { return turns_ > 30; }

  VirtualActors& world_;
  SimProcess& process_;
  const MemoryBooks& books_;
  int turns_ = 0;
  std::map<std::string, AccountId> vostros_;
  std::vector<Obligation> owed_;
  std::map<std::string, bool> executed_;  // the bank's verdict on each instruction
  NetAmounts moved_by_bank_;
};

}  // namespace settled::tests
