// A restored backup shows money that lost payments have spent, and may lack the plans that paid it out. So a
// hold keeps the money in all wallets and vostros until the statements of all our accounts are booked.
#pragma once

#include "domain/records/record.hpp"

namespace settled {

extern const RecordType merchant_hold_type;

/// The name of the newest hold that stands. Empty: there is none.
std::string merchant_hold(const Records& records);
/// The name of the newest one that a restore has set after this time, even if it has ended.
std::string hold_of_restore_since(const Records& records, Micros since);

}  // namespace settled
