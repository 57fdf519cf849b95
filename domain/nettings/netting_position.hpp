// One bank's part of a netting. It has nothing of what other banks owe one another.
#pragma once
#include "domain/nettings/netting_run.hpp"

namespace settled {

/// A netting that was booked at once is an ended run here, all of whose obligations are settled.
struct NettingPosition {
  struct Sum {
    Currency currency = {};
    std::int64_t pays = 0, receives = 0;  // without released obligations
    std::int64_t unsettled = 0;  // The net of those that are not settled yet; it receives if positive.
  };
  struct Leg {
    std::string instruction = {};
    InstructionState state = InstructionState::sent;
    std::int64_t net = 0;
  };
  JournalId id = {};
  std::string bank = {};
  RunState state = RunState::ended;
  std::vector<std::pair<Obligation, NettingFate>> obligations = {};
  std::vector<Sum> sums = {};
  std::vector<Leg> legs = {};  // at the settlement bank
};

NettingPosition position_in(const NettingRun& run, const std::string& bank);
std::string_view to_string(NettingFate fate);

}  // namespace settled
