#include "http/resources/payouts/payout_json.hpp"

#include "api/payouts.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/kinds.hpp"
#include "http/answers.hpp"
#include "http/json/json_out.hpp"
#include "http/list_filter.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {

void append_terms(std::string& out, const SettlementOrder& order, std::int64_t amount, Micros created_at) {
  const auto address = PostalAddress::from(order.payout.address);
  append_json_member(out, "amount", format_amount(amount, order.amount.currency));
  append_json_member(out, "currency", order.amount.currency.code());
  append_json_name(out, "beneficiary");
  out += '{';
  for (const auto& [name, value] :
       {std::pair("name", &order.payee.name),
        {order.payee.id.type == IdType::IBAN ? "iban" : "account_number", &order.payee.id.id},
        {"bank", &order.payee.bank},
        {"clearing_number", &order.payout.clearing_number},
        {"street", &address.street},
        {"postcode", &address.postcode},
        {"town", &address.town},
        {"country", &address.country}})
    if (!value->empty()) append_json_member(out, name, *value);
  out += '}';
  append_json_nullable(out, "purpose", order.purpose);
  append_json_member(out, "method", to_string(order.method));
  append_json_time(out, "created_at", created_at);
}

/// A replay may have another beneficiary. The newest slice that has paid names it; without one, the newest.
const SettlementOrder& terms_in_force(const PayoutView& payout) {
  const auto paid = std::find_if(payout.rbegin(), payout.rend(), [](const SliceView& slice) {
    return slice.status == "settled" || slice.status == "partly_returned";
  });
  return (paid == payout.rend() ? payout.back() : *paid).settlement().order;
}

void append_payout_head(std::string& out, const Settlement& first, const SettlementOrder& terms,
                        std::string_view state) {
  const SettlementOrder& order = first.order;
  out += '{';
  append_json_member(out, "id", order.payout.id.text());
  append_json_member(out, "status", state);
  append_json_member(out, "account", first.debit_account.text());
  append_terms(out, terms, order.payout.amount, first.created_at);
  append_json_nullable(out, "repeats", order.repeats ? order.repeats.text() : "");
  append_json_nullable(out, "reference", order.obligation_id);
  append_json_name(out, "metadata");
  out += order.metadata.empty() ? "{}" : order.metadata;
}

void append_route(std::string& out, const FiledPayment& filed, Lang lang) {
  append_json_member(out, "connector", filed.settlement->connector);
  append_json_member(out, "treasury_account", filed.settlement->credit_account.text());
  append_json_nullable(out, "file", filed.file ? filed.file.text() : "");
  append_json_nullable(out, "at_bank", filed.file ? to_string(filed.status) : "");
  append_json_nullable(out, "bank_words", filed.status == FiledStatus::withdrawn ? "" : filed.words);
  const auto& answer = filed.recall_answer;
  append_json_nullable(out, "recall",
                       !filed.recalled                        ? ""
                       : answer == "RJCR"                     ? "refused"
                       : answer == "CNCL" || answer == "ACCR" ? "granted"
                                                              : "asked");
  append_json_nullable(out, "recall_reason",
                       filed.recall_code.empty() ? "" : reason_in_words(filed.recall_code).in(lang));
}

std::string slice_detail(const Settlement& s, Lang lang) {
  if (s.returned != 0) return return_in_words(s).in(lang);
  if (s.compensated_by) return say_payout("slice_compensated", s.compensated_by.text()).in(lang);
  if (!s.failure_code.empty()) return detail_in(lang, s, s.failure_detail);
  return s.waiting == Waiting::no ? "" : detail_in(lang, s, s.waiting_detail);
}

void append_slice(std::string& out, const SliceView& slice, const Viewer& viewer) {
  const SettlementPtr seen = as_seen(viewer, slice.filed.settlement);
  const Settlement& s = seen;
  out += '{';
  append_json_member(out, "id", s.id.text());
  append_json_nullable(out, "payout", is_slice(s.order) ? s.order.payout.id.text() : "");
  append_json_nullable(out, "status", slice.status);
  append_outcome(out, outcome_of(s));
  append_terms(out, s.order, s.order.amount.minor, s.created_at);
  append_json_member(out, "end_to_end_id", s.reference);
  append_json_nullable(out, "bank_reference", s.bank_reference);
  append_json_nullable(out, "follows", s.order.parent ? s.order.parent.text() : "");
  append_json_bool(out, "followed", slice.followed);
  append_json_bool(out, "dead_letter", !slice.followed && is_dead_letter(s));
  append_json_bool(out, "replayable", !slice.followed && !cannot_replay(s));
  append_json_nullable(out, "stopped", to_string(s.stopped));
  append_json_nullable(out, "waiting", to_string(s.waiting));
  append_json_nullable(out, "detail", slice_detail(s, viewer.lang));
  append_json_nullable(out, "failure_code", s.failure_code);
  const bool was_refused =
      slice.filed.status == FiledStatus::rejected || slice.filed.status == FiledStatus::doubted;
  append_json_nullable(out, "reason_code",
                       was_refused && s.returned == 0 ? slice.filed.code : s.return_reason);
  append_json_member(out, "returned", format_amount(s.returned, s.order.amount.currency));
  append_json_time(out, "finalized_at", s.finalized_at);
  if (viewer.of_the_house()) append_route(out, slice.filed, viewer.lang);
  out += '}';
}

}  // namespace

void append_payout_receipt(std::string& out, const Settlement& first) {
  append_payout_head(out, first, first.order, holds_nothing(first.opened_as) ? "PENDING" : "PROCESSING");
  out += '}';
}

void append_payout(std::string& out, const PayoutView& payout, const Viewer& viewer) {
  const Settlement& first = payout.at(0).settlement();
  std::int64_t paid = 0, returned = 0, fee = 0;
  append_payout_head(out, first, terms_in_force(payout), payout_state(payout));
  append_outcome(out, outcome_of(payout));
  append_json_bool(out, "final", open_slice_of(payout) == nullptr);
  append_json_name(out, "slices");
  out += '[';
  for (const SliceView& slice : payout) {
    append_slice(out += out.back() == '[' ? "" : ",", slice, viewer);
    const Settlement& s = slice.settlement();
    if (s.status != Status::COMPLETED || s.compensated_by) continue;
    paid += s.order.amount.minor;
    returned += s.returned;
    fee += s.fee;
  }
  out += ']';
  for (const auto& [name, minor] : {std::pair("paid", paid), {"returned", returned}, {"fee", fee}})
    append_json_member(out, name, format_amount(minor, first.order.amount.currency));
  out += '}';
}

void answer_slices(PendingRequest& asker, const SlicePage& page) {
  answer_page(asker, page.slices, page.next ? base32(page.next) : "",
              [&](std::string& out, const SliceView& one) { append_slice(out, one, asker.viewer); });
}

const char* const payout_schemas = R"json({
"Beneficiary": {"type": "object", "additionalProperties": false, "description": "An order needs name, and iban or account_number. SWIFT needs town and country.", "properties": {
  "name": {"type": "string", "maxLength": 140}, "iban": {"type": "string", "description": "Or a RIB of the UEMOA."}, "account_number": {"type": "string"},
  "bank": {"$ref": "#/components/schemas/Bic"}, "clearing_number": {"type": "string", "description": "With country, it finds the bank in the directory, as an IBAN does."},
  "street": {"type": "string", "maxLength": 70}, "postcode": {"type": "string", "maxLength": 16}, "town": {"type": "string", "maxLength": 35}, "country": {"type": "string", "pattern": "^[A-Z]{2}$"}}},
"NewPayout": {"type": "object", "additionalProperties": false, "required": ["account", "beneficiary", "amount", "currency"], "properties": {
  "account": {"type": "string", "description": "The wallet or vostro that pays, acc_…."}, "beneficiary": {"$ref": "#/components/schemas/Beneficiary"},
  "amount": {"$ref": "#/components/schemas/Amount"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "purpose": {"type": "string", "maxLength": 140}, "reference": {"type": "string", "maxLength": 64, "description": "Your own name for it."},
  "method": {"enum": ["SWIFT", "SEPA", "LOCAL_ACH", "MOCK"], "description": "Left out: by the currency and the account's country."},
  "priority": {"$ref": "#/components/schemas/Priority"}, "settlement_date": {"type": "string", "format": "date"}, "metadata": {"type": "object"},
  "again": {"type": "boolean", "description": "Pay it although an open or paid payout has the same account, reference, amount and beneficiary. Needed with security.controls = 2."}}},
"PayoutCorrection": {"type": "object", "additionalProperties": false, "description": "What is left out stays.", "properties": {
  "beneficiary": {"$ref": "#/components/schemas/Beneficiary"}, "purpose": {"type": "string", "maxLength": 140}, "method": {"enum": ["SWIFT", "SEPA", "LOCAL_ACH", "MOCK"]}}},
"Payout": {"type": "object", "required": ["id", "status", "account", "amount", "currency", "beneficiary", "method", "created_at"], "description": "The receipt of a new one lacks outcome, final, slices and the sums.", "properties": {
  "id": {"type": "string", "examples": ["out_01m7z0ved7fa29z9vrpd70s9f6"]}, "status": {"enum": ["PENDING", "PROCESSING", "COMPLETED", "PARTIAL", "FAILED", "CANCELLED", "RETURNED"]},
  "account": {"type": "string"}, "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "beneficiary": {"$ref": "#/components/schemas/Beneficiary"}, "purpose": {"type": ["string", "null"]}, "method": {"$ref": "#/components/schemas/Method"},
  "created_at": {"$ref": "#/components/schemas/Time"}, "reference": {"type": ["string", "null"]}, "metadata": {"type": "object"},
  "repeats": {"type": ["string", "null"], "description": "A payout with the same account, reference, amount and beneficiary that was open or paid when this one came."},
  "final": {"type": "boolean", "description": "Only a return or a replay can change it."}, "slices": {"type": "array", "items": {"$ref": "#/components/schemas/Slice"}},
  "paid": {"$ref": "#/components/schemas/AmountText"}, "returned": {"$ref": "#/components/schemas/AmountText"}, "fee": {"$ref": "#/components/schemas/AmountText"}}},
"Slice": {"type": "object", "required": ["id", "payout", "status", "amount", "currency", "beneficiary", "end_to_end_id", "dead_letter"], "description": "A settlement. Only the house sees connector and what follows it.", "properties": {
  "id": {"type": "string"}, "payout": {"type": ["string", "null"], "description": "Null, as status is, for an order between banks in a file."},
  "status": {"enum": ["pending", "queued", "sent", "unknown", "settled", "failed", "cancelled", "returned", "partly_returned", null]},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"}, "beneficiary": {"$ref": "#/components/schemas/Beneficiary"},
  "purpose": {"type": ["string", "null"]}, "method": {"$ref": "#/components/schemas/Method"}, "created_at": {"$ref": "#/components/schemas/Time"},
  "end_to_end_id": {"type": "string"}, "bank_reference": {"type": ["string", "null"]}, "follows": {"type": ["string", "null"], "description": "The slice whose place it has taken."},
  "followed": {"type": "boolean"}, "dead_letter": {"type": "boolean", "description": "It can be dismissed."}, "replayable": {"type": "boolean"},
  "stopped": {"enum": ["superfluous", "compliance", "recalled", "dismissed", null], "description": "Why it is not sent any more."}, "waiting": {"enum": ["window", "liquidity", "compliance", "bank", null]},
  "detail": {"type": ["string", "null"], "description": "Why it waits, has failed or has come back."}, "failure_code": {"type": ["string", "null"]},
  "reason_code": {"type": ["string", "null"], "examples": ["AC04"]}, "returned": {"$ref": "#/components/schemas/AmountText"}, "finalized_at": {"$ref": "#/components/schemas/Time"},
  "connector": {"type": "string"}, "treasury_account": {"type": "string"}, "file": {"type": ["string", "null"]},
  "at_bank": {"enum": ["filed", "accepted", "paid", "rejected", "disputed", "withdrawn", "lost", "doubted", null]}, "bank_words": {"type": ["string", "null"]},
  "recall": {"enum": ["asked", "granted", "refused", null]}, "recall_reason": {"type": ["string", "null"]}}}
})json";
}  // namespace settled
