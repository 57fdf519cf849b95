// Payments over operators as JSON: the payment with the names and states of its clients, and below it each
// settlement that it is made of.
#pragma once
#include "api/payments.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "http/json/shape.hpp"
#include "messages/payments.hpp"
#include "text/text.hpp"

#include <string>
#include <string_view>

namespace settled {

/// "collect", "disburse", "transfer" or "refund": what the client ordered.
std::string_view payment_type(const SettlementOrder& order);

template <>
inline PaymentView blank() {
  Settlement first{.order = {.flow = Flow::collection}};
  first.id.uuid.bytes[0] = 1;  // without an id it would be its own parent
  return {{first}};
}
template <>
inline RefundLegs blank() {
  static const Settlement none{.order = {.flow = Flow::refund}};
  return {none, none};
}

/// The answer to a new payment: a function of the first commit and the language, so that a repeated request
/// gets it again.
void payment_receipt_shape(Shape out, const Settlement& first, Lang lang);
void payment_shape(Shape out, const PaymentView& payment, Lang lang);
/// The state and what belongs to it, for clients that ask often.
void payment_status_shape(Shape out, const PaymentView& payment, Lang lang);

/// The answer to a new refund: a function of the first commit and the language.
void refund_receipt_shape(Shape out, SettlementId payment, const Settlement& refund, Lang lang);
/// A refund has the members of a payment. Only `refunded` and `legs` are about the whole payment.
void refund_shape(Shape out, const PaymentView& payment, const RefundLegs& legs, Lang lang);
/// The members status, in_doubt, waiting, failure and outcome.
void refund_state_rows(Shape out, const RefundLegs& refund, Lang lang);
void refund_status_shape(Shape out, const PaymentView& payment, const RefundLegs& refund, Lang lang);

/// A settlement of a payment.
void leg_shape(Shape out, const Settlement& leg, Lang lang);

}  // namespace settled
