// What people at the desk ask: where is this payment, and what happened in the last shift?
#include "domain/written/written_phone.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_out.hpp"
#include "http/json/sums.hpp"
#include "http/list_filter.hpp"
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
void found_shape(Shape out, const FoundThings& found) {
  out.named("Found");
  out.list("data", found.things, [&](const auto& thing) {
    out.text("type", thing.type, {.like = "settlement|transfer|account|action|break|client"});
    out.text("id", thing.id);
    stage_row(out.only_if(!thing.stage.empty()), thing.stage);
    out.text("matched", thing.matched, {.says = "The field that has the text.", .like = "bank_reference"});
    out.text("title", thing.title);
    out.text_or_null("status", thing.status);
    out.time("at", thing.at);
  });
  out.json("next_cursor", "null", {.more = R"({"type":"null"})"});
  out.flag("more", found.more,
           {"There may be more. The list of settlements has filters that search further."});
}

Task find(Call& call) {
  const auto query = query_of(call, {"text"});
  if (!query) return {};
  constexpr std::size_t longest = 140;
  FindText question{std::string(trimmed((*query)["text"]))};
  if (question.text.empty() || character_count(question.text) > longest)
    call.errors.push_back(not_allowed("text", question.text, say("characters", 1, longest)));
  if (const auto whole = any_phone_from(question.text)) question.phones.push_back(whole);
  for (const NumberPlan& plan : call.plans)
    if (const auto phone = phone_from(question.text, call.plans, {plan.code});
        phone && std::ranges::count(question.phones, *phone) == 0)
      question.phones.push_back(*phone);
  return search<FoundThings>(
      std::move(question),
      [](PendingRequest& asker, const FoundThings& found) { answer_with(asker, 200, found_shape, found); },
      say_request("whole_id"));
}

constexpr std::array<std::string_view, 6> groups{"completed", "failed",   "expired",
                                                 "cancelled", "in_doubt", "waiting"};

/// One object for each connector and currency, with a sum for each group.
void payments_rows(Shape out, const GroupSums& payments) {
  std::vector<std::pair<std::string, Currency>> keys;
  for (const GroupSum& sum : payments.rows) keys.emplace_back(sum.connector, sum.currency);
  std::sort(keys.begin(), keys.end());
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  out.list("payments", keys, [&](const auto& key) {
    out.text("connector", key.first);
    out.currency(key.second);
    for (const auto group : groups) {
      const auto sum = std::ranges::find_if(payments.rows, [&](const GroupSum& one) {
        return one.of == group && one.connector == key.first && one.currency == key.second;
      });
      const bool any = sum != payments.rows.end();
      out.object(group, [&] {
        out.named("CountAndAmount");
        out.number("count", any ? sum->count : 0);
        out.text("amount", any ? sum->amount : format_amount(0, key.second), {.as = "AmountText"});
      });
    }
  });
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

void shift_report_shape(Shape out, const ReadShift& period, const ShiftReport& report) {
  out.named("ShiftReport");
  out.time("since", period.from);
  out.time("until", period.to);

  payments_rows(out, report.payments);
  out.list("open_breaks", report.breaks.rows, [&](const GroupSum& sum) {
    out.text("kind", sum.of);
    out.text("connector", sum.connector);
    out.currency(sum.currency);
    out.number("count", sum.count);
    out.text("amount", sum.amount, {.as = "AmountText"});
  });
  for (const std::string_view heading : {"incidents", "decisions", "notes", "others"}) {
    auto events = report.events;
    std::erase_if(events, [&](const EventView& event) { return heading_of(event.kind) != heading; });
    out.list(heading, events, event_shape);
  }
  out.flag("more", report.more, {"There are more events than the first 1,000."});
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
        answer_with(asker, 200, shift_report_shape, period, found);
      },
      say_request("shorter_period"));
}

void shift_note_shape(Shape out, const std::string& by, const std::string& text) {
  out.named("ShiftNote");
  out.text("by", by);
  out.text("text", text);
}

Task note_shift(Call& call) {
  const auto text = read_body<note_body>(call);
  if (!text) return {};
  const auto note = shaped(shift_note_shape, call.caller(), *text);
  return ask<EventNoted>(&FrontActors::ledger,
                         NoteEvent{.kind = "shift.noted", .payload = note, .caller = call.acting()},
                         [note](PendingRequest& asker, const EventNoted&) { answer_json(asker, 201, note); });
}
}  // namespace

Resource report_resource() {
  return {.shapes = {described<found_shape>, described<shift_report_shape>, described<shift_note_shape>},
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
