// Payouts to accounts at banks: order, find, wait for and cancel one, and replay a dead letter.
#pragma once
#include "api/front/front_context.hpp"
#include "messages/payouts.hpp"

namespace settled {

/// The payout as the intake takes it.
NewSettlement new_payout(const Viewer& viewer, SettlementOrder order, std::string key,
                         const std::string& trace_id);

using WithPayout = std::function<void(const PayoutView&)>;
/// `id` is its own, or that of any of its slices.
void find_payout(const FrontContext& context, const RequesterPtr& requester, Uuid id, const WithPayout& then);

/// Waits until it has ended, or until this time. It is durable, so `then` is called whatever happens to the
/// waiting: with null if its state cannot be read.
void await_payout(const FrontContext& context, const RequesterPtr& requester, SettlementId slice,
                  std::chrono::steady_clock::time_point until,
                  const std::function<void(const PayoutView*)>& then);

/// Cancels each slice that has not left. Refuses if none is cancelled then.
void cancel_payout(const FrontContext& context, const RequesterPtr& requester,
                   const CancelSettlement& request, const WithPayout& then);

/// It is not to be paid, and can no longer be replayed. The same request may come again.
void dismiss_dead_letter(const FrontContext& context, const RequesterPtr& requester, CancelSettlement request,
                         const WithPayout& then);

struct Replay {
  Caller caller;
  SettlementId dead_letter;
  std::function<void(SettlementOrder&)> correct;
  std::string trace_id;
};
/// A dead letter is replayed once. The same request may come again.
void replay_dead_letter(const FrontContext& context, const RequesterPtr& requester, const Replay& replay,
                        const WithPayout& then);
}  // namespace settled
