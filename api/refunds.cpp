#include "api/refunds.hpp"

#include "api/settlements.hpp"
#include "api/transfers.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
bool is_own_wallet_payment(const Viewer& viewer, const Settlement& s) {
  return owns(viewer, s) && (stays_inside(s.order) || at_operators(s.order));
}
}  // namespace

void order_refund(const Desk& desk, const RequesterPtr& requester, const RefundWish& wish,
                  const std::function<void(SettlementId, const Submission&)>& then) {
  const auto submit = [=](const Settlement& paid, const Aftermath&) {
    const Client& client = *wish.client;
    SettlementOrder order{.purpose = wish.reason, .flow = Flow::repayment};
    if (wish.amount) {
      const auto amount = positive_amount(*wish.amount, wish.currency.value_or(paid.order.amount.currency));
      if (!amount) return requester->decline(about_field("/amount", amount.refusal()));
      order.amount = *amount;
    }
    if (at_operators(paid.order))
      return refund_payment(desk, requester, client.acting, paid.id,
                            new_payment(client, order, wish.key, wish.trace_id, paid.id.text()), then);
    order.flow = Flow::refund;
    order.parent = paid.id;
    desk.ask<Submissions>(
        &FrontActors::intake,
        SubmitSettlements{client.acting, {new_transfer(client, order, wish.key, wish.trace_id)}}, requester,
        [then, id = paid.id](Requester&, const Submissions& answer) { then(id, answer.results.at(0)); });
  };
  find_settlement_if(is_own_wallet_payment, say_payment("no_such_payment"), desk, requester, wish.payment,
                     submit);
}
}  // namespace settled
