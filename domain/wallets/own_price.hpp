// A merchant's own price for transfers counts only where the merchant bears it. So what it pays for receiving
// never falls on its workers or its neighbours.
#pragma once
#include "domain/wallets/fees.hpp"

namespace settled {

/// The owner for `fee_schedule` and `fee_for`; empty: the general schedule. `receiver` owns the wallet that a
/// transfer credits, and may be empty.
std::string whose_price(const Records& records, Currency currency, Micros now, Charged what,
                        const std::string& sender, const std::string& receiver = {});

}  // namespace settled
