// One call to a bank, in the log of exchanges.
#pragma once
#include "domain/ids.hpp"
#include "text/time.hpp"

#include <string>
#include <vector>

namespace settled {

struct BankExchange {
  std::int64_t id = 0;  // grows with time
  Micros at = 0, took = 0;
  std::string connector, operation;
  SettlementId settlement;  // none: the call is about no payment
  std::string trace_id;
  std::string outcome, code;
  int http_status = 0;  // 0: no answer
  std::string request_line, request, response;
};

/// So much of a body is kept.
inline constexpr std::size_t exchange_body_max = 2'048;

/// Without these secrets, and without tokens, PINs, names, phone numbers and card numbers. A body that is not
/// JSON is left out, because we cannot tell what it quotes. The result is UTF-8.
std::string redacted_body(const std::string& body, const std::vector<std::string>& secrets);
}  // namespace settled
