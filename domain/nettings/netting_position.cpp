#include "domain/nettings/netting_position.hpp"

#include "domain/bank.hpp"

namespace settled {

NettingPosition position_in(const NettingRun& run, const std::string& bank) {
  NettingPosition position{run.id, bank, run.state()};
  std::map<Currency, NettingPosition::Sum> sums;
  for (std::size_t i = 0; i < run.obligations.size(); ++i) {
    const Obligation& one = run.obligations[i];
    const bool pays = one_bank(one.from, bank);
    if (!pays && !one_bank(one.to, bank)) continue;
    const NettingFate fate = run.fates.at(i);
    position.obligations.emplace_back(one, fate);
    auto& sum =
        sums.try_emplace(one.amount.currency, NettingPosition::Sum{one.amount.currency}).first->second;
    if (fate == NettingFate::released) continue;
    (pays ? sum.pays : sum.receives) += one.amount.minor;
    if (fate != NettingFate::settled || !run.instructions.empty())
      sum.unsettled += pays ? -one.amount.minor : one.amount.minor;
  }
  for (const auto& [currency, sum] : sums) position.sums.push_back(sum);
  for (const NettingInstruction& one : run.instructions)
    if (const auto leg = one.legs.find(short_bic(bank)); leg != one.legs.end())
      position.legs.push_back({one.id, one.state, leg->second});
  // At a settlement bank, a leg is settled when it is executed, even while other banks have not paid.
  for (const NettingPosition::Leg& leg : position.legs)
    if (leg.state == InstructionState::executed) position.sums.at(0).unsettled -= leg.net;
  return position;
}

std::string_view to_string(NettingFate fate) {
  switch (fate) {
    case NettingFate::owed:
      return "owed";
    case NettingFate::at_bank:
      return "at_bank";
    case NettingFate::settled:
      return "settled";
    case NettingFate::released:
      break;
  }
  return "released";
}

}  // namespace settled
