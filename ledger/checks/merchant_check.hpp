// Nobody orders a merchant's settlement. So it leaves by itself only if all earlier money in it is proved
// unpaid.
#pragma once

#include "domain/settlements/tries.hpp"
#include "ledger/state/ledger_core.hpp"
#include "messages/records.hpp"

#include <set>

namespace settled {

/// Why two people review `next`, which pays the money of `carried` again. Empty: they need not.
Text doubt_about_carried(const Try& carried, const SettlementOrder& next);

/// `next`, or the number after the last settlement that a bank has shown and a restored backup has lost.
std::int64_t number_after_lost(AccountId wallet, std::int64_t next,
                               const std::set<std::string>& lost_references);

/// Refuses a plan whose wallet is not its merchant's. Other records pass.
std::optional<Refusal> check_merchants_wallet(const ChangeRecord& change, const LedgerCore& core);
/// It is a merchant's plan for a further wallet, which is no way around the wait of a new bank account.
bool is_further_account(const ChangeRecord& change, const Records& records, Micros now);

}  // namespace settled
