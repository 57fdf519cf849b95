// Orders between banks: send, find, wait for, cancel and repeat one.
#pragma once
#include "api/front/front_context.hpp"
#include "api/idempotency.hpp"

namespace settled {

/// The order as the intake takes it. Errors: forbidden, if the payer is not the client's own bank.
Result<NewSettlement> new_order(const Client& client, OrderIn in, std::string key,
                                const std::string& trace_id);

using WithSettlement = std::function<void(const Settlement&, const Aftermath&)>;
using Concerns = bool (*)(const Viewer&, const Settlement&);
/// A settlement that does not concern the requester gets the same answer as one that does not exist.
void find_settlement_if(Concerns concerns, Text otherwise, const FrontContext& context,
                        const RequesterPtr& requester, SettlementId id, const WithSettlement& then);
void find_settlement(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                     const WithSettlement& then);
/// Waits until it is final, or the patience ends. The order is durable, so `then` is called whatever happens
/// to the waiting.
void await_settlement(const FrontContext& context, const RequesterPtr& requester,
                      const SettlementPtr& recorded, std::chrono::milliseconds patience,
                      const WithSettlement& then);
/// For a use case that has checked that the requester may cancel it.
void cancel_unchecked(const FrontContext& context, const RequesterPtr& requester,
                      const CancelSettlement& request, const WithSettlement& then);
void cancel_settlement(const FrontContext& context, const RequesterPtr& requester,
                       const CancelSettlement& request, const WithSettlement& then);
/// Orders again what has ended unpaid. REQUIRES: the requester may order it.
void order_again(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                 const Settlement& ended, const std::string& trace_id,
                 const std::function<void(const Submission&)>& then);
/// Sends an order again that has ended unpaid. The new key is made of its id, so a second request pays
/// nothing twice.
void retry_settlement(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                      SettlementId id, const std::string& trace_id,
                      const std::function<void(const Submission&)>& then);

}  // namespace settled
