// Own transfers: order one, and find one.
#pragma once
#include "api/front/front_context.hpp"

namespace settled {

/// The transfer as the intake takes it.
NewSettlement new_own_transfer(SettlementOrder order, std::string key, const std::string& trace_id);

void find_own_transfer(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                       const std::function<void(const OwnTransfer&)>& then);

/// A person who has ordered a transfer that needs two people is the first of them. `then` gets null if it
/// does not wait, or nothing could be asked for.
void sign_as_first(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                   const Submission& ordered, const std::function<void(const OperatorAction*)>& then);

}  // namespace settled
