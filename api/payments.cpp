#include "api/payments.hpp"

#include "api/idempotency.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
using Moment = std::chrono::steady_clock::time_point;

/// Waits until this settlement of a payment has ended, and then for the one that follows it.
void follow_leg(const FrontContext& context, const RequesterPtr& requester, SettlementId parent,
                SettlementId leg, Moment until, const std::function<void(const PaymentView*)>& then) {
  const auto go_on = [=](const PaymentPage& found) {
    const PaymentView payment = as_seen(requester->viewer, found.items.at(0));
    const auto refund = refund_in(payment.legs, leg);
    const Settlement& last = refund ? refund->last : last_leg(payment.legs);
    const bool ended = refund ? has_ended(refund->outcome()) : payment_ended(payment);
    if (last.id != leg && !ended && std::chrono::steady_clock::now() < until)
      return follow_leg(context, requester, last.order.parent, last.id, until, then);
    then(&payment);
  };
  context.await_after(parent, leg, until, [=] {
    context.ask_besides<PaymentPage>(
        &FrontActors::reader, ReadPayment{leg}, requester,
        [=](Requester&, const PaymentPage* found) { found ? go_on(*found) : then(nullptr); });
  });
}

PaymentView after_cancellation(const Viewer& viewer, PaymentView payment, const ActionAnswered& answered) {
  for (Settlement& leg : payment.legs)
    if (leg.id == answered.settlement->id) leg = as_seen(viewer, answered.settlement);
  for (const SettlementPtr& next : answered.successors) payment.legs.push_back(as_seen(viewer, next));
  return payment;
}

/// The ledger speaks of one settlement. The client learns the state of its payment.
Refusal in_words_of_payments(const PaymentView& payment, SettlementId id, const ActionAnswered& answered) {
  const Status status = answered.settlement->status;
  if (answered.refusal.code != Errc::already_resolved && status != Status::EXECUTING &&
      status != Status::CONFIRMING)
    return answered.refusal;
  const auto refund = refund_in(payment.legs, id);
  return {answered.refusal.code, "path:id",
          say_payment("too_late_to_cancel", (refund ? id : payment.legs[0].id).text(),
                      refund ? refund->state() : payment_state(payment.legs)),
          say_payment("not_sent_yet_payment")};
}

}  // namespace

NewSettlement new_payment(const Client& client, SettlementOrder order, std::string key,
                          const std::string& trace_id, std::string_view refund_of) {
  order.owner = client.only_owner();
  return with_digest(
      std::move(key), std::move(order), trace_id,
      [of = std::string(refund_of)](const SettlementOrder& o) { return payment_digest(o, of); });
}

void find_payment(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                  const WithPayment& then) {
  context.ask<PaymentPage>(
      &FrontActors::reader, ReadPayment{id}, requester, [then](Requester& asker, const PaymentPage& found) {
        if (found.items.empty() || !owns(asker.viewer, found.items.front().legs.at(0)))
          return asker.decline(not_found(say_payment("no_such_payment"), say_payment("id_of_a_payment")));
        then(as_seen(asker.viewer, found.items.front()));
      });
}

void await_payment(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                   std::chrono::milliseconds patience, const std::function<void(const PaymentView*)>& then) {
  follow_leg(context, requester, {}, id, std::chrono::steady_clock::now() + patience, then);
}

void cancel_payment(const FrontContext& context, const RequesterPtr& requester,
                    const CancelSettlement& request, const WithPayment& then) {
  find_payment(context, requester, request.id, [=](const PaymentView& payment) {
    auto of_leg = request;
    if (!refund_in(payment.legs, request.id)) of_leg.id = last_leg(payment.legs).id;
    context.ask<ActionAnswered>(&FrontActors::intake, std::move(of_leg), requester,
                                [=](Requester& asker, const ActionAnswered& answered) {
                                  const auto now = after_cancellation(asker.viewer, payment, answered);
                                  if (answered.refusal.code == Errc::ok) return then(now);
                                  asker.decline(in_words_of_payments(now, request.id, answered));
                                });
  });
}

void refund_payment(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                    SettlementId id, const NewSettlement& refund,
                    const std::function<void(SettlementId, const Submission&)>& then) {
  find_payment(context, requester, id, [=](const PaymentView& payment) {
    SubmitSettlements question{caller, {refund}};
    SettlementOrder& order = question.orders[0].order;
    // The ledger refuses the refund of a refund.
    order.parent = refund_in(payment.legs, id) ? id : refundable_leg(payment.legs).id;
    if (payment.legs.at(0).order.flow == Flow::operator_collection) order.flow = Flow::refund_collection;
    context.ask<Submissions>(&FrontActors::intake, std::move(question), requester,
                             [then, first = payment.legs.at(0).id](Requester&, const Submissions& answer) {
                               then(first, answer.results.at(0));
                             });
  });
}

}  // namespace settled
