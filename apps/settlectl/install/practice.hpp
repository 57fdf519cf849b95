// Accounts with invented money, for the demo and for a load test. Each function may be called again: it opens
// and funds once.
#pragma once
#include "apps/settlectl/client/api_json.hpp"

#include <string>

namespace settled::ctl {

/// "development", "staging" or "production".
std::string environment_of(const Context& context, ApiClient& client);

struct PracticeAccount {
  std::string kind, holder;  // a BIC, an operator, or the number of a wallet
  std::string currency;
  std::string funds{};  // empty: none
  std::string name{};
  bool is_default = false;
};
/// Returns the id. `funding_key` is the idempotency key of its funds.
std::string open_and_fund(const Context& context, ApiClient& client, const PracticeAccount& account,
                          const std::string& funding_key);

}  // namespace settled::ctl
