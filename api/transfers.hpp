// Transfers between wallets: send, find and cancel one.
#pragma once
#include "api/front/front_context.hpp"

namespace settled {

/// The transfer or its refund as the intake takes it.
NewSettlement new_transfer(const Client& client, SettlementOrder order, std::string key,
                           const std::string& trace_id);

using WithTransfer = std::function<void(const Settlement&)>;
/// By our id, or by the transfer_id that a client gave it. If several have that one, `caller` gets its own.
void find_transfer(const FrontContext& context, const RequesterPtr& requester, const std::string& caller,
                   const Uuid& id, const WithTransfer& then);
/// Only the sender may.
void cancel_transfer(const FrontContext& context, const RequesterPtr& requester,
                     const CancelSettlement& request, const WithTransfer& then);

}  // namespace settled
