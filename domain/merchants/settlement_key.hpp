// The idempotency key of a merchant's settlement. Its reference at the bank follows from it.
#pragma once

#include "domain/account.hpp"

#include <string>

namespace settled {

inline std::string settlement_key(AccountId wallet, std::int64_t number) {
  return "settlement " + std::to_string(number) + " of " + wallet.text();
}

}  // namespace settled
