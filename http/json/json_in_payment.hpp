// Payments over operators, as clients order them. Everything that is wrong with a body is told at once, by
// field.
#pragma once
#include "domain/wallets/payment_route.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/json_in.hpp"

#include <cstddef>

namespace settled {

SettlementOrder payment_body(Body& in, const NumberPlans& plans);
/// Without an amount: all that is left.
SettlementOrder refund_body(Body& in, Flow flow);

/// A collection without its payer, for a payment token.
struct CheckoutTerms {
  SettlementOrder order;
  int lasts_s = 900;
};
CheckoutTerms checkout_terms_body(Body& in);
/// The collection of these terms.
SettlementOrder checkout_body(Body& in, const SettlementOrder& terms, const NumberPlans& plans);

/// How the last payments would have gone with other weights.
struct WhatIf {
  int last = 1'000;
  RouteWeights weights = RouteChoice{}.weights;
  std::vector<SettlementOrder> payments = {};  // in place of the last ones
};
inline constexpr int what_if_max = 10'000;
/// The ledger writer plans them, and settles nothing meanwhile.
inline constexpr std::size_t what_if_payments_max = 1'000;
WhatIf what_if_body(Body& in, const NumberPlans& plans);

}  // namespace settled
