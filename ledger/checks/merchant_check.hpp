// Nobody orders a merchant's settlement. So it leaves by itself only if all earlier money in it is proved
// unpaid.
#pragma once

#include "domain/settlements/tries.hpp"
#include "ledger/state/ledger_core.hpp"
#include "messages/records.hpp"

namespace settled {

/// Returns the reason for a review of `next`, which pays the money of `carried` again, if there is one.
FoundReasons doubt_about_carried(const Try& carried, const SettlementOrder& next);

/// Refuses a plan whose wallet is not its merchant's. Other records pass.
std::optional<Refusal> check_merchants_wallet(const ChangeRecord& change, const LedgerCore& core);
/// It is a merchant's plan for a further wallet, which is no way around the wait of a new bank account.
bool is_further_account(const ChangeRecord& change, const Records& records, Micros now);

}  // namespace settled
