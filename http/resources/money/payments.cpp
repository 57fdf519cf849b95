// Payments from and to wallets at operators, such as MTN MoMo: start, follow, cancel and refund them. They
// have other names and states than settlements (docs/guides/wallets.md).
#include "text/catalogue/payments.hpp"

#include "api/payments.hpp"
#include "api/settlements.hpp"
#include "domain/bank.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/list_filter.hpp"
#include "http/resources/money/payment_view.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
std::string payment_location(SettlementId id) { return "/api/v1/payments/" + id.text(); }

// ---- A new payment.

void answer_receipt(PendingRequest& asker, const Settlement& first, bool replayed) {
  auto response = json_response(202);
  response.headers.emplace_back("Location", payment_location(first.id));
  if (replayed) mark_replayed(response);
  response.body = shaped(payment_receipt_shape, first, asker.lang);
  asker.answer(std::move(response));
}

void answer_waited(PendingRequest& asker, const PaymentView& payment, bool replayed) {
  auto response = json_response(payment_ended(payment) ? 200 : 202);
  response.headers.emplace_back("Location", payment_location(payment.legs.at(0).id));
  response.headers.emplace_back("Preference-Applied",
                                "wait=" + std::to_string(asker.orders.value().wait.value().count()));
  if (replayed) mark_replayed(response);
  response.body = shaped(payment_shape, payment, asker.lang);
  asker.answer(std::move(response));
}

void answer_new(FrontContext context, const PendingPtr& asker, const Submission& submission) {
  const SettlementPtr first = as_seen(asker->viewer, submission.settlement);
  if (failed_at_once(*asker, first, first->id.text())) return;
  const bool replayed = submission.kind == Submission::Kind::replayed;
  const auto patience = asker->orders.value().wait;
  if (!patience) return answer_receipt(*asker, first, replayed);
  await_payment(context, asker, first->id, *patience, [=](const PaymentView* now) {
    if (now) return answer_waited(*asker, *now, replayed);
    answer_receipt(*asker, first, replayed);
  });
}

void initiate(Call& call, NewOrders& orders) {
  auto in = read_body<payment_body>(call, call.plans);
  if (!in) return;
  orders.orders.caller = call.acting();
  orders.orders.orders.push_back(
      new_payment(call.client(), std::move(*in), *idempotency_key_of(call.request), call.request.trace_id));
  orders.wait = preferred_wait(call.request);
  orders.reply = answer_new;
}

// ---- One payment.

/// The payment, or its refund with this id.
template <auto of_payment, auto of_refund>
WithPayment show_to(const PendingPtr& asker, SettlementId id) {
  return [=](const PaymentView& payment) {
    if (const auto refund = refund_in(payment.legs, id))
      return answer_with(*asker, 200, of_refund, payment, *refund, asker->lang);
    answer_with(*asker, 200, of_payment, payment, asker->lang);
  };
}

template <auto of_payment, auto of_refund>
Task show_payment(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id](FrontContext context, const PendingPtr& asker) {
    find_payment(context, asker, id, show_to<of_payment, of_refund>(asker, id));
  };
}

Task timeline(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<SettlementId>(call);
  if (!query || !id) return {};
  const auto after = number_cursor_of(call, *query);
  const ReadPaymentTimeline question{*id, after, limit_of(call, *query),
                                     after == 0 && call.viewer().sees_exchanges()};
  return [question](FrontContext context, const PendingPtr& asker) {
    find_payment(context, asker, question.id, [=](const PaymentView&) {
      context.ask<EventPage>(&FrontActors::reader, question, asker, answer_timeline);
    });
  };
}

Task stop_payment(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  auto reason = body_of(call, parse_cancellation(call.request.body));
  if (!id || !reason) return {};
  return [request = CancelSettlement{call.acting(), *id, *reason}](FrontContext context,
                                                                   const PendingPtr& asker) {
    cancel_payment(context, asker, request, show_to<payment_shape, refund_shape>(asker, request.id));
  };
}

Task retry_payment(Call& call) {
  expect_no_body(call);
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id, caller = call.acting(), trace_id = call.request.trace_id](FrontContext context,
                                                                              const PendingPtr& asker) {
    find_payment(context, asker, id, [=](const PaymentView& payment) {
      order_again(context, asker, caller, last_leg(payment.legs), trace_id, [asker](const Submission& one) {
        if (one.kind == Submission::Kind::refused) return asker->refuse(problem_of(one));
        const SettlementPtr first = as_seen(asker->viewer, one.settlement);
        if (!failed_at_once(*asker, first, first->id.text()))
          answer_receipt(*asker, first, one.kind == Submission::Kind::replayed);
      });
    });
  };
}

// ---- Refund.

/// A refund that the ledger has recorded.
struct NewRefund {
  SettlementId payment;
  SettlementPtr refund;
  bool replayed = false;

  Response response(int status) const {
    auto head = json_response(status);
    head.headers.emplace_back("Location", payment_location(payment));
    if (replayed) mark_replayed(head);
    return head;
  }
};

void answer_refund_receipt(PendingRequest& asker, const NewRefund& made) {
  auto response = made.response(202);
  response.body = shaped(refund_receipt_shape, made.payment, made.refund, asker.lang);
  asker.answer(std::move(response));
}

/// After Prefer: wait. `payment` is null if it could not be read.
void answer_waited(PendingRequest& asker, const NewRefund& made, const PaymentView* payment,
                   std::chrono::seconds patience) {
  const auto now = payment ? refund_in(payment->legs, made.refund->id) : std::nullopt;
  if (!now) return answer_refund_receipt(asker, made);
  auto response = made.response(has_ended(now->outcome()) ? 200 : 202);
  response.headers.emplace_back("Preference-Applied", "wait=" + std::to_string(patience.count()));
  response.body = shaped(refund_shape, *payment, *now, asker.lang);
  asker.answer(std::move(response));
}

Task read_repayment(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call);
  auto in = read_body<refund_body>(call, Flow::repayment);
  if (!id || !in) return {};
  auto order = new_payment(call.client(), std::move(*in), *idempotency_key_of(call.request),
                           call.request.trace_id, id->text());
  return [id = *id, caller = call.acting(), order = std::move(order),
          patience = preferred_wait(call.request)](FrontContext context, const PendingPtr& asker) {
    refund_payment(context, asker, caller, id, order, [=](SettlementId first, const Submission& one) {
      if (refused_or_failed(*asker, one)) return;
      const NewRefund made{first, as_seen(asker->viewer, one.settlement),
                           one.kind == Submission::Kind::replayed};
      if (!patience) return answer_refund_receipt(*asker, made);
      await_payment(context, asker, made.refund->id, *patience,
                    [=](const PaymentView* now) { answer_waited(*asker, made, now, *patience); });
    });
  };
}

// ---- Many payments.

Task list_payments(Call& call) {
  const auto query = query_of(call, with_filter({"payer_msisdn", "payee_msisdn", "msisdn", "operator",
                                                 "currency", "reference", "account", "limit", "cursor"}));
  if (!query) return {};
  ListPayments question;
  only_own(call.viewer(), question);
  question.payer = phone_filter(call, *query, "payer_msisdn");
  question.payee = phone_filter(call, *query, "payee_msisdn");
  question.either = phone_filter(call, *query, "msisdn");
  question.currency = currency_filter(call, *query);
  question.reference = (*query)["reference"];
  question.operator_code = (*query)["operator"];
  if (!question.operator_code.empty() && !operator_code(question.operator_code))
    call.errors.push_back(not_allowed("operator", question.operator_code, say_payment("operator_code_form")));
  if (const auto& account = (*query)["account"]; !account.empty()) {
    question.account = AccountId::from(account).value_or(AccountId{});
    if (!question.account)
      call.errors.push_back(not_allowed("account", account, say_payment("an_account_id")));
  }
  question.filter = filter_of(call, *query, [](Flow flow) {
    const SettlementOrder first{.flow = flow};
    return at_operators(first) && !of_a_refund(first) && !out_of_transit(first) ? payment_type(first) : "";
  });
  question.limit = limit_of(call, *query);
  question.before = cursor_of(call, *query);
  return search<PaymentPage>(
      std::move(question),
      [](PendingRequest& asker, const PaymentPage& page) {
        answer_page(asker, page.items, page.next, [&](Shape out, const PaymentView& payment) {
          payment_shape(out, as_seen(asker.viewer, payment), asker.lang);
        });
      },
      say_payment("also_number_or_time"));
}
}  // namespace

Resource payment_resource() {
  return {
      .shapes = {described<payment_body>, described<payment_receipt_shape>, described<payment_shape>,
                 described<payment_status_shape>, described<refund_receipt_shape>, described<refund_shape>,
                 described<refund_status_shape>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/payments/initiate",
           .summary = "Collect from a customer's wallet, pay to one, or send from one to another",
           .needs = Scope::transfers_write,
           .control = Control::own_money,
           .moves_money = true,
           .body = "NewPayment",
           .status = 202,
           .answer = "PaymentReceipt",
           .parameters = {"Prefer", "traceparent"},
           .refusals = with_amount(
               with_key({Errc::same_bank, Errc::no_operator, Errc::unknown_account, Errc::account_closed,
                         Errc::account_unavailable, Errc::currency_mismatch, Errc::insufficient_funds,
                         Errc::amount_below_min, Errc::amount_above_max, Errc::risk_refused})),
           .other_answers = {{202, "Recorded, and on its way. With Prefer: wait, the payment as it stands",
                              "PaymentReceipt|Payment"},
                             {200, "With Prefer: wait, the final state", "Payment"}},
           .read_orders = initiate},
          {.method = "GET",
           .pattern = "/api/v1/payments",
           .summary = "Payments over operators, newest first",
           .needs = Scope::transfers_read,
           .answer = "[Payment]",
           .parameters = with_filter({"payer_msisdn", "payee_msisdn", "either_msisdn", "operator", "currency",
                                      "own_reference", "account"}),
           .refusals = {Errc::search_too_long},
           .read = list_payments,
           .answered_by = AnsweredBy::any_node},
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}",
           .summary = "One payment or one refund, with each settlement of the payment",
           .needs = Scope::transfers_read,
           .answer = "Payment",
           .refusals = {Errc::not_found},
           .read = show_payment<payment_shape, refund_shape>},
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}/status",
           .summary = "The state of a payment or of a refund",
           .needs = Scope::transfers_read,
           .answer = "PaymentStatus",
           .refusals = {Errc::not_found},
           .read = show_payment<payment_status_shape, refund_status_shape>},
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}/timeline",
           .summary = "Everything that happened to a payment",
           .needs = Scope::transfers_read,
           .answer = "Timeline",
           .parameters = {"limit", "cursor"},
           .refusals = {Errc::not_found},
           .read = timeline},
          {.method = "POST",
           .pattern = "/api/v1/payments/{id}/cancel",
           .summary = "Cancel a payment or a refund of which nothing has left",
           .needs = Scope::transfers_write,
           .control = Control::free,
           .body = Route::cancellation,
           .answer = "Payment",
           .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
           .read = stop_payment},
          {.method = "POST",
           .pattern = "/api/v1/payments/{id}/retry",
           .summary = "Order a disbursement that has ended unpaid again, as a new payment",
           .needs = Scope::transfers_write,
           .control = Control::own_money,
           .body = Route::no_body,
           .status = 202,
           .answer = "PaymentReceipt",
           .refusals = {Errc::not_found, Errc::illegal_transition, Errc::already_resolved, Errc::no_operator,
                        Errc::account_closed, Errc::account_unavailable, Errc::insufficient_funds,
                        Errc::operator_funds, Errc::amount_above_max, Errc::risk_refused},
           .read = retry_payment},
          {.method = "POST",
           .pattern = "/api/v1/payments/{id}/refund",
           .summary = "Give a collection or a transfer back, in full or in part",
           .needs = Scope::transfers_write,
           .control = Control::own_money,
           .moves_money = true,
           .body = "Refund",
           .status = 202,
           .answer = "PaymentRefund",
           .parameters = {"Prefer", "traceparent"},
           .refusals = with_amount(with_key(
               {Errc::not_found, Errc::illegal_transition, Errc::already_resolved, Errc::amount_above_max,
                Errc::currency_mismatch, Errc::insufficient_funds, Errc::no_operator, Errc::blocked_party,
                Errc::operator_funds, Errc::amount_below_min})),
           .other_answers = {{202, "Recorded, and on its way. With Prefer: wait, the refund as it stands",
                              "PaymentRefund|Payment"},
                             {200, "With Prefer: wait, the final state of the refund", "Payment"}},
           .read = read_repayment},
      }};
}
}  // namespace settled
