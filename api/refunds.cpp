#include "api/refunds.hpp"

#include "api/settlements.hpp"
#include "api/transfers.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
bool is_own_wallet_payment(const Viewer& viewer, const Settlement& s) {
  return owns(viewer, s) && (stays_inside(s.order) || at_operators(s.order));
}

/// A transfer that a recovery has made again has a new id. The ledger still knows its refund by the key.
void repeat_lost_refund(const FrontContext& context, const RequesterPtr& requester,
                        const RefundRequest& request,
                        const std::function<void(SettlementId, const Submission&)>& then) {
  SettlementOrder order{.purpose = request.reason, .flow = Flow::refund};
  order.parent = request.payment;
  const Client& client = *request.client;
  context.ask<Submissions>(
      &FrontActors::intake,
      SubmitSettlements{client.acting, {new_transfer(client, order, request.key, request.trace_id)}},
      requester, [then](Requester& asker, const Submissions& answer) {
        const Submission& first = answer.results.at(0);
        if (first.kind == Submission::Kind::refused)
          return asker.decline(not_found(say_payment("no_such_payment")));
        then(first.settlement->order.parent, first);
      });
}
}  // namespace

void order_refund(const FrontContext& context, const RequesterPtr& requester, const RefundRequest& request,
                  const std::function<void(SettlementId, const Submission&)>& then) {
  const auto submit = [=](const Settlement& paid) {
    const Client& client = *request.client;
    SettlementOrder order{.purpose = request.reason, .flow = Flow::repayment};
    if (request.amount) {
      const auto amount =
          positive_amount(*request.amount, request.currency.value_or(paid.order.amount.currency));
      if (!amount) return requester->decline(about_field("/amount", amount.refusal()));
      order.amount = *amount;
    }
    if (at_operators(paid.order))
      return refund_payment(context, requester, client.acting, paid.id,
                            new_payment(client, order, request.key, request.trace_id, paid.id.text()), then);
    order.flow = Flow::refund;
    order.parent = paid.id;
    context.ask<Submissions>(
        &FrontActors::intake,
        SubmitSettlements{client.acting, {new_transfer(client, order, request.key, request.trace_id)}},
        requester,
        [then, id = paid.id](Requester&, const Submissions& answer) { then(id, answer.results.at(0)); });
  };
  context.ask<SettlementFound>(&FrontActors::reader, ReadSettlement{request.payment}, requester,
                               [=](Requester& asker, const SettlementFound& found) {
                                 if (!found.found)
                                   return repeat_lost_refund(context, requester, request, then);
                                 if (!is_own_wallet_payment(asker.viewer, found.settlement))
                                   return asker.decline(not_found(say_payment("no_such_payment")));
                                 submit(found.settlement);
                               });
}
}  // namespace settled
