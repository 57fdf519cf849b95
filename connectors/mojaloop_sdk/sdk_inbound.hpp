// The bodies of the calls that the SDK makes to its backend, and of our answers.
#pragma once

#include "connectors/operators/operator_answer.hpp"
#include "domain/settlements/settlement.hpp"

namespace settled {

/// None unless it is a phone number.
PhoneNumber sdk_number(std::string_view id_type, std::string_view id);
/// Of a quote or a transfer, whose id is in the member `id`. Its payer has no operator yet.
/// Refusals: invalid_value, unknown_account, expired.
Result<SettlementOrder> sdk_order(const OperatorAnswer& body, std::string_view id, Micros now);

std::string sdk_party(PhoneNumber phone, const std::string& name);
/// Without a fee.
std::string sdk_quote(const OperatorAnswer& request, const Money& amount);

struct SdkError {
  int status;
  std::string body;
};
/// The payer's house reads its code, so a freeze and a list have the same one as any other refusal.
SdkError sdk_error(Errc why);

}  // namespace settled
