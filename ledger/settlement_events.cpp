#include "ledger/settlement_events.hpp"

#include "domain/phone.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
constexpr const char* settled_after_waiting =
    R"(["VALIDATING","FUNDS_LOCKED","EXECUTING","CONFIRMING","COMPLETED"])";
/// Events are never erased, so they do not have whole phone numbers.
std::string shown(const SettlementOrder& order, const Party& side) {
  return stays_inside(order) && side.phone ? side.phone.masked() : side.bank;
}
}  // namespace

std::string event_kind(Status status) {
  std::string kind = "settlement.";
  for (const char c : to_string(status)) kind += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return kind;
}

std::string opened_payload(const Settlement& s) {
  JsonObject json;
  json.text("status", to_string(s.status))
      .text("obligation_id", s.order.obligation_id)
      .text("from_bank", shown(s.order, s.order.payer))
      .text("to_bank", shown(s.order, s.order.payee))
      .text("amount", format_amount(s.order.amount.minor, s.order.amount.currency))
      .text("currency", s.order.amount.currency.code());
  if (s.order.flow != Flow::between_banks) json.text("kind", to_string(s.order.kind()));
  if (comes_unasked(s.order)) json.flag("incoming", true);
  if (s.order.parent) json.text("parent", s.order.parent.text());
  if (s.order.payout.id) json.text("payout", s.order.payout.id.text());
  for (const auto& [name, side] : {std::pair("payer", &s.order.payer), {"payee", &s.order.payee}}) {
    if (side->phone && !stays_inside(s.order)) json.text(name, side->phone.masked());
    if (side->id) json.text(name, side->id.masked());
  }
  if (s.fee != 0) json.text("fee", format_amount(s.fee, s.order.amount.currency));
  if (s.tax != 0) json.text("tax", format_amount(s.tax, s.order.amount.currency));
  switch (s.status) {
    case Status::FAILED:
      json.raw("steps", R"(["PENDING","VALIDATING","FAILED"])")
          .text("code", s.failure_code)
          .text("detail", s.failure_detail);
      break;
    case Status::EXECUTING:
      json.raw("steps", R"(["PENDING","VALIDATING","FUNDS_LOCKED","EXECUTING"])")
          .text("connector", s.connector)
          .text("reference", s.reference);
      break;
    case Status::COMPLETED:
      json.raw("steps", R"(["PENDING","VALIDATING","FUNDS_LOCKED","EXECUTING","CONFIRMING","COMPLETED"])")
          .text("connector", s.connector);
      break;
    default:
      json.raw("steps", s.status == Status::PENDING ? R"(["PENDING"])" : R"(["PENDING","VALIDATING"])")
          .text("waiting", to_string(s.waiting))
          .text("detail", s.waiting_detail);
  }
  return json.done();
}

std::string advanced_payload(const Settlement& s, const AdvanceSettlement& step, const std::string& steps) {
  JsonObject json;
  json.text("status", to_string(s.status)).raw("steps", steps);
  if (step.attempt.kind != Attempt::Kind::none) {
    json.text(step.attempt.kind == Attempt::Kind::send ? "sent" : "asked",
              to_string(step.attempt.answer.outcome));
    if (!step.attempt.answer.code.empty()) json.text("answer", step.attempt.answer.code);
    if (!step.attempt.answer.detail.empty()) json.text("words", step.attempt.answer.detail);
    if (const auto fee = step.attempt.answer.payee_fee)
      json.text("payee_fee", format_amount(*fee, s.order.amount.currency));
    json.number("took_us", step.attempt.ended_at - step.attempt.started_at);
  }
  if (!s.bank_reference.empty()) json.text("bank_reference", s.bank_reference);
  if (step.booked_by) json.text("booked_by", step.booked_by.text());
  if (!step.proof.empty()) json.text("proof", step.proof);
  if (!s.failure_code.empty()) json.text("code", s.failure_code).text("detail", s.failure_detail);
  return json.done();
}

std::string waiting_payload(const Settlement& s) {
  return JsonObject{}
      .text("status", to_string(s.status))
      .raw("steps", "[]")
      .text("waiting", to_string(s.waiting))
      .text("detail", s.waiting_detail)
      .done();
}

std::string released_payload(const Settlement& s, Waiting waited_for) {
  return JsonObject{}
      .text("status", to_string(s.status))
      .raw("steps",
           final_status(s.status) ? settled_after_waiting : R"(["VALIDATING","FUNDS_LOCKED","EXECUTING"])")
      .text("waited_for", to_string(waited_for))
      .text("connector", s.connector)
      .text("reference", s.reference)
      .done();
}

std::string netted_payload(const Settlement& s, Waiting waited_for, JournalId netting) {
  return JsonObject{}
      .text("status", to_string(s.status))
      .raw("steps", settled_after_waiting)
      .text("waited_for", to_string(waited_for))
      .text("connector", s.connector)
      .text("reference", s.reference)
      .text("netting", netting.text())
      .done();
}

std::string review_payload(const Settlement& s) {
  return JsonObject{}
      .text("status", to_string(s.status))
      .raw("steps", R"(["VALIDATING"])")
      .text("waiting", to_string(s.waiting))
      .text("detail", s.waiting_detail)
      .done();
}

std::string failed_payload(const Settlement& s) {
  return JsonObject{}
      .text("status", to_string(s.status))
      .raw("steps", R"(["FAILED"])")
      .text("code", s.failure_code)
      .text("detail", s.failure_detail)
      .done();
}
}  // namespace settled
