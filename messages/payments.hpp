// Questions about payments from and to wallets at operators. storage/read/pg_reader answers them.
#pragma once
#include "messages/page.hpp"
#include "messages/reading.hpp"

namespace settled {

/// A payment with all its settlements, the oldest first: the payment itself, then what followed it (another
/// operator, the payout of what was collected, the way back, refunds).
struct PaymentView {
  std::vector<Settlement> legs;  // never empty
};

struct ReadPayment {
  SettlementId id;  // of the payment, or of a settlement that followed it
};                  // answer: PaymentPage, with one payment or none
/// Newest first. Empty filters match everything. `before` is the cursor.
struct ListPayments {  // answer: PaymentPage
  PhoneNumber payer, payee, either;
  std::string currency, operator_code;
  std::string reference;  // the client's
  AccountId account;
  ListFilter filter;
  Uuid before;
  int limit = 50;
  std::string only_owner = {};
};
/// Of transfers and of payments, newest first.
struct ListRefunds {     // answer: RefundPage
  SettlementId id = {};  // only this one
  SettlementId of = {};  // only those of this payment
  ListFilter filter = {};
  std::string only_owner = {};
  Uuid before = {};
  int limit = 1;
};
struct RefundView {
  SettlementId id;
  std::shared_ptr<const PaymentView> payment;
};
using RefundPage = Page<RefundView>;
using PaymentPage = Page<PaymentView>;

/// The events of all settlements of a payment, the oldest first.
struct ReadPaymentTimeline {  // answer: EventPage
  SettlementId id;
  std::int64_t after = 0;
  int limit = 50;
  bool with_exchanges = false;
};

/// The choices of the way of the last payments, the newest first. With `payment`: all choices for this one
/// and what followed it, the oldest first.
struct ReadRoutes {  // answer: RoutesFound
  int limit = 1'000;
  SettlementId payment = {};
};
/// Asks ledger/commit/ledger_writer which ways these payments would take now. Nothing is recorded.
struct PlanRoutes {  // answer: RoutesFound, without ids
  std::vector<SettlementOrder> payments;
};
struct RoutesFound {
  struct Choice {
    SettlementId settlement;
    std::string choice;  // JSON: route_choice_from reads it
  };
  std::vector<Choice> choices;
};

}  // namespace settled
