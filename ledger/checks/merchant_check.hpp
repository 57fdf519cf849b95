// Nobody orders a merchant's settlement. So it leaves by itself only if all earlier money in it is proved
// unpaid.
#pragma once

#include "domain/settlements/tries.hpp"

#include <set>

namespace settled {

/// Why two people review `next`, which pays the money of `carried` again. Empty: they need not.
Text doubt_about_carried(const Try& carried, const SettlementOrder& next);

/// `next`, or the number after the last settlement that a bank has shown and a restored backup has lost.
std::int64_t number_after_lost(AccountId wallet, std::int64_t next,
                               const std::set<std::string>& lost_references);

}  // namespace settled
