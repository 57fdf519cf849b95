// The rules by which the drill against the world judges one obligation. They read the banks' logs and the
// drill's own list. What is wrong is added to the obligation's findings.
#pragma once
#include "tools/drill/world/obligation.hpp"

namespace settled::drill::world {

/// No try leaves after a stop, and none reaches a bank twice. REQUIRES: the obligation does not list the
/// transfer yet, and no bank has acted since it has arrived.
void judge_arrival(Obligation& obligation, const Transfer& transfer);

/// What the ledger says about an obligation at the end, in francs.
struct Booked {
  std::set<std::string> charged;  // the references of its COMPLETED tries
  std::int64_t charge = 0;        // what the payer has less than at the beginning
  std::int64_t charge_max = 0;    // the same, at the worst moment
  std::int64_t in_open_breaks = 0;
};

/// The payer is charged once, and has got back what came back. The house has lost only what the seed has
/// planted. Returns that loss.
std::int64_t judge_end(Obligation& obligation, const Booked& booked);

}  // namespace settled::drill::world
