// An operator whose API tells what it holds for us.
#pragma once
#include "domain/money.hpp"

#include <string>

namespace settled {

struct OperatorBalance {
  std::int64_t minor = 0;
  std::string answer = {};  // as it came
};

class BalanceSource {
 public:
  virtual ~BalanceSource() = default;
  /// Blocks. Refusals: peer_unavailable; currency_mismatch if its account is in another one.
  virtual Result<OperatorBalance> balance(const std::string& operator_code, Currency currency) = 0;
};

}  // namespace settled
