// When a wallet is settled next. A plan stays due until it has paid.
#pragma once

#include "domain/merchants/merchant_plan.hpp"
#include "domain/settlements/settlement.hpp"

#include <span>

namespace settled {

/// A part of an earlier settlement whose money is back in the wallet.
struct UnpaidPart {
  SettlementPtr part;
  std::string bank_code = {};  // of the bank's refusal
};

struct SettlementTurn {
  Micros due_at = 0;    // It is in the past if the settlement is due. The window may open later.
  Micros cut_off = 0;   // The settlement covers the entries before this time.
  Text waits_for = {};  // why a person must start it; empty if the job does
  Text repeats = {};    // why an earlier attempt has not paid; empty if there was none
};

/// Returns the first turn that the plan's timetable has after `now`.
SettlementTurn coming_turn(const MerchantPlan& plan, Micros now);
/// Returns the cut-off of the last turn that the timetable has until `at`.
Micros cut_off_at(const MerchantPlan& plan, Micros at);
/// Returns the turn that is due, or else the coming one. `last_at` is the time of the wallet's last
/// settlement, or 0. `was_due_at` is a turn that was found due before, perhaps under an earlier timetable.
SettlementTurn next_turn(const MerchantPlan& plan, Micros last_at, std::span<const UnpaidPart> unpaid,
                         Micros now, Micros was_due_at = 0);

}  // namespace settled
