// What people at the desk ask: where is this payment, and what happened in the last shift?
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_out.hpp"
#include "http/json/sums.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {
namespace {
void append_found(std::string& out, const FoundThings& found) {
  out += "{\"data\":[";
  for (const auto& thing : found.things) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "type", thing.type);
    append_json_member(out, "id", thing.id);
    append_json_member(out, "matched", thing.matched);
    append_json_member(out, "title", thing.title);
    append_json_nullable(out, "status", thing.status);
    append_json_time(out, "at", thing.at);
    out += '}';
  }
  out += ']';
  append_json_nullable(out, "next_cursor", "");
  append_json_bool(out, "more", found.more);
  out += '}';
}

Task find(Call& call) {
  const auto query = query_of(call, {"text"});
  if (!query) return {};
  constexpr std::size_t longest = 140;
  FindText question{std::string(trimmed((*query)["text"]))};
  if (question.text.empty() || character_count(question.text) > longest)
    call.errors.push_back(not_allowed("text", question.text, say("characters", 1, longest)));
  return search<FoundThings>(
      std::move(question),
      [](PendingRequest& asker, const FoundThings& found) {
        answer_json(asker, 200, [&](std::string& out) { append_found(out, found); });
      },
      say_request("whole_id"));
}

constexpr std::array<std::string_view, 6> groups{"completed", "failed",   "expired",
                                                 "cancelled", "in_doubt", "waiting"};

/// One object for each connector and currency, with a sum for each group.
void append_payments(std::string& out, const GroupSums& payments) {
  std::vector<std::pair<std::string, Currency>> keys;
  for (const GroupSum& sum : payments.rows) keys.emplace_back(sum.connector, sum.currency);
  std::sort(keys.begin(), keys.end());
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  out += '[';
  for (const auto& [connector, currency] : keys) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "connector", connector);
    append_json_member(out, "currency", currency.code());
    for (const auto group : groups) {
      const auto sum =
          std::find_if(payments.rows.begin(), payments.rows.end(),
                       [&, &connector = connector, &currency = currency](const GroupSum& one) {
                         return one.of == group && one.connector == connector && one.currency == currency;
                       });
      const bool any = sum != payments.rows.end();
      append_json_name(out, group);
      out += '{';
      append_json_number(out, "count", any ? sum->count : 0);
      append_json_member(out, "amount", any ? sum->amount : format_amount(0, currency));
      out += '}';
    }
    out += '}';
  }
  out += ']';
}

/// Under which heading of the report an event stands.
std::string_view heading_of(std::string_view kind) {
  if (kind.ends_with(".noted")) return "notes";
  if (kind.starts_with("incident.") || kind.starts_with("connector.")) return "incidents";
  if (kind.starts_with("action.") || kind.starts_with("record.") || kind.starts_with("rules.") ||
      kind == "break.closed")
    return "decisions";
  return "others";
}

void append_report(std::string& out, const ReadShift& period, const ShiftReport& report) {
  out += '{';
  append_json_time(out, "since", period.from);
  append_json_time(out, "until", period.to);
  append_json_name(out, "payments");
  append_payments(out, report.payments);
  append_json_name(out, "open_breaks");
  out += '[';
  for (const GroupSum& sum : report.breaks.rows) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "kind", sum.of);
    append_json_member(out, "connector", sum.connector);
    append_json_member(out, "currency", sum.currency.code());
    append_json_number(out, "count", sum.count);
    append_json_member(out, "amount", sum.amount);
    out += '}';
  }
  out += ']';
  for (const std::string_view heading : {"incidents", "decisions", "notes", "others"}) {
    append_json_name(out, heading);
    out += '[';
    for (const EventView& event : report.events) {
      if (heading_of(event.kind) != heading) continue;
      if (out.back() != '[') out += ',';
      append_event(out, event);
    }
    out += ']';
  }
  append_json_bool(out, "more", report.more);
  out += '}';
}

Task report_shift(Call& call) {
  const auto query = query_of(call, {"since", "until"});
  if (!query) return {};
  constexpr std::int64_t shift = 12LL * 3600 * 1'000'000;
  ReadShift period{.from = time_filter(call, *query, "since"),
                   .to = time_filter(call, *query, "until", true)};
  if (period.to == 0) period.to = call.now;
  if (period.from == 0) period.from = period.to - shift;
  if (period.from >= period.to)
    call.errors.push_back(
        not_allowed("since", rfc3339(period.from), say_request("before_time", rfc3339(period.to))));
  return search<ShiftReport>(
      period,
      [period](PendingRequest& asker, const ShiftReport& found) {
        answer_json(asker, 200, [&](std::string& out) { append_report(out, period, found); });
      },
      say_request("shorter_period"));
}

Task note_shift(Call& call) {
  const auto text = body_of(call, parse_note(call.request.body));
  if (!text) return {};
  const auto note = JsonObject{}.text("by", call.caller()).text("text", *text).done();
  return ask<EventNoted>(&FrontActors::ledger,
                         NoteEvent{.kind = "shift.noted", .payload = note, .caller = call.acting()},
                         [note](PendingRequest& asker, const EventNoted&) {
                           answer_json(asker, 201, [&](std::string& out) { out += note; });
                         });
}
}  // namespace

Resource report_resource() {
  return {.schemas = R"json({
"Found": {"type": "object", "required": ["data", "more"], "properties": {
  "data": {"type": "array", "items": {"type": "object", "required": ["type", "id", "matched", "title", "status", "at"], "properties": {
    "type": {"type": "string", "examples": ["settlement", "transfer", "account", "action", "break", "client"]}, "id": {"type": "string"},
    "matched": {"type": "string", "description": "The field that has the text.", "examples": ["bank_reference"]},
    "title": {"type": "string"}, "status": {"type": ["string", "null"]}, "at": {"$ref": "#/components/schemas/Time"}}}},
  "next_cursor": {"type": "null"},
  "more": {"type": "boolean", "description": "There may be more. The list of settlements has filters that search further."}}},
"CountAndAmount": {"type": "object", "required": ["count", "amount"], "properties": {"count": {"type": "integer"}, "amount": {"$ref": "#/components/schemas/AmountText"}}},
"ShiftNote": {"type": "object", "required": ["by", "text"], "properties": {"by": {"type": "string"}, "text": {"type": "string"}}},
"ShiftReport": {"type": "object", "required": ["since", "until", "payments", "open_breaks", "incidents", "decisions", "notes", "others", "more"], "properties": {
  "since": {"$ref": "#/components/schemas/Time"}, "until": {"$ref": "#/components/schemas/Time"},
  "payments": {"type": "array", "items": {"type": "object", "required": ["connector", "currency", "completed", "failed", "expired", "cancelled", "in_doubt", "waiting"], "properties": {
    "connector": {"type": "string"}, "currency": {"$ref": "#/components/schemas/Currency"},
    "completed": {"$ref": "#/components/schemas/CountAndAmount"}, "failed": {"$ref": "#/components/schemas/CountAndAmount"},
    "expired": {"$ref": "#/components/schemas/CountAndAmount"}, "cancelled": {"$ref": "#/components/schemas/CountAndAmount"},
    "in_doubt": {"$ref": "#/components/schemas/CountAndAmount"}, "waiting": {"$ref": "#/components/schemas/CountAndAmount"}}}},
  "open_breaks": {"type": "array", "items": {"type": "object", "required": ["kind", "connector", "currency", "count", "amount"], "properties": {
    "kind": {"type": "string"}, "connector": {"type": "string"}, "currency": {"$ref": "#/components/schemas/Currency"}, "count": {"type": "integer"}, "amount": {"$ref": "#/components/schemas/AmountText"}}}},
  "incidents": {"type": "array", "items": {"$ref": "#/components/schemas/Event"}}, "decisions": {"type": "array", "items": {"$ref": "#/components/schemas/Event"}},
  "notes": {"type": "array", "items": {"$ref": "#/components/schemas/Event"}}, "others": {"type": "array", "items": {"$ref": "#/components/schemas/Event"}},
  "more": {"type": "boolean", "description": "There are more events than the first 1,000."}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/find",
               .summary = "Find anything by an id, reference, obligation, amount, phone number or name",
               .needs = Scope::operations_read,
               .answer = "Found",
               .parameters = {"text"},
               .refusals = {Errc::search_too_long, Errc::archived},
               .read = find,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/report",
               .summary = "What happened in a shift, and what is open now",
               .needs = Scope::operations_read,
               .answer = "ShiftReport",
               .parameters = {"since", "until"},
               .refusals = {Errc::search_too_long},
               .read = report_shift,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/report/notes",
               .summary = "Leave a note for the next shift",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "Note",
               .status = 201,
               .answer = "ShiftNote",
               .read = note_shift},
          }};
}
}  // namespace settled
