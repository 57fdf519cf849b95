#include "http/resources/money/payment_view.hpp"

#include "domain/settlements/kinds.hpp"
#include "http/json/json_out.hpp"
#include "http/list_filter.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view payments_path = "/api/v1/payments/";

/// What the client said, which never changes.
void payment_terms_rows(Shape out, const Settlement& first) {
  const SettlementOrder& order = first.order;
  out.text("type", payment_type(order), {.one_of = "collect|disburse|transfer|refund|receive"});
  out.money(order.amount);
  out.id_or_null("payer_msisdn", order.payer.phone);
  out.id_or_null("payee_msisdn", order.payee.phone);
  out.only_if(!order.payer.provider.empty())
      .text("payer_provider", order.payer.provider, {"Only if the order names the provider of that wallet."});
  out.only_if(!order.payee.provider.empty())
      .text("payee_provider", order.payee.provider, {"Only if the order names the provider of that wallet."});
  if (const Shape part = out.only_if(static_cast<bool>(order.payee.id))) {
    part.text("payee_id_type", to_string(order.payee.id.type),
              {"Only if the payee has another id than a number."});
    part.text("payee_id", order.payee.id.id);
  }
  if (const Shape part = out.only_if(static_cast<bool>(order.payer.id))) {
    part.text("payer_id_type", to_string(order.payer.id.type), {"The same for the payer."});
    part.text("payer_id", order.payer.id.id);
  }
  if (const Shape part = out.only_if(comes_unasked(order)))
    part.text_or_null("payer_name", order.payer.name, {"Only of the type receive."});
  out.text_or_null("reference", order.obligation_id);
  out.text_or_null("description", order.purpose);
  out.json("metadata", order.metadata);
  out.only_if(static_cast<bool>(order.first_try) && !order.parent)
      .text("retry_of", order.first_try.text(),
            {"Only if it was ordered again: the payment that first ended unpaid."});
}

void payment_links_rows(Shape out, SettlementId id) {
  const auto self = std::string(payments_path) + id.text();
  out.object("links", [&] {
    out.named("PaymentLinks");
    out.text("self", self);
    out.text("status", self + "/status");
    out.text("timeline", self + "/timeline");
    out.text("routing", self + "/routing");
  });
}

/// The newest settlement of a kind: after a refusal, another operator may have taken the payment.
const Settlement* newest_leg(const PaymentView& payment, OrderKind kind) {
  const auto at = std::find_if(payment.legs.rbegin(), payment.legs.rend(), [&](const Settlement& leg) {
    return leg.order.kind() == kind && !of_a_refund(leg.order);
  });
  return at == payment.legs.rend() ? nullptr : &*at;
}

bool in_doubt(const Settlement& leg) { return leg.unknown_since != 0 && !final_status(leg.status); }

std::string waits_for(const Settlement& leg, Lang lang) {
  return leg.waiting == Waiting::no ? "" : detail_in(lang, leg, leg.waiting_detail);
}

/// Why the payment was not made; null if it was, or still may be.
void payment_failure_rows(Shape out, const PaymentView& payment, Lang lang) {
  const auto failed = std::find_if(payment.legs.rbegin(), payment.legs.rend(), [](const Settlement& leg) {
    return !of_a_refund(leg.order) && !leg.failure_code.empty();
  });
  const Settlement& last = last_leg(payment.legs);
  const bool paid = last.status == Status::COMPLETED && !reverses(last.order);
  const bool has_failed = !paid && payment_ended(payment) && failed != payment.legs.rend();
  failure_row(out, has_failed, has_failed ? *failed : last, lang);
}

void state_rows(Shape out, const PaymentView& payment, Lang lang) {
  const Settlement& last = last_leg(payment.legs);
  out.text("status", payment_state(payment.legs), {.as = "PaymentState"});
  outcome_row(out, payment_outcome(payment.legs));
  stage_row(out, stage_of(payment_outcome(payment.legs), last));
  out.flag(
      "in_doubt", std::any_of(payment.legs.begin(), payment.legs.end(), in_doubt),
      {"An operator has given no verdict: it may have paid. We keep asking; do not send a new payment."});
  out.text_or_null("waiting", waits_for(last, lang), {"What it waits for."});
  reasons_row(out, "waiting_reasons", last);
  payment_failure_rows(out, payment, lang);
}

/// The same of one settlement.
void state_rows(Shape out, std::string_view state, const Settlement& leg, Lang lang) {
  out.text("status", state, {.as = "PaymentState"});
  out.flag(
      "in_doubt", in_doubt(leg),
      {"An operator has given no verdict: it may have paid. We keep asking; do not send a new payment."});
  out.text_or_null("waiting", waits_for(leg, lang), {"What it waits for."});
  reasons_row(out, "waiting_reasons", leg);
  failure_row(out, true, leg, lang);
}

/// What was posted, or will be. It is negative for a refund, which gives a share of the fee back.
void fee_rows(Shape out, const Settlement& s, bool payee_pays) {
  const bool unpaid = (final_status(s.status) && s.status != Status::COMPLETED) || s.compensated_by;
  out.amount("fee", unpaid ? 0 : s.fee, s.order.amount.currency);
  out.text("fee_paid_by", payee_pays ? "receiver" : "sender", {.one_of = "sender|receiver"});
}

/// The settlement that has the fee and the refunds.
const Settlement& own_leg(const PaymentView& payment) {
  const Settlement* paid_on = newest_leg(payment, OrderKind::payout);
  return paid_on ? *paid_on : *newest_leg(payment, payment.legs.at(0).order.kind());
}

void refunded_and_legs_rows(Shape out, const PaymentView& payment, Lang lang) {
  const Settlement& own = own_leg(payment);
  const auto reversed = collects(own.order) ? own.returned : 0, refunded = own.refunded + reversed;
  out.amount("refunded",
             payment_state(payment.legs) == "REFUNDED" && refunded == 0 ? gross_amount(own) : refunded,
             own.order.amount.currency);
  out.only_if(reversed != 0)
      .amount(
          "reversed", reversed, own.order.amount.currency,
          {"The part of `refunded` that the operator has given back to the customer by reversing the sale."});
  out.list("legs", payment.legs, with(leg_shape, lang));
}
}  // namespace

std::string_view payment_type(const SettlementOrder& order) {
  if (order.flow == Flow::disbursement || order.flow == Flow::to_another_house) return "disburse";
  if (gives_back(order)) return "refund";
  if (comes_unasked(order)) return "receive";
  return order.flow == Flow::operator_collection ? "transfer" : "collect";
}

void payment_receipt_shape(Shape out, const Settlement& first, Lang lang) {
  const bool failed = first.opened_as == Status::FAILED;
  out.named("PaymentReceipt", "What the first commit recorded; a replay is equal byte for byte.");
  out.text("id", first.id.text());
  out.text("status", failed ? "FAILED" : "INITIATED", {.as = "PaymentState"});
  payment_terms_rows(out, first);
  out.time("created_at", first.created_at);
  failure_row(out, failed, first, lang);
  payment_links_rows(out, first.id);
}

void payment_shape(Shape out, const PaymentView& payment, Lang lang) {
  const Settlement& first = payment.legs.at(0);
  const Settlement& own = own_leg(payment);
  const Settlement *in = newest_leg(payment, OrderKind::collection),
                   *on = newest_leg(payment, OrderKind::payout);
  out.named("Payment",
            "A payment or a refund. The members refunded and legs of a refund are those of its payment.");
  out.text("id", first.id.text());
  state_rows(out, payment, lang);
  payment_terms_rows(out, first);
  out.text_or_null("payer_operator", in ? in->order.payer.bank : "");
  out.text_or_null("payee_operator", on ? on->order.payee.bank : first.order.payee.bank);
  out.id_or_null("account", named_account(first.order));
  fee_rows(out, own, own.payee_pays_fee || (out_of_transit(own.order) && own.fee != 0));
  out.time("created_at", first.created_at);
  out.time("ended_at", payment_ended(payment) ? last_leg(payment.legs).finalized_at : 0);
  refunded_and_legs_rows(out, payment, lang);
  const auto type = payment_type(first.order);
  payment_actions_row(
      out.only_if(true), last_leg(payment.legs),
      (type == "collect" || type == "transfer") && payment_state(payment.legs) == "CONFIRMED");
  payment_links_rows(out, first.id);
}

void payment_status_shape(Shape out, const PaymentView& payment, Lang lang) {
  out.named("PaymentStatus");
  out.text("id", payment.legs.at(0).id.text());
  state_rows(out, payment, lang);
  out.flag("final", payment_ended(payment));
}

void refund_receipt_shape(Shape out, SettlementId payment, const Settlement& refund, Lang lang) {
  const SettlementOrder& order = refund.order;
  const auto own_path = std::string(payments_path) + refund.id.text();
  out.named("PaymentRefund");
  out.text("id", refund.id.text());
  out.text("refund_of", payment.text());
  out.text("status", "INITIATED", {.as = "PaymentState"});
  out.money(order.amount);
  out.text("payee_msisdn", order.payee.phone ? order.payee.phone.text() : "");
  out.text_or_null("reason", order.purpose);
  out.text_or_null("waiting", holds_nothing(refund.opened_as) ? waits_for(refund, lang) : "");
  out.time("created_at", refund.created_at);
  out.object("links", [&] {
    out.named("PaymentLinks");
    out.text("self", std::string(payments_path) + payment.text());
    out.text("refund", own_path, {"Only in the receipt of a refund, whose self is the payment."});
    out.text("status", own_path + "/status");
  });
}

void refund_state_rows(Shape out, const RefundLegs& refund, Lang lang) {
  state_rows(out, refund.state(), refund.deciding(), lang);
  outcome_row(out, refund.outcome());
  stage_row(out, stage_of(refund.outcome(), refund.deciding()));
}

void refund_shape(Shape out, const PaymentView& payment, const RefundLegs& legs, Lang lang) {
  const Settlement& refund = legs.first;
  out.named("Payment",
            "A payment or a refund. The members refunded and legs of a refund are those of its payment.");
  out.text("id", refund.id.text());
  out.text("refund_of", payment.legs.at(0).id.text(), {"Only of a refund: its payment."});
  refund_state_rows(out, legs, lang);
  payment_terms_rows(out, refund);
  out.text_or_null("reason", refund.order.purpose, {"Only of a refund."});
  out.text_or_null("payer_operator", collects(refund.order) ? refund.order.payer.bank : "");
  out.text_or_null("payee_operator", refund.order.payee.bank);
  out.id_or_null("account", named_account(refund.order));
  fee_rows(out, refund, own_leg(payment).payee_pays_fee);
  out.time("created_at", refund.created_at);
  out.time("ended_at", legs.deciding().finalized_at);
  refunded_and_legs_rows(out, payment, lang);
  payment_links_rows(out, refund.id);
}

void refund_status_shape(Shape out, const PaymentView& payment, const RefundLegs& refund, Lang lang) {
  out.named("PaymentStatus");
  out.text("id", refund.first.id.text());
  out.text("refund_of", payment.legs.at(0).id.text(), {"Only of a refund: its payment."});
  refund_state_rows(out, refund, lang);
  out.flag("final", has_ended(refund.outcome()));
}

void leg_shape(Shape out, const Settlement& leg, Lang lang) {
  const SettlementOrder& order = leg.order;
  out.named("PaymentLeg", "A settlement of the payment. The next one follows when it has ended.");
  out.text("id", leg.id.text());
  out.text("kind", to_string(order.kind()),
           {.says = "reversal: the money could not be paid on, and goes back. repayment: a refund.",
            .one_of = "collection|payout|reversal|repayment"});
  out.text("flow", to_string(order.flow),
           {"The refund of a transfer is a refund_collection and then a refund_payout."});
  out.id_or_null("follows", order.parent);
  state_rows(out, public_state(leg), leg, lang);
  out.text_or_null("operator", outer_party(order).bank);
  out.text_or_null("connector", leg.connector);
  out.money(order.amount);
  out.text("reference", leg.reference, {"Ours at the operator."});
  out.text_or_null("operator_reference", leg.bank_reference);
  out.text_or_null("provider_reference", leg.provider_reference,
                   {"Behind an aggregator, the provider's own id. The customer's SMS shows it."});
  out.number("attempts", leg.attempts);
  out.time("created_at", leg.created_at);
  out.time("ended_at", leg.finalized_at);
}
}  // namespace settled
