// Payments over operators, as clients order them. Everything that is wrong with a body is told at once, by
// field.
#pragma once
#include "domain/wallets/way.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/json_in.hpp"

#include <cstddef>

namespace settled {

/// {"type": "collect", …}
Parsed<SettlementOrder> parse_payment(std::string& body, const NumberPlans& plans);
/// {"amount", "currency", "reason"}. Without an amount: all that is left.
Parsed<SettlementOrder> parse_repayment(std::string& body);

/// How the last payments would have gone with other weights.
struct WhatIf {
  int last = 1'000;
  WayWeights weights = WayChoice{}.weights;
  std::vector<SettlementOrder> payments = {};  // in place of the last ones
};
inline constexpr int what_if_max = 10'000;
/// The ledger writer plans them, and settles nothing meanwhile.
inline constexpr std::size_t what_if_payments_max = 1'000;
Parsed<WhatIf> parse_what_if(std::string& body, const NumberPlans& plans);

}  // namespace settled
