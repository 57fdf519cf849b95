// Payouts as clients order them. Everything that is wrong with a body is told at once, by field.
#pragma once
#include "domain/settlements/settlement.hpp"
#include "http/json/json_values.hpp"

#include <functional>

namespace settled {

Parsed<SettlementOrder> parse_payout(std::string& body);

/// Replaces those of beneficiary, purpose and method that the body has.
using Correction = std::function<void(SettlementOrder&)>;
Parsed<Correction> parse_correction(std::string& body);
}  // namespace settled
