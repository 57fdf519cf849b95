// Payments over operators, each with the settlements that followed it.
#pragma once
#include "messages/payments.hpp"

#include <pqxx/transaction_base>

namespace settled {

PaymentPage read_payment(pqxx::transaction_base& tx, const ReadPayment& question);
/// The payments that begin with these settlements, in their order. REQUIRES: none stands twice.
std::vector<PaymentView> whole_payments(pqxx::transaction_base& tx, const std::vector<Uuid>& first);
PaymentPage list_payments(pqxx::transaction_base& tx, const ListPayments& question);
RefundPage list_refunds(pqxx::transaction_base& tx, const ListRefunds& q);
EventPage read_payment_timeline(pqxx::transaction_base& tx, const ReadPaymentTimeline& question);
RoutesFound read_routes(pqxx::transaction_base& tx, const ReadRoutes& question);

}  // namespace settled
