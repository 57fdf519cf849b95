// A merchant with a plan in the simulation. The product drafts its settlements in SQL, so this drafts them
// from the books in memory. It never waits for an answer, so drafts of one number meet.
#pragma once

#include "domain/merchants/merchant_plan.hpp"
#include "tests/sim/sim_process.hpp"

namespace settled::tests {

class SimMerchant {
 public:
  /// REQUIRES: all live longer, and banks take payouts.
  SimMerchant(VirtualActors& world, SimProcess& process, const MemoryBooks& books);
  bool at_rest() const { return turns_left_ == 0; }
  /// Empty if all is well.
  std::string wrong_at_the_end() const;

 private:
  void agree_on_plan();
  void turn();
  MerchantSettlement draft() const;
  std::string wrong_with_statements() const;

  VirtualActors& world_;
  SimProcess& process_;
  const MemoryBooks& books_;
  MerchantPlan plan_;
  int turns_left_ = 12;
};

}  // namespace settled::tests
