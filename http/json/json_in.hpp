// Bodies as they come in: orders, batches, accounts and fundings, checked field by field. Everything that
// is wrong with a body is told at once.
#pragma once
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

struct OrderIn {
  SettlementOrder order;
  std::string asked_date;       // settlement_date as it was given; the order's own is today's where there was
                                // none, and none where it was past and past_date is "today"
  std::string idempotency_key;  // of an element of a batch; empty when it carries none
  std::string former_key = {};  // of an element: see NewSettlement
  std::string asked_obligation = {};  // obligation_id as it was given, if blanks stood around it
};
struct BatchIn {
  std::vector<Parsed<OrderIn>> orders;  // 1 to 1,000
};
struct FundingIn {
  Money amount;
  std::string reference, value_date;  // may be empty
};

inline constexpr std::size_t batch_orders_max = 1000;

/// `today` is YYYY-MM-DD. `body` may move in memory, its text stays.
Parsed<OrderIn> parse_order(std::string& body, std::string_view today);
/// What errors of an order of a batch point to: "/orders/3", for a bare array too.
std::string order_pointer(std::size_t index);
/// Errors are those of the whole; a wrong element is in its own place.
Parsed<BatchIn> parse_batch(std::string& body, std::string_view today);
Parsed<FundingIn> parse_funding(std::string& body);

/// Is this a key that we take: 1 to 255 visible ASCII characters?
bool valid_idempotency_key(std::string_view key);

}  // namespace settled
