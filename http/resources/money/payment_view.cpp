#include "http/resources/money/payment_view.hpp"

#include "domain/settlements/kinds.hpp"
#include "http/json/json_out.hpp"
#include "http/list_filter.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view payments_path = "/api/v1/payments/";

void append_amount(std::string& out, std::string_view name, const Settlement& s, std::int64_t minor) {
  append_json_member(out, name, format_amount(minor, s.order.amount.currency));
}

/// What the client said, which never changes.
void append_order(std::string& out, const Settlement& first) {
  const SettlementOrder& order = first.order;
  append_json_member(out, "type", payment_type(order));
  append_amount(out, "amount", first, order.amount.minor);
  append_json_member(out, "currency", order.amount.currency.code());
  append_json_nullable(out, "payer_msisdn", order.payer.phone ? order.payer.phone.text() : "");
  append_json_nullable(out, "payee_msisdn", order.payee.phone ? order.payee.phone.text() : "");
  if (order.payee.id) {
    append_json_member(out, "payee_id_type", to_string(order.payee.id.type));
    append_json_member(out, "payee_id", order.payee.id.id);
  }
  append_json_nullable(out, "reference", order.obligation_id);
  append_json_nullable(out, "description", order.purpose);
  append_json_name(out, "metadata");
  out += order.metadata.empty() ? "{}" : order.metadata;
}

void append_links(std::string& out, SettlementId id) {
  const auto self = std::string(payments_path) + id.text();
  append_json_name(out, "links");
  out += '{';
  append_json_member(out, "self", self);
  append_json_member(out, "status", self + "/status");
  append_json_member(out, "timeline", self + "/timeline");
  append_json_member(out, "routing", self + "/routing");
  out += '}';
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
void append_failure(std::string& out, const PaymentView& payment, Lang lang) {
  append_json_name(out, "failure");
  const auto failed = std::find_if(payment.legs.rbegin(), payment.legs.rend(), [](const Settlement& leg) {
    return !of_a_refund(leg.order) && !leg.failure_code.empty();
  });
  const Settlement& last = last_leg(payment.legs);
  const bool paid = last.status == Status::COMPLETED && !reverses(last.order);
  if (paid || !payment_ended(payment) || failed == payment.legs.rend())
    out += "null";
  else
    append_failure_object(out, *failed, lang);
}

void append_state(std::string& out, const PaymentView& payment, Lang lang) {
  const Settlement& last = last_leg(payment.legs);
  append_json_member(out, "status", payment_state(payment.legs));
  append_outcome(out, payment_outcome(payment.legs));
  append_json_bool(out, "in_doubt", std::any_of(payment.legs.begin(), payment.legs.end(), in_doubt));
  append_json_nullable(out, "waiting", waits_for(last, lang));
  append_failure(out, payment, lang);
}

/// The same of one settlement.
void append_state(std::string& out, std::string_view state, const Settlement& leg, Lang lang) {
  append_json_member(out, "status", state);
  append_json_bool(out, "in_doubt", in_doubt(leg));
  append_json_nullable(out, "waiting", waits_for(leg, lang));
  append_json_name(out, "failure");
  if (leg.failure_code.empty())
    out += "null";
  else
    append_failure_object(out, leg, lang);
}

/// What was posted, or will be. It is negative for a refund, which gives a share of the fee back.
void append_fee(std::string& out, const Settlement& s, bool payee_pays) {
  const bool unpaid = (final_status(s.status) && s.status != Status::COMPLETED) || s.compensated_by;
  append_amount(out, "fee", s, unpaid ? 0 : s.fee);
  append_json_member(out, "fee_paid_by", payee_pays ? "receiver" : "sender");
}

/// The settlement that has the fee and the refunds.
const Settlement& own_leg(const PaymentView& payment) {
  const Settlement* paid_on = newest_leg(payment, OrderKind::payout);
  return paid_on ? *paid_on : *newest_leg(payment, payment.legs.at(0).order.kind());
}

void append_refunded_and_legs(std::string& out, const PaymentView& payment, Lang lang) {
  const Settlement& own = own_leg(payment);
  append_amount(
      out, "refunded", own,
      payment_state(payment.legs) == "REFUNDED" && own.refunded == 0 ? gross_amount(own) : own.refunded);
  append_json_name(out, "legs");
  out += '[';
  for (const Settlement& leg : payment.legs) {
    if (out.back() != '[') out += ',';
    append_leg(out, leg, lang);
  }
  out += ']';
}
}  // namespace

std::string_view payment_type(const SettlementOrder& order) {
  if (order.flow == Flow::disbursement || order.flow == Flow::to_another_house) return "disburse";
  if (gives_back(order)) return "refund";
  return order.flow == Flow::operator_collection ? "transfer" : "collect";
}

void append_payment_receipt(std::string& out, const Settlement& first, Lang lang) {
  const bool failed = first.opened_as == Status::FAILED;
  out += '{';
  append_json_member(out, "id", first.id.text());
  append_json_member(out, "status", failed ? "FAILED" : "INITIATED");
  append_order(out, first);
  append_json_time(out, "created_at", first.created_at);
  append_json_name(out, "failure");
  if (failed)
    append_failure_object(out, first, lang);
  else
    out += "null";
  append_links(out, first.id);
  out += '}';
}

void append_payment(std::string& out, const PaymentView& payment, Lang lang) {
  const Settlement& first = payment.legs.at(0);
  const Settlement& own = own_leg(payment);
  const Settlement *in = newest_leg(payment, OrderKind::collection),
                   *on = newest_leg(payment, OrderKind::payout);
  out += '{';
  append_json_member(out, "id", first.id.text());
  append_state(out, payment, lang);
  append_order(out, first);
  append_json_nullable(out, "payer_operator", in ? in->order.payer.bank : "");
  append_json_nullable(out, "payee_operator", on ? on->order.payee.bank : first.order.payee.bank);
  append_json_nullable(out, "account", named_account(first.order) ? named_account(first.order).text() : "");
  append_fee(out, own, own.payee_pays_fee || (out_of_transit(own.order) && own.fee != 0));
  append_json_time(out, "created_at", first.created_at);
  append_json_time(out, "ended_at", payment_ended(payment) ? last_leg(payment.legs).finalized_at : 0);
  append_refunded_and_legs(out, payment, lang);
  append_links(out, first.id);
  out += '}';
}

void append_payment_status(std::string& out, const PaymentView& payment, Lang lang) {
  out += '{';
  append_json_member(out, "id", payment.legs.at(0).id.text());
  append_state(out, payment, lang);
  append_json_bool(out, "final", payment_ended(payment));
  out += '}';
}

void append_refund_receipt(std::string& out, SettlementId payment, const Settlement& refund, Lang lang) {
  const SettlementOrder& order = refund.order;
  const auto own_path = std::string(payments_path) + refund.id.text();
  out += '{';
  append_json_member(out, "id", refund.id.text());
  append_json_member(out, "refund_of", payment.text());
  append_json_member(out, "status", "INITIATED");
  append_amount(out, "amount", refund, order.amount.minor);
  append_json_member(out, "currency", order.amount.currency.code());
  append_json_member(out, "payee_msisdn", order.payee.phone.text());
  append_json_nullable(out, "reason", order.purpose);
  append_json_nullable(out, "waiting", holds_nothing(refund.opened_as) ? waits_for(refund, lang) : "");
  append_json_time(out, "created_at", refund.created_at);
  append_json_name(out, "links");
  out += '{';
  append_json_member(out, "self", std::string(payments_path) + payment.text());
  append_json_member(out, "refund", own_path);
  append_json_member(out, "status", own_path + "/status");
  out += "}}";
}

void append_refund_state(std::string& out, const RefundLegs& refund, Lang lang) {
  append_state(out, refund.state(), refund.deciding(), lang);
  append_outcome(out, refund.outcome());
}

void append_refund(std::string& out, const PaymentView& payment, const RefundLegs& legs, Lang lang) {
  const Settlement& refund = legs.first;
  out += '{';
  append_json_member(out, "id", refund.id.text());
  append_json_member(out, "refund_of", payment.legs.at(0).id.text());
  append_refund_state(out, legs, lang);
  append_order(out, refund);
  append_json_nullable(out, "reason", refund.order.purpose);
  append_json_nullable(out, "payer_operator", collects(refund.order) ? refund.order.payer.bank : "");
  append_json_nullable(out, "payee_operator", refund.order.payee.bank);
  append_json_nullable(out, "account", named_account(refund.order) ? named_account(refund.order).text() : "");
  append_fee(out, refund, own_leg(payment).payee_pays_fee);
  append_json_time(out, "created_at", refund.created_at);
  append_json_time(out, "ended_at", legs.deciding().finalized_at);
  append_refunded_and_legs(out, payment, lang);
  append_links(out, refund.id);
  out += '}';
}

void append_refund_status(std::string& out, const PaymentView& payment, const RefundLegs& refund, Lang lang) {
  out += '{';
  append_json_member(out, "id", refund.first.id.text());
  append_json_member(out, "refund_of", payment.legs.at(0).id.text());
  append_refund_state(out, refund, lang);
  append_json_bool(out, "final", has_ended(refund.outcome()));
  out += '}';
}

void append_leg(std::string& out, const Settlement& leg, Lang lang) {
  const SettlementOrder& order = leg.order;
  out += '{';
  append_json_member(out, "id", leg.id.text());
  append_json_member(out, "kind", to_string(order.kind()));
  append_json_member(out, "flow", to_string(order.flow));
  append_json_nullable(out, "follows", order.parent ? order.parent.text() : "");
  append_state(out, public_state(leg), leg, lang);
  append_json_nullable(out, "operator", outer_party(order).bank);
  append_json_nullable(out, "connector", leg.connector);
  append_amount(out, "amount", leg, order.amount.minor);
  append_json_member(out, "currency", order.amount.currency.code());
  append_json_member(out, "reference", leg.reference);
  append_json_nullable(out, "operator_reference", leg.bank_reference);
  append_json_number(out, "attempts", leg.attempts);
  append_json_time(out, "created_at", leg.created_at);
  append_json_time(out, "ended_at", leg.finalized_at);
  out += '}';
}
}  // namespace settled
