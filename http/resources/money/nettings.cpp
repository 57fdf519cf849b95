// Nettings: book the net positions of a set of obligations, or show what would happen. Every figure names the
// obligations that it was made of.
#include "api/idempotency.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/operating/work_lists.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/encoding/plain_text.hpp"

#include <algorithm>

namespace settled {
namespace {
void append_amount(std::string& out, std::string_view name, std::int64_t minor, Currency currency) {
  append_json_member(out, name, format_amount(minor, currency));
}

void append_texts(std::string& out, std::string_view name, const std::vector<std::string>& texts) {
  append_json_name(out, name);
  out += '[';
  for (const auto& text : texts) {
    if (out.back() != '[') out += ',';
    append_json_string(out, text);
  }
  out += ']';
}

void append_side(std::string& out, std::string_view name, const GrossSide& side, Currency currency) {
  append_json_name(out, name);
  out += '{';
  append_amount(out, "sum", side.sum, currency);
  append_texts(out, "obligations", side.ids);
  out += '}';
}

/// "name":[{…},…]
template <class Items, class Append>
void append_objects(std::string& out, std::string_view name, const Items& items, Append append) {
  append_json_name(out, name);
  out += '[';
  for (const auto& item : items) {
    out += out.back() == '[' ? "{" : ",{";
    append(item);
    out += '}';
  }
  out += ']';
}

void append_netting(std::string& out, const Netting& netting) {
  append_objects(out, "totals", netting.totals, [&](const CurrencyTotal& t) {
    append_json_member(out, "currency", t.currency.code());
    append_json_number(out, "obligations", static_cast<std::int64_t>(t.obligations));
    append_amount(out, "gross", t.gross, t.currency);
    append_amount(out, "bilateral", t.bilateral, t.currency);
    append_amount(out, "multilateral", t.multilateral, t.currency);
  });
  append_objects(out, "positions", netting.multilateral, [&](const MultilateralNet& p) {
    append_json_member(out, "currency", p.currency.code());
    append_json_member(out, "bank", p.participant);
    append_side(out, "in", p.in, p.currency);
    append_side(out, "out", p.out, p.currency);
    append_amount(out, "net", p.net, p.currency);
  });
  append_objects(out, "bilateral", netting.bilateral, [&](const BilateralNet& b) {
    append_json_member(out, "currency", b.currency.code());
    append_json_member(out, "first", b.first);
    append_json_member(out, "second", b.second);
    append_side(out, "first_owes", b.first_owes, b.currency);
    append_side(out, "second_owes", b.second_owes, b.currency);
    append_amount(out, "net", b.net, b.currency);
  });
  append_objects(out, "payments", netting.payments, [&](const NetPayment& p) {
    append_json_member(out, "from_bank", p.from);
    append_json_member(out, "to_bank", p.to);
    append_amount(out, "amount", p.amount.minor, p.amount.currency);
    append_json_member(out, "currency", p.amount.currency.code());
  });
}

void append_lines(std::string& out, std::string_view name, const std::vector<DryRunLine>& lines) {
  append_objects(out, name, lines, [&](const DryRunLine& line) {
    append_json_member(out, "currency", line.currency.code());
    append_json_member(out, "bank", line.participant);
    append_amount(out, "pays", line.pays, line.currency);
    append_amount(out, "receives", line.receives, line.currency);
    // Without means we know no account of this bank.
    append_json_nullable(out, "available",
                         line.means_known ? format_amount(line.available, line.currency) : "");
    append_json_nullable(out, "net_debit_cap",
                         line.net_debit_cap ? format_amount(*line.net_debit_cap, line.currency) : "");
    append_amount(out, "short_by", line.short_by, line.currency);
    append_amount(out, "over_cap_by", line.over_cap_by, line.currency);
    append_json_bool(out, "breaks", line.breaks());
  });
}

void append_dry_run(std::string& out, const DryRun& run) {
  append_json_bool(out, "feasible", run.feasible);
  append_netting(out, run.netting);
  append_lines(out, "lines", run.lines);
}

void append_comparison(std::string& out, const DryRunComparison& comparison,
                       const std::vector<std::string>& excluded) {
  append_json_name(out, "without");
  out += '{';
  append_texts(out, "banks", excluded);
  append_texts(out, "left_open", comparison.excluded_ids);
  append_dry_run(out, comparison.without_excluded);
  append_lines(out, "newly_broken", comparison.newly_broken);
  append_lines(out, "healed", comparison.healed);
  out += '}';
}
void show_booked(PendingRequest& asker, const NettingBooked& booked) {
  if (booked.refusal.code != Errc::ok) {
    auto problem = refusal_of(asker.route, booked.refusal);
    if (booked.journal) problem.existing_id = booked.journal.text();
    return asker.refuse(problem);
  }
  const auto netting = net(booked.obligations);
  ensure(static_cast<bool>(netting), "what was booked can be netted again");
  auto response = json_response(201);
  if (booked.replayed) mark_replayed(response);
  std::string& out = response.body;
  out += '{';
  append_json_member(out, "id", booked.journal.text());
  // The id carries its time, so that a replay says the same.
  append_json_time(out, "at", unix_ms_of(booked.journal.uuid) * 1000);
  append_json_bool(out, "dry_run", false);
  append_netting(out, *netting);
  out += '}';
  asker.answer(std::move(response));
}

/// What a netting would do with these means. Compares it with one that leaves the banks `without` out, if
/// any.
void show_dry_run(PendingRequest& asker, const std::vector<Obligation>& obligations,
                  const std::vector<Means>& means, const std::vector<std::string>& without) {
  auto response = json_response(200);
  std::string& out = response.body;
  out += '{';
  append_json_bool(out, "dry_run", true);
  if (without.empty()) {
    const auto run = dry_run(obligations, means);
    if (!run) return asker.refuse(refusal_of(asker.route, run.refusal()));
    append_dry_run(out, *run);
    out += ",\"without\":null";
  } else {
    const auto compared = dry_run_without(obligations, means, without);
    if (!compared) return asker.refuse(refusal_of(asker.route, compared.refusal()));
    append_dry_run(out, compared->with_all);
    append_comparison(out, *compared, without);
  }
  out += '}';
  asker.answer(std::move(response));
}

Task ask_dry_run(NettingIn in) {
  if (in.window)
    return ask_for_much<NettingWindowFound>(
        &FrontActors::ledger, ReadNettingWindow{std::move(*in.window)},
        [without = std::move(in.without)](PendingRequest& asker, const NettingWindowFound& found) {
          if (refused(asker, found.refusal)) return;
          show_dry_run(asker, found.obligations, found.means, without);
        });
  // Shared, because there may be 10,000 obligations, and a task is copied on its way.
  const auto shared = std::make_shared<const NettingIn>(std::move(in));
  return ask_for_much<MeansFound>(&FrontActors::ledger, ReadMeans{},
                                  [shared](PendingRequest& asker, const MeansFound& found) {
                                    show_dry_run(asker, shared->obligations, found.means, shared->without);
                                  });
}

Task post(Call& call) {
  auto in = body_of(call, parse_netting(call.request.body));
  if (!in) return {};
  // Of the ids as they were written, so that a request to an earlier version is recognised.
  const auto digest = in->window ? netting_digest(*in->window) : netting_digest(in->obligations);
  for (Obligation& o : in->obligations) o.id = std::string(without_outer_blanks(o.id));
  if (in->dry_run) return ask_dry_run(std::move(*in));
  BookNetting booking;
  booking.caller = call.acting();
  booking.idempotency_key = *idempotency_key_of(call.request);
  booking.by_window = in->window.has_value();
  booking.request_digest = digest;
  if (in->window) booking.window = std::move(*in->window);
  booking.obligations = std::move(in->obligations);
  // The intake compares the obligations with the blocked parties, and passes the netting on to the ledger.
  return ask_for_much<NettingBooked>(&FrontActors::intake, std::move(booking), show_booked);
}

Task list_nettings(Call& call) {
  // Each netting has up to 10,000 obligations.
  return list_records(call, {.kind = RecordKind::nettings, .by_settlement = false, .limit_max = 10});
}
}  // namespace

Resource netting_resource() {
  return {.schemas = R"json({
"Netting": {"type": "object", "additionalProperties": false, "oneOf": [{"required": ["obligations"]}, {"required": ["window"]}], "properties": {
  "window": {"$ref": "#/components/schemas/NettingWindow"},
  "obligations": {"type": "array", "minItems": 1, "maxItems": 10000, "items": {"type": "object", "additionalProperties": false,
    "required": ["obligation_id", "from_bank", "to_bank", "amount", "currency"], "properties": {
    "obligation_id": {"type": "string", "minLength": 1, "maxLength": 64},
    "from_bank": {"$ref": "#/components/schemas/Bic", "description": "Who owes."}, "to_bank": {"$ref": "#/components/schemas/Bic"},
    "amount": {"$ref": "#/components/schemas/Amount"}, "currency": {"$ref": "#/components/schemas/Currency"}}}},
  "dry_run": {"type": "boolean", "default": false, "description": "Shows what would happen and changes nothing."},
  "without": {"type": "array", "items": {"$ref": "#/components/schemas/Bic"}, "description": "Of a dry run: compare with these banks left out."}}},
"NettingWindow": {"type": "object", "additionalProperties": false, "required": ["currency"], "description": "The orders that wait (PENDING) in this currency and whose banks are active and have an open vostro here; all of them settle, or none.", "properties": {
  "currency": {"$ref": "#/components/schemas/Currency"}, "value_date": {"type": "string", "format": "date"},
  "method": {"enum": ["SWIFT", "SEPA", "LOCAL_ACH", "MOCK"]},
  "banks": {"type": "array", "minItems": 2, "maxItems": 1000, "uniqueItems": true, "items": {"$ref": "#/components/schemas/Bic"}, "description": "Payer's and payee's bank are both among these."}}},
"NetSide": {"type": "object", "required": ["sum", "obligations"], "properties": {
  "sum": {"$ref": "#/components/schemas/AmountText"}, "obligations": {"type": "array", "items": {"type": "string"}}}},
"NetTotals": {"type": "array", "items": {"type": "object", "required": ["currency", "obligations", "gross", "bilateral", "multilateral"], "properties": {
  "currency": {"$ref": "#/components/schemas/Currency"}, "obligations": {"type": "integer"}, "gross": {"$ref": "#/components/schemas/AmountText"},
  "bilateral": {"$ref": "#/components/schemas/AmountText"}, "multilateral": {"$ref": "#/components/schemas/AmountText"}}}},
"NetPositions": {"type": "array", "items": {"type": "object", "required": ["currency", "bank", "in", "out", "net"], "properties": {
  "currency": {"$ref": "#/components/schemas/Currency"}, "bank": {"$ref": "#/components/schemas/Bic"},
  "in": {"$ref": "#/components/schemas/NetSide"}, "out": {"$ref": "#/components/schemas/NetSide"},
  "net": {"$ref": "#/components/schemas/AmountText", "description": "Positive when the bank receives."}}}},
"NetPairs": {"type": "array", "items": {"type": "object", "required": ["currency", "first", "second", "first_owes", "second_owes", "net"], "properties": {
  "currency": {"$ref": "#/components/schemas/Currency"}, "first": {"$ref": "#/components/schemas/Bic"}, "second": {"$ref": "#/components/schemas/Bic"},
  "first_owes": {"$ref": "#/components/schemas/NetSide"}, "second_owes": {"$ref": "#/components/schemas/NetSide"},
  "net": {"$ref": "#/components/schemas/AmountText", "description": "Positive when the first receives."}}}},
"NetPayments": {"type": "array", "items": {"type": "object", "required": ["from_bank", "to_bank", "amount", "currency"], "properties": {
  "from_bank": {"$ref": "#/components/schemas/Bic"}, "to_bank": {"$ref": "#/components/schemas/Bic"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"}}}},
"NetLines": {"type": "array", "items": {"type": "object", "required": ["currency", "bank", "pays", "receives", "available", "short_by", "over_cap_by", "breaks"], "properties": {
  "currency": {"$ref": "#/components/schemas/Currency"}, "bank": {"$ref": "#/components/schemas/Bic"},
  "pays": {"$ref": "#/components/schemas/AmountText"}, "receives": {"$ref": "#/components/schemas/AmountText"},
  "available": {"type": ["string", "null"], "description": "Null: we keep no vostro of this bank in the currency."},
  "net_debit_cap": {"type": ["string", "null"]}, "short_by": {"$ref": "#/components/schemas/AmountText"},
  "over_cap_by": {"$ref": "#/components/schemas/AmountText"}, "breaks": {"type": "boolean"}}}},
"NettingBooked": {"type": "object", "required": ["id", "at", "dry_run", "totals", "positions", "bilateral", "payments"], "properties": {
  "id": {"type": "string", "examples": ["jrn_01m7z0wyhefp0svh80fk7v5vbc"]}, "at": {"$ref": "#/components/schemas/Time"}, "dry_run": {"const": false},
  "totals": {"$ref": "#/components/schemas/NetTotals"}, "positions": {"$ref": "#/components/schemas/NetPositions"},
  "bilateral": {"$ref": "#/components/schemas/NetPairs"}, "payments": {"$ref": "#/components/schemas/NetPayments"}}},
"NettingDryRun": {"type": "object", "required": ["dry_run", "feasible", "totals", "positions", "bilateral", "payments", "lines", "without"], "properties": {
  "dry_run": {"const": true}, "feasible": {"type": "boolean", "description": "Nobody's cap or liquidity would break."},
  "totals": {"$ref": "#/components/schemas/NetTotals"}, "positions": {"$ref": "#/components/schemas/NetPositions"},
  "bilateral": {"$ref": "#/components/schemas/NetPairs"}, "payments": {"$ref": "#/components/schemas/NetPayments"},
  "lines": {"$ref": "#/components/schemas/NetLines"},
  "without": {"type": ["object", "null"], "properties": {
    "banks": {"type": "array", "items": {"type": "string"}}, "left_open": {"type": "array", "items": {"type": "string"}}, "feasible": {"type": "boolean"},
    "totals": {"$ref": "#/components/schemas/NetTotals"}, "positions": {"$ref": "#/components/schemas/NetPositions"},
    "bilateral": {"$ref": "#/components/schemas/NetPairs"}, "payments": {"$ref": "#/components/schemas/NetPayments"},
    "lines": {"$ref": "#/components/schemas/NetLines"},
    "newly_broken": {"$ref": "#/components/schemas/NetLines"}, "healed": {"$ref": "#/components/schemas/NetLines"}}}}},
"BookedNetting": {"type": "object", "required": ["id", "positions", "obligations", "at", "caller"], "properties": {
  "id": {"type": "string"}, "positions": {"type": "array", "items": {"type": "object"}}, "obligations": {"type": "array", "items": {"type": "object"}},
  "at": {"$ref": "#/components/schemas/Time"}, "caller": {"type": "string"}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/nettings",
               .summary = "Nettings that were booked",
               .needs = Scope::operations_read,
               .answer = "[BookedNetting]",
               .refusals = {Errc::search_too_long},
               .read = list_nettings,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/nettings",
               .summary = "Net a set of obligations and book the positions, or only show what would happen",
               .needs = Scope::operations_write,
               .control = Control::own_money,
               .moves_money = true,
               .body = "Netting",
               .status = 201,
               .answer = "NettingBooked",
               .refusals = with_amount(
                   with_key({Errc::same_bank, Errc::unknown_bank, Errc::account_closed,
                             Errc::netting_infeasible, Errc::nothing_to_net, Errc::illegal_transition,
                             Errc::bank_suspended, Errc::blocked_party, Errc::already_resolved})),
               .other_answers = {{200, "With \"dry_run\": true, what would happen", "NettingDryRun"}},
               .read = post,
               .large_body = true},
          }};
}
}  // namespace settled
