// Payments over operators, as clients order them. Everything that is wrong with a body is told at once, by
// field.
#pragma once
#include "domain/wallets/payment_route.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/json_in.hpp"

#include <cstddef>

namespace settled {

/// {"type": "collect", …}
Parsed<SettlementOrder> parse_payment(std::string& body, const NumberPlans& plans);
/// {"amount", "currency", "reason"}. Without an amount: all that is left.
Parsed<SettlementOrder> parse_repayment(std::string& body);

/// A collection without its payer, for a payment token.
struct CheckoutTerms {
  SettlementOrder order;
  int lasts_s = 900;
};
Parsed<CheckoutTerms> parse_checkout_terms(std::string& body);
/// {"payer_msisdn", "payer_operator", "device"}: the collection of these terms.
Parsed<SettlementOrder> parse_checkout(std::string& body, const SettlementOrder& terms,
                                       const NumberPlans& plans);

/// How the last payments would have gone with other weights.
struct WhatIf {
  int last = 1'000;
  RouteWeights weights = RouteChoice{}.weights;
  std::vector<SettlementOrder> payments = {};  // in place of the last ones
};
inline constexpr int what_if_max = 10'000;
/// The ledger writer plans them, and settles nothing meanwhile.
inline constexpr std::size_t what_if_payments_max = 1'000;
Parsed<WhatIf> parse_what_if(std::string& body, const NumberPlans& plans);

}  // namespace settled
