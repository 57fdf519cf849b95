// Payouts as clients order them. Everything that is wrong with a body is told at once, by field.
#pragma once
#include "domain/settlements/settlement.hpp"
#include "http/json/body.hpp"

#include <functional>

namespace settled {

SettlementOrder payout_body(Body& in);

/// Replaces those of beneficiary, purpose and method that the body has.
using Correction = std::function<void(SettlementOrder&)>;
Correction correction_body(Body& in);
}  // namespace settled
