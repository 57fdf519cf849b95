// Our reference for a payment at its bank. The bank finds duplicates by it, so it is the last protection
// against paying twice.
//
// It is made of the client's name and the idempotency key, and of nothing that we choose. Suppose that an old
// backup was restored, and the ledger has lost an order. If the client sends the order again, it gets the
// same reference. The bank then reports what became of the payment instead of paying again
// (docs/decisions/idempotency.md).
#pragma once
#include "domain/ids.hpp"

#include <string>
#include <string_view>

namespace settled {

std::string bank_reference_of(std::string_view caller, std::string_view idempotency_key);
/// The old form, made of the settlement's id. Rows of that time keep it.
std::string bank_reference_of(SettlementId id);
/// The idempotency key of a payout's slice from the second on.
inline std::string slice_key(std::size_t number, const std::string& reference_of_first) {
  return "slice " + std::to_string(number) + " of " + reference_of_first;
}

}  // namespace settled
