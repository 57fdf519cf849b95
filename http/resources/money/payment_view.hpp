// Payments over operators as JSON: the payment with the names and states of its clients, and below it each
// settlement that it is made of.
#pragma once
#include "api/payments.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "messages/payments.hpp"
#include "text/text.hpp"

#include <string>
#include <string_view>

namespace settled {

/// "collect", "disburse", "transfer" or "refund": what the client ordered.
std::string_view payment_type(const SettlementOrder& order);

/// The answer to a new payment: a function of the first commit and the language, so that a repeated request
/// gets it again.
void append_payment_receipt(std::string& out, const Settlement& first, Lang lang);
void append_payment(std::string& out, const PaymentView& payment, Lang lang);
/// The state and what belongs to it, for clients that ask often.
void append_payment_status(std::string& out, const PaymentView& payment, Lang lang);

/// The answer to a new refund: a function of the first commit and the language.
void append_refund_receipt(std::string& out, SettlementId payment, const Settlement& refund, Lang lang);
/// A refund has the members of a payment. Only `refunded` and `legs` are about the whole payment.
void append_refund(std::string& out, const PaymentView& payment, const RefundLegs& legs, Lang lang);
/// The members status, in_doubt, waiting, failure and outcome.
void append_refund_state(std::string& out, const RefundLegs& refund, Lang lang);
void append_refund_status(std::string& out, const PaymentView& payment, const RefundLegs& refund, Lang lang);

/// A settlement of a payment.
void append_leg(std::string& out, const Settlement& leg, Lang lang);

}  // namespace settled
