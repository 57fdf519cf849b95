// Bodies as they come in: orders, batches, accounts and fundings, checked field by field. Everything that
// is wrong with a body is told at once.
#pragma once
#include "api/idempotency.hpp"
#include "domain/account.hpp"
#include "domain/settlements/settlement.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

template <class T>
struct Parsed {
  std::optional<T> value;
  std::vector<Refusal> errors;  // empty exactly when there is a value
  explicit operator bool() const { return value.has_value(); }
};

struct BatchIn {
  std::vector<Parsed<OrderIn>> orders;  // 1 to 1,000
};

/// `today` is YYYY-MM-DD. `body` may move in memory, its text stays.
Parsed<OrderIn> parse_order(std::string& body, std::string_view today);
/// Errors are those of the whole; a wrong element is in its own place.
Parsed<BatchIn> parse_batch(std::string& body, std::string_view today);
Parsed<FundingIn> parse_funding(std::string& body);

}  // namespace settled
