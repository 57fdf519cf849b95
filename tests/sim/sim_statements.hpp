// What the reconciler asks of the ledger, again and again and at any moment: the bank's statements show each
// payment that it has made, and a few credits for a participant.
#pragma once
#include "tests/sim/sim_process.hpp"

namespace settled::tests {

class SimStatements {
 public:
  /// Starts the process anew, so that it reads the rule that lets credits fund. REQUIRES: the books have a
  /// default nostro and a vostro.
  SimStatements(VirtualActors& world, SimProcess& process, std::shared_ptr<MemoryBooks> books);

  bool all_funded() const { return fundings() >= credits_.size(); }
  /// Empty: each credit has funded once, and the stray one was not booked against its evidence.
  std::string wrong_at_the_end() const;

 private:
  void compare();
  /// People try to give a credit that names nobody to the vostro, whatever the statements say about it.
  void book_stray_credit();
  std::size_t fundings() const;

  VirtualActors& world_;
  SimProcess& process_;
  const std::shared_ptr<MemoryBooks> books_;
  AccountId nostro_, vostro_;
  BreakId stray_;
  bool must_not_be_booked_ = false;
  std::vector<IncomingMoney> credits_;
};

}  // namespace settled::tests
