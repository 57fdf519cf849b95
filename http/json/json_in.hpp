// Bodies as they come in: orders, batches, accounts and fundings, checked field by field. Everything that
// is wrong with a body is told at once.
#pragma once
#include "api/idempotency.hpp"
#include "domain/account.hpp"
#include "domain/settlements/settlement.hpp"
#include "http/json/body.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct BatchIn {
  std::vector<Parsed<OrderIn>> orders;  // 1 to 1,000
};

/// `today` is YYYY-MM-DD.
OrderIn order_body(Body& in, std::string_view today);
OrderIn batch_order_body(Body& in, std::string_view today);
/// Errors are those of the whole; a wrong element is in its own place.
Parsed<BatchIn> parse_batch(std::string& body, std::string_view today);
FundingIn funding_body(Body& in);

}  // namespace settled
