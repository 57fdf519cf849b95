// The route of an order, before it is sent. fees.cpp has its fee.
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/resources/payouts/payout_body.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
void preview_shape(Shape out, const OrderPreview& found, Currency currency) {
  out.named("Preview");
  const auto step = [&](const OrderPreview::Step& one) {
    out.text("connector", one.connector);
    out.text("bank", one.bank, {"Our bank, or the operator."});
    out.amount("amount", one.amount, currency);
  };
  out.list("route", found.route, step,
           {"The first leg of a payment, or the parts of a payout. A participant gets it only for a "
            "collection."});
  out.list("data", found.route, step,
           {"The first leg of a payment, or the parts of a payout. A participant gets it only for a "
            "collection."});
  out.json("next_cursor", "null", {.more = R"({"type":"null"})"});
}

void answer_preview(PendingRequest& asker, const OrderPreview& found, Currency currency) {
  if (!refused(asker, found.refusal)) answer_with(asker, 200, preview_shape, found, currency);
}

Task preview(Call& call, Parsed<SettlementOrder> parsed) {
  auto order = body_of(call, std::move(parsed));
  if (!order) return {};
  order->owner = call.client().only_owner();
  return ask<OrderPreview>(&FrontActors::ledger, PreviewOrder{*order},
                           [order = *order](PendingRequest& asker, OrderPreview& found) {
                             // By trying amounts, a participant could learn what we have at each bank and
                             // operator.
                             if (!asker.viewer.of_the_house() && order.flow != Flow::collection) {
                               found.route.clear();
                               if (found.refusal.code == Errc::operator_funds) found.refusal = {};
                             }
                             answer_preview(asker, found, order.amount.currency);
                           });
}

Route preview_route(std::string_view pattern, std::string_view body, Task (*read)(Call&)) {
  return {.method = "POST",
          .pattern = pattern,
          .summary = "Which route it would take now",
          .needs = Scope::transfers_write,
          .control = Control::free,
          .body = body,
          .answer = "Preview",
          .refusals = with_amount({Errc::unknown_account, Errc::account_closed, Errc::currency_mismatch,
                                   Errc::amount_below_min, Errc::amount_above_max, Errc::no_operator,
                                   Errc::no_rail, Errc::insufficient_funds, Errc::operator_funds}),
          .read = read};
}
}  // namespace

Resource preview_resource() {
  return {.shapes = {described<preview_shape>},
          .routes = {preview_route("/api/v1/payments/preview", "NewPayment",
                                   [](Call& call) {
                                     return preview(call, parse<payment_body>(call.request.body, call.plans));
                                   }),
                     preview_route("/api/v1/payouts/preview", "NewPayout", [](Call& call) {
                       return preview(call, parse<payout_body>(call.request.body));
                     })}};
}
}  // namespace settled
