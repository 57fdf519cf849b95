// Refunds as things of their own, with the same members for each kind of payment.
#include "api/refunds.hpp"

#include "http/answers.hpp"
#include "http/json/body.hpp"
#include "http/list_filter.hpp"
#include "http/resources/money/payment_view.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {
namespace {
/// That of the payment which it gives back.
std::string_view refund_type(Flow flow) {
  if (!row_of(flow).gives_back) return "";
  return flow == Flow::refund ? "wallet_transfer" : flow == Flow::repayment ? "collect" : "transfer";
}

void refund_object_shape(Shape out, SettlementId payment, const RefundLegs& legs, const Viewer& viewer) {
  const SettlementPtr first = as_seen(viewer, legs.first);
  const SettlementPtr last = &legs.last == &legs.first ? first : as_seen(viewer, legs.last);
  const SettlementOrder& order = first->order;
  out.named("RefundObject");
  out.text("id", first->id.text());
  out.text("refund_of", payment.text());
  out.text("type", refund_type(order.flow),
           {.says = "Of the payment.", .one_of = "wallet_transfer|collect|transfer"});
  refund_state_rows(out, {*first, *last}, viewer.lang);
  out.money(order.amount);
  out.amount("fee", legs.outcome() == PaymentOutcome::failed ? 0 : first->fee, order.amount.currency,
             {"Negative: so much of the payment's fee goes back."});
  out.id_or_null("payee_msisdn", order.payee.phone);
  out.text_or_null("reference", order.obligation_id);
  out.text_or_null("reason", order.purpose);
  out.time("created_at", first->created_at);
  out.time("ended_at", legs.deciding().finalized_at);
}

void refund_view_shape(Shape out, const RefundView& one, const Viewer& viewer) {
  refund_object_shape(out, one.payment->legs.at(0).id, refund_in(one.payment->legs, one.id).value(), viewer);
}

/// `now` is null if only the ledger's answer is known.
void answer_new_refund(PendingRequest& asker, SettlementId payment, const Submission& made,
                       const PaymentView* now) {
  const Settlement& first = made.settlement;
  // Its first settlement alone does not say whether the money has arrived.
  if (!now && final_status(first.status) && has_successors(first.order)) return asker.fail(NoAnswer::silent);
  const auto legs = now ? refund_in(now->legs, first.id).value() : RefundLegs{first, first};
  auto response = json_response(has_ended(legs.outcome()) ? 200 : 202);
  response.headers.emplace_back("Location", "/api/v1/refunds/" + first.id.text());
  if (made.kind == Submission::Kind::replayed) mark_replayed(response);
  response.body = shaped(refund_object_shape, payment, legs, asker.viewer);
  asker.answer(std::move(response));
}

RefundRequest new_refund_body(Body& in) {
  in.named("NewRefund");
  RefundRequest request;
  if (const auto id = in.text("payment", true, {"The id of a payment or of a transfer, set_…."})) {
    request.payment = SettlementId::from(*id).value_or(SettlementId{});
    if (!request.payment)
      in.refuse("payment", Errc::invalid_value, say_payment("no_such_payment"), say_request("id_form"));
  }
  request.currency = in.currency(false, "Left out: that of the payment.");
  // A client that has lost its amount must not give all back.
  if (const auto amount = in.digits("amount", request.currency || in.names("amount"),
                                    {"Left out: all that is left.", "Amount"}))
    request.amount = *amount;
  request.reason = in.line("reason", false, 1, 140).value_or("");
  return request;
}

Task create_refund(Call& call) {
  query_of(call);
  auto request = read_body<new_refund_body>(call);
  if (!request) return {};
  request->client = call.request.client;
  request->key = *idempotency_key_of(call.request);
  request->trace_id = call.request.trace_id;
  return [request = *request, patience = preferred_wait(call.request).value_or(std::chrono::seconds(0))](
             FrontContext context, const PendingPtr& asker) {
    order_refund(context, asker, request, [=](SettlementId payment, Submission made) {
      if (made.refusal.field == "path:id") made.refusal.field = "/payment";
      if (refused_or_failed(*asker, made)) return;
      const auto answer = [=](const PaymentView* now) { answer_new_refund(*asker, payment, made, now); };
      if (stays_inside(made.settlement->order)) return answer(nullptr);
      await_payment(context, asker, made.settlement->id, patience, answer);
    });
  };
}

Task list_refunds(Call& call) {
  const auto query = query_of(call, with_filter({"payment", "limit", "cursor"}));
  if (!query) return {};
  const ListRefunds question{
      .of = {id_in_query<SettlementId>(call, *query, "payment", say_payment("id_of_a_payment"))},
      .filter = filter_of(call, *query, refund_type),
      .only_owner = call.viewer().owner,
      .before = cursor_of(call, *query),
      .limit = limit_of(call, *query)};
  return search<RefundPage>(
      question,
      [](PendingRequest& asker, const RefundPage& page) {
        answer_page(asker, page.items, page.next, with(refund_view_shape, asker.viewer));
      },
      verbatim("payment, created_from"));
}

Task show_refund(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call).value_or(SettlementId{});
  return ask<RefundPage>(&FrontActors::reader, ListRefunds{.id = id, .only_owner = call.viewer().owner},
                         [id](PendingRequest& asker, const RefundPage& page) {
                           if (!id || page.items.empty())
                             return asker.decline(not_found(say_payment("no_such_refund")));
                           answer_with(asker, 200, refund_view_shape, page.items.front(), asker.viewer);
                         });
}
}  // namespace

Resource refund_resource() {
  return {.shapes = {described<new_refund_body>, described<refund_object_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/refunds",
               .summary = "Give a payment or a transfer back, in full or in part",
               .needs = Scope::transfers_write,
               .control = Control::own_money,
               .moves_money = true,
               .body = "NewRefund",
               .status = 202,
               .answer = "RefundObject",
               .parameters = {"Prefer", "traceparent"},
               .refusals = with_amount(with_key(
                   {Errc::not_found, Errc::illegal_transition, Errc::already_resolved, Errc::amount_above_max,
                    Errc::amount_below_min, Errc::currency_mismatch, Errc::insufficient_funds,
                    Errc::operator_funds, Errc::no_operator, Errc::blocked_party})),
               .other_answers = {{200, "It has ended", "RefundObject"}},
               .read = create_refund},
              {.method = "GET",
               .pattern = "/api/v1/refunds",
               .summary = "Refunds, newest first",
               .needs = Scope::transfers_read,
               .answer = "[RefundObject]",
               .parameters = with_filter({"payment"}),
               .refusals = {Errc::search_too_long},
               .read = list_refunds,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/refunds/{id}",
               .summary = "One refund",
               .needs = Scope::transfers_read,
               .answer = "RefundObject",
               .refusals = {Errc::not_found},
               .read = show_refund},
          }};
}
}  // namespace settled
