// Refunds of each kind of payment: of a transfer between wallets here, of a collection, of a transfer over
// operators.
#pragma once
#include "api/payments.hpp"

namespace settled {

struct RefundRequest {
  std::shared_ptr<const Client> client;
  SettlementId payment;
  std::optional<std::string> amount;  // as it was written. Nothing: all that is left
  std::optional<Currency> currency;   // nothing: that of the payment
  std::string reason, key, trace_id;
};

/// `then` gets the id of the payment's first settlement, and the ledger's answer. The same key at the
/// payment's own route is the same refund.
void order_refund(const FrontContext& context, const RequesterPtr& requester, const RefundRequest& request,
                  const std::function<void(SettlementId, const Submission&)>& then);
}  // namespace settled
