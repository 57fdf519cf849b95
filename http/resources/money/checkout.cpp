// A collection from a merchant's page. The merchant's server fixes the terms in a token, and the page adds
// the payer. The token's id is the idempotency key, so one token is one payment, whoever repeats it.
#include "api/accounts.hpp"
#include "api/payments.hpp"
#include "domain/settlements/kinds.hpp"
#include "http/call.hpp"
#include "http/front/gate.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/list_filter.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/general.hpp"

namespace settled {
namespace {
void payment_token_shape(Shape out, const std::string& token, Micros ends_at) {
  out.named("PaymentToken");
  out.text("token", token, {"For the header Authorization: Bearer of POST /api/v1/checkout."});
  out.text("expires_at", rfc3339(ends_at), {.as = "Time"});
}

Task issue_payment_token(Call& call) {
  const auto terms = read_body<checkout_terms_body>(call);
  if (!terms) return {};
  const Micros ends_at = (call.now / one_second + terms->lasts_s) * one_second;
  const auto token = make_payment_token(terms->order, call.acting(), ends_at, call.gate.tokens.own_secret);
  // The merchant learns of a wrong account, and not its customer.
  return [=, id = terms->order.payee.account, currency = terms->order.amount.currency](
             FrontContext context, const PendingPtr& asker) {
    const auto answer = [=](const Account& account) {
      if (account.kind != AccountKind::wallet || account.status != AccountStatus::open ||
          account.currency != currency)
        return asker->decline({Errc::invalid_value, "/account", say("not_allowed", id.text()),
                               say_access("an_open_wallet", currency.code())});
      answer_with(*asker, 201, payment_token_shape, token, ends_at);
    };
    find_account(context, asker, id, answer, "/account");
  };
}

void checkout_shape(Shape out, const SettlementPtr& first, const PaymentView* now, bool ended) {
  out.named("Checkout");
  out.text("id", first->id.text());
  out.text("status", now ? payment_state(now->legs) : "INITIATED", {.as = "PaymentState"});
  outcome_row(out, now ? payment_outcome(now->legs) : PaymentOutcome::pending);
  out.flag("final", ended);
  out.text_or_null("decline", ended ? to_string(last_leg(now->legs).decline) : "", {.like = "no_funds"});
}

/// A stranger reads it. So it has no fee, and no words about accounts, lists or rules.
void answer_checkout(FrontContext context, const PendingPtr& asker, const Submission& submission) {
  const auto answer = [asker, first = submission.settlement](const PaymentView* now) {
    const bool ended = now && payment_ended(*now);
    answer_with(*asker, ended ? 200 : 202, checkout_shape, first, now, ended);
  };
  await_payment(context, asker, submission.settlement->id,
                asker->orders->wait.value_or(std::chrono::seconds(0)), answer);
}

Refusal for_a_customer(Errc refused) {
  if (refused == Errc::idempotency_mismatch)
    return {refused, "", say_access("checkout_used"), say_access("ask_the_merchant")};
  return {refused, "", say_access("checkout_refused"), say_access("other_number_or_later")};
}

void pay_with_token(Call& call, NewOrders& orders) {
  const auto& token = call.request.token;
  if (!token || !token->grant)
    return call.errors.push_back({Errc::forbidden, "header:Authorization", say_access("needs_payment_token"),
                                  verbatim("POST /api/v1/payment-tokens")});
  auto order = read_body<checkout_body>(call, token->grant->order, call.plans);
  if (!order) return;
  orders.orders.caller = call.acting();
  // Clients cannot send a key with a blank.
  orders.orders.orders.push_back(
      new_payment(call.client(), std::move(*order), "token " + token->grant->id, call.request.trace_id));
  orders.wait = preferred_wait(call.request);
  orders.reply = answer_checkout;
  orders.reword = for_a_customer;
}
}  // namespace

Resource checkout_resource() {
  return {.shapes = {described<checkout_terms_body>, described<checkout_body>, described<payment_token_shape>,
                     described<checkout_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/payment-tokens",
               .summary = "Make a token with which a page can collect one payment",
               .needs = Scope::transfers_write,
               .control = Control::free,
               .body = "NewPaymentToken",
               .status = 201,
               .answer = "PaymentToken",
               .refusals = with_amount({Errc::not_found}),
               .read = issue_payment_token},
              {.method = "POST",
               .pattern = "/api/v1/checkout",
               .summary = "Collect the payment of a token; the same request again tells its state",
               .needs = Scope::transfers_write,
               .control = Control::own_money,
               .moves_money = true,
               .key_in_body = true,
               .body = "CheckoutPayer",
               .status = 202,
               .answer = "Checkout",
               .parameters = {"Prefer", "traceparent"},
               .refusals = {Errc::idempotency_mismatch, Errc::no_operator, Errc::account_closed,
                            Errc::account_unavailable, Errc::amount_below_min, Errc::amount_above_max},
               .other_answers = {{200, "The final state", "Checkout"}},
               .read_orders = pay_with_token,
               .for_payment_token = true},
          }};
}
}  // namespace settled
