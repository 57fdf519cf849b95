// Refunds as things of their own, with the same members for each kind of payment.
#include "api/refunds.hpp"

#include "http/answers.hpp"
#include "http/desk.hpp"
#include "http/json/json_values.hpp"
#include "http/list_filter.hpp"
#include "http/resources/money/payment_view.hpp"
#include "http/resources/resources.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {
namespace {
/// That of the payment which it gives back.
std::string_view refund_type(Flow flow) {
  if (!row_of(flow).gives_back) return "";
  return flow == Flow::refund ? "wallet_transfer" : flow == Flow::repayment ? "collect" : "transfer";
}

void append_refund_object(std::string& out, SettlementId payment, const RefundLegs& legs,
                          const Viewer& viewer) {
  const SettlementPtr first = as_seen(viewer, legs.first);
  const SettlementPtr last = &legs.last == &legs.first ? first : as_seen(viewer, legs.last);
  const SettlementOrder& order = first->order;
  out += '{';
  append_json_member(out, "id", first->id.text());
  append_json_member(out, "refund_of", payment.text());
  append_json_member(out, "type", refund_type(order.flow));
  append_refund_state(out, {*first, *last}, viewer.lang);
  append_json_member(out, "amount", format_amount(order.amount.minor, order.amount.currency));
  append_json_member(out, "currency", order.amount.currency.code());
  append_json_member(
      out, "fee",
      format_amount(legs.outcome() == PaymentOutcome::failed ? 0 : first->fee, order.amount.currency));
  append_json_nullable(out, "payee_msisdn", order.payee.phone ? order.payee.phone.text() : "");
  append_json_nullable(out, "reference", order.obligation_id);
  append_json_nullable(out, "reason", order.purpose);
  append_json_time(out, "created_at", first->created_at);
  append_json_time(out, "ended_at", legs.deciding().finalized_at);
  out += '}';
}

void append_refund_view(std::string& out, const RefundView& one, const Viewer& viewer) {
  append_refund_object(out, one.payment->legs.at(0).id, refund_in(one.payment->legs, one.id).value(), viewer);
}

/// `now` is null if only the ledger's answer is known.
void answer_new_refund(Ticket& ticket, SettlementId payment, const Submission& made, const PaymentView* now) {
  const Settlement& first = made.settlement;
  // Its first settlement alone does not say whether the money has arrived.
  if (!now && final_status(first.status) && has_successors(first.order)) return ticket.fail(NoAnswer::silent);
  const auto legs = now ? refund_in(now->legs, first.id).value() : RefundLegs{first, first};
  auto response = json_response(has_ended(legs.outcome()) ? 200 : 202);
  response.headers.emplace_back("Location", "/api/v1/refunds/" + first.id.text());
  if (made.kind == Submission::Kind::replayed) mark_replayed(response);
  append_refund_object(response.body, payment, legs, ticket.viewer);
  ticket.answer(std::move(response));
}

RefundWish read_refund_wish(JsonFields& fields, const JsonTree&, std::vector<Refusal>&) {
  RefundWish wish;
  if (const auto id = fields.text("payment", true)) {
    wish.payment = SettlementId::from(*id).value_or(SettlementId{});
    if (!wish.payment)
      fields.refuse("payment",
                    {Errc::invalid_value, "", say_payment("no_such_payment"), say_request("id_form")});
  }
  wish.currency = read_currency(fields, false);
  // A client that has lost its amount must not give all back.
  if (const auto amount = fields.digits("amount", wish.currency || fields.names("amount")))
    wish.amount = *amount;
  wish.reason = fields.line("reason", false, 1, 140).value_or("");
  return wish;
}

Task create_refund(Call& call) {
  query_of(call);
  auto wish =
      body_of(call, parse_object<RefundWish>(call.request.body, {"payment", "amount", "currency", "reason"},
                                             read_refund_wish));
  if (!wish) return {};
  wish->client = call.request.client;
  wish->key = *idempotency_key_of(call.request);
  wish->trace_id = call.request.trace_id;
  return [wish = *wish, patience = preferred_wait(call.request).value_or(std::chrono::seconds(0))](
             Desk desk, const TicketPtr& ticket) {
    order_refund(desk, ticket, wish, [=](SettlementId payment, Submission made) {
      if (made.refusal.field == "path:id") made.refusal.field = "/payment";
      if (refused_or_failed(*ticket, made)) return;
      const auto answer = [=](const PaymentView* now) { answer_new_refund(*ticket, payment, made, now); };
      stays_inside(made.settlement->order)
          ? answer(nullptr)
          : await_payment(desk, ticket, made.settlement->id, patience, answer);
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
      [](Ticket& ticket, const RefundPage& page) {
        answer_page(
            ticket, page.refunds, page.next ? base32(page.next) : "",
            [&](std::string& out, const RefundView& one) { append_refund_view(out, one, ticket.viewer); });
      },
      verbatim("payment, created_from"));
}

Task show_refund(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call).value_or(SettlementId{});
  return ask<RefundPage>(&FrontActors::reader, ListRefunds{.id = id, .only_owner = call.viewer().owner},
                         [id](Ticket& ticket, const RefundPage& page) {
                           if (!id || page.refunds.empty())
                             return ticket.decline(not_found(say_payment("no_such_refund")));
                           answer_json(ticket, 200, [&](std::string& out) {
                             append_refund_view(out, page.refunds.front(), ticket.viewer);
                           });
                         });
}
}  // namespace

Resource refund_resource() {
  return {.schemas = R"json({
"NewRefund": {"type": "object", "additionalProperties": false, "required": ["payment"], "properties": {
  "payment": {"type": "string", "description": "The id of a payment or of a transfer, set_…."},
  "amount": {"$ref": "#/components/schemas/Amount", "description": "Left out: all that is left."},
  "currency": {"$ref": "#/components/schemas/Currency", "description": "Left out: that of the payment."},
  "reason": {"type": "string", "minLength": 1, "maxLength": 140}}},
"RefundObject": {"type": "object", "required": ["id", "refund_of", "type", "status", "outcome", "amount", "currency", "fee", "created_at"], "properties": {
  "id": {"type": "string"}, "refund_of": {"type": "string"},
  "type": {"enum": ["wallet_transfer", "collect", "transfer"], "description": "Of the payment."},
  "status": {"$ref": "#/components/schemas/PaymentState"}, "in_doubt": {"type": "boolean"}, "waiting": {"type": ["string", "null"]},
  "failure": {"$ref": "#/components/schemas/Failure"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "fee": {"$ref": "#/components/schemas/AmountText", "description": "Negative: so much of the payment's fee goes back."},
  "payee_msisdn": {"type": ["string", "null"]}, "reference": {"type": ["string", "null"]}, "reason": {"type": ["string", "null"]},
  "created_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"}}}
})json",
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
