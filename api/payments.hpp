// Payments from and to wallets at operators: start, find, wait for, cancel and refund one. Each answer is as
// the client may read it.
#pragma once
#include "api/front/front_context.hpp"
#include "domain/settlements/payment_legs.hpp"

namespace settled {

inline bool payment_ended(const PaymentView& payment) { return has_ended(payment_outcome(payment.legs)); }

/// The payment as the intake takes it. `refund_of`: the id that the client has named.
NewSettlement new_payment(const Client& client, SettlementOrder order, std::string key,
                          const std::string& trace_id, std::string_view refund_of = {});

using WithPayment = std::function<void(const PaymentView&)>;
/// `id` is that of any of its settlements.
void find_payment(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                  const WithPayment& then);
/// Waits until the payment or the refund with this id has ended, or the patience. It is durable, so `then` is
/// called whatever happens to the waiting: with null if its state cannot be read.
void await_payment(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                   std::chrono::milliseconds patience, const std::function<void(const PaymentView*)>& then);
/// Of the payment or the refund with this id. Only what has never left can be cancelled.
void cancel_payment(const FrontContext& context, const RequesterPtr& requester,
                    const CancelSettlement& request, const WithPayment& then);
/// `then` gets the id of the payment's first settlement, and the ledger's answer.
void refund_payment(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                    SettlementId id, const NewSettlement& refund,
                    const std::function<void(SettlementId, const Submission&)>& then);

}  // namespace settled
