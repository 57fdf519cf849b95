// Settlements of a payment scheme's hub: participants say that they have settled, and people see who is
// missing. The first two routes have the hub's style of names, in camel case (docs/api/hub.md).
#include "domain/access/mandate.hpp"
#include "http/call.hpp"
#include "http/json/json_values.hpp"
#include "http/list_filter.hpp"
#include "http/resources/money/event_objects.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/banks/hub.hpp"
#include "text/catalogue/general.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>

namespace settled {
namespace {
// Reading.

/// The hub's number of a settlement. Something else is the number of none.
std::optional<std::int64_t> hub_number_in_path(Call& call) {
  const auto text = call.slot();
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error == std::errc{} && end == text.data() + text.size() && number > 0) return number;
  call.errors.push_back({Errc::not_found, "path:" + std::string(slot_name(call.route.pattern)),
                         say_hub("not_a_hub_number", excerpt(text)), say_hub("hub_number_form")});
  return std::nullopt;
}

/// Asks the hub supervisor, if there is a hub.
template <class Answer, class Question, class Show>
Task ask_hub(Question question, Show show) {
  return [=](FrontContext context, const PendingPtr& asker) {
    if (!context.self->state.actors.hub)
      return asker->refuse(
          problem_of({Errc::not_found, "", say_hub("no_hub"), say_hub("a_hub_url")}, MoneyState::none));
    context.ask<Answer>(&FrontActors::hub, question, asker, show);
  };
}

HubNotice read_notice(JsonFields& fields) {
  HubNotice notice;
  notice.participant = fields.line("participantId", true, 1, 64).value_or("");
  if (const auto money = read_amount(fields, read_currency(fields))) notice.amount = *money;
  notice.reference = fields.line("reference", true, 1, hub_reference_max).value_or("");
  read_choice(fields, "type", false, hub_direction_from, "paid, received", notice.direction);
  // What counts is when the notice reaches us.
  if (const auto time = fields.text("settledAt", false); time && !time_from(*time))
    fields.refuse("settledAt", {Errc::invalid_value, "", say("not_allowed", excerpt(*time)),
                                verbatim("2026-12-17T10:00:00Z")});
  return notice;
}

// Writing.

std::string amount_text(const Money& money) { return format_amount(std::abs(money.minor), money.currency); }

/// The notice with its names in camel case, without the closing brace.
void append_notice(std::string& out, const HubNotice& notice) {
  out += '{';
  append_json_member(out, "participantId", notice.participant);
  append_json_member(out, "amount", amount_text(notice.amount));
  append_json_member(out, "currency", notice.amount.currency.code());
  append_json_member(out, "reference", notice.reference);
  if (notice.direction != HubDirection::not_said)
    append_json_member(out, "type", to_string(notice.direction));
  append_json_time(out, "notifiedAt", notice.at);
}

void answer_notice(PendingRequest& asker, const HubNoticeAnswered& answered) {
  if (refused(asker, answered.refusal)) return;
  const HubNotice& notice = answered.notice;
  const bool accepted = notice.verdict == HubVerdict::accepted;
  auto response = json_response(accepted ? 201 : 202);
  const auto status = "/external-settlement/" + std::to_string(notice.settlement) + "/status";
  response.headers.emplace_back("Location", status);
  if (answered.replayed) mark_replayed(response);
  std::string& out = response.body;
  append_notice(out, notice);
  append_json_number(out, "settlementId", notice.settlement);
  append_json_member(out, "status", to_string(notice.verdict));
  append_json_nullable(out, "receipt", answered.receipt);
  out += '}';
  asker.answer(std::move(response));
}

Task notify(Call& call) {
  const auto id = hub_number_in_path(call);
  if (!id) return {};
  auto notice = body_of(
      call, parse_object<HubNotice>(
                call.request.body, {"participantId", "amount", "currency", "reference", "type", "settledAt"},
                [](JsonFields& fields, const JsonTree&, auto&) { return read_notice(fields); }));
  if (!notice) return {};
  if (auto refusal = speaks_for_another(call.client(), notice->participant)) {
    call.errors.push_back(std::move(*refusal));
    return {};
  }
  notice->settlement = *id;
  notice->caller = call.caller();
  auto submit = ask_hub<HubNoticeAnswered>(SubmitHubNotice{*notice}, answer_notice);
  if (!call.client().dfsp.empty()) return submit;
  // The house speaks in a participant's name: the ledger says whether one client may do that alone.
  return [submit, asked = RecordNotice{call.acting(), std::move(*notice)}, now = call.now](
             FrontContext context, const PendingPtr& asker) {
    if (!context.self->state.actors.hub) return submit(context, asker);
    context.ask<RecordsFound>(&FrontActors::ledger, asked, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                if (!found.refusals.empty())
                                  return t.refuse(problem_of(found.refusals, MoneyState::untouched));
                                const auto name = record_name_of(asked.notice);
                                if (!found.records.proposed(notice_type.name, name))
                                  return submit(context, asker);
                                answer_changed_record(t, found.records, notice_type.name, name, now);
                              });
  };
}

/// A list of an answer: `append(out, item)` writes each item that `wanted` lets pass.
template <class Items, class Wanted, class Append>
void append_some(std::string& out, std::string_view name, const Items& items, Wanted wanted, Append append) {
  append_json_name(out, name);
  out += '[';
  for (const auto& item : items) {
    if (!wanted(item)) continue;
    if (out.back() != '[') out += ',';
    append(out, item);
  }
  out += ']';
}

void append_due(std::string& out, const HubDue& due) {
  out += '{';
  append_json_member(out, "participantId", due.participant);
  append_json_member(out, "amount", amount_text(due.net));
  append_json_member(out, "currency", due.net.currency.code());
  append_json_member(out, "type", to_string(due.net.minor > 0 ? HubDirection::paid : HubDirection::received));
  out += '}';
}

std::string_view state_of(const HubCase& one) { return one.read_at == 0 ? "" : to_string(one.hub.state); }

/// `own`: a participant sees who is missing, but amounts and references only of itself. Empty: all is shown.
void append_status(std::string& out, const HubCase& one, const HubPolicy& policy, const std::string& own,
                   Lang lang) {
  const auto progress = progress_of(one.hub, one.notices, policy);
  const auto mine = [&](const std::string& participant) { return own.empty() || participant == own; };
  const auto with = [&](HubVerdict verdict) {
    return [=](const HubNotice& notice) { return notice.verdict == verdict && mine(notice.participant); };
  };
  out += '{';
  append_json_number(out, "settlementId", one.id);
  append_json_nullable(out, "state", state_of(one));
  append_outcome(out, outcome_of(one.hub.state));
  append_json_bool(out, "quorum", one.quorum_at != 0 || progress.quorum);
  append_json_time(out, "cutOff", cut_off_of(one, policy));
  append_some(out, "notified", one.notices, with(HubVerdict::accepted),
              [](std::string& to, const HubNotice& notice) {
                append_notice(to, notice);
                append_json_bool(to, "evidence", notice.evidence);
                to += '}';
              });
  append_some(
      out, "missing", progress.dues, [](const HubDue& due) { return due.missing; },
      [&](std::string& to, const HubDue& due) {
        if (mine(due.participant)) return append_due(to, due);
        to += '{';
        append_json_member(to, "participantId", due.participant);
        to += '}';
      });
  append_some(out, "unverified", one.notices, with(HubVerdict::unverified),
              [](std::string& to, const HubNotice& notice) {
                append_notice(to, notice);
                to += '}';
              });
  append_some(out, "mismatched", one.notices, with(HubVerdict::refused),
              [lang](std::string& to, const HubNotice& notice) {
                append_notice(to, notice);
                append_json_member(to, "reason", notice.why.in(lang));
                to += '}';
              });
  out += '}';
}

Task status(Call& call) {
  query_of(call);
  const auto id = hub_number_in_path(call);
  if (!id) return {};
  return ask_hub<HubCasesFound>(
      ReadHubCase{*id}, [own = call.client().dfsp](PendingRequest& asker, const HubCasesFound& found) {
        if (refused(asker, found.refusal)) return;
        const HubCase& one = found.cases.at(0);
        const auto takes_part = [&](const HubAccount& account) { return account.name == own; };
        if (!own.empty() && one.read_at != 0 &&
            std::none_of(one.hub.accounts.begin(), one.hub.accounts.end(), takes_part))
          return asker.refuse(nothing_here(say_hub("not_in_hub_settlement", own, one.id)));
        answer_json(asker, 200,
                    [&](std::string& out) { append_status(out, one, found.policy, own, asker.lang); });
      });
}

// For the house.

Text rule_of(const HubPolicy& policy) {
  switch (policy.quorum) {
    case HubQuorum::all:
      return say_hub("quorum_all");
    case HubQuorum::net_debtors:
      return say_hub("quorum_net_debtors");
    case HubQuorum::amount:
      return say_hub("quorum_amount", policy.percent);
    case HubQuorum::notice_and_evidence:
      return say_hub("quorum_notice_and_evidence");
  }
  return {};
}

void append_participant(std::string& out, const HubDue& due) {
  out += '{';
  append_json_member(out, "name", due.participant);
  append_json_member(out, "amount", amount_text(due.net));
  append_json_member(out, "currency", due.net.currency.code());
  append_json_member(out, "pays", due.net.minor > 0 ? "out" : due.net.minor < 0 ? "in" : "nothing");
  append_json_member(out, "state",
                     due.notified_at != 0 ? "notified"
                     : due.missing        ? "missing"
                                          : "not_needed");
  append_json_nullable(out, "reference", due.reference);
  append_json_time(out, "notified_at", due.notified_at);
  out += '}';
}

void append_case(std::string& out, const HubCase& one, const HubPolicy& policy, Lang lang) {
  const auto progress = progress_of(one.hub, one.notices, policy);
  const auto all = [](const auto&) { return true; };
  out += '{';
  append_json_number(out, "id", one.id);
  append_json_nullable(out, "state", state_of(one));
  append_outcome(out, outcome_of(one.hub.state));
  append_json_time(out, "created_at", one.hub.created_at);
  append_json_time(out, "cut_off", cut_off_of(one, policy));
  append_json_member(out, "rule", rule_of(policy).in(lang));
  append_json_bool(out, "quorum", one.quorum_at != 0 || progress.quorum);
  append_json_time(out, "quorum_at", one.quorum_at);
  append_json_nullable(out, "trouble", one.trouble);
  append_json_time(out, "read_at", one.read_at);
  append_some(out, "participants", progress.dues, all, append_participant);
  append_some(
      out, "open_notices", one.notices, [](const HubNotice& n) { return n.verdict != HubVerdict::accepted; },
      [lang](std::string& to, const HubNotice& notice) {
        to += '{';
        append_json_member(to, "participant", notice.participant);
        append_json_member(to, "amount", amount_text(notice.amount));
        append_json_member(to, "currency", notice.amount.currency.code());
        append_json_member(to, "reference", notice.reference);
        append_json_member(to, "state", to_string(notice.verdict));
        append_json_nullable(to, "reason", notice.why.in(lang));
        append_json_time(to, "at", notice.at);
        to += '}';
      });
  append_some(out, "steps", one.steps, all, [](std::string& to, const HubStepTaken& step) {
    to += '{';
    append_json_member(to, "to", to_string(step.to));
    append_json_time(to, "at", step.intended_at);
    append_json_time(to, "answered_at", step.answered_at);
    append_json_nullable(to, "answer", step.answer);
    to += '}';
  });
  out += '}';
}

Task list_hub_cases(Call& call) {
  const auto query = query_of(call, with_filter({"state", "limit", "cursor"}));
  if (!query) return {};
  const auto& state = (*query)["state"];
  if (!state.empty() && state != "open" && state != "all")
    call.errors.push_back(not_allowed("state", state, verbatim("open, all")));
  const auto filter = filter_of(call, *query, "hub_settlement");
  const ListHubCases question{.only_open = state.empty() ? !filter.outcome : state == "open",
                              .before = number_cursor_of(call, *query),
                              .limit = limit_of(call, *query),
                              .filter = filter};
  return ask_hub<HubCasesFound>(question, [](PendingRequest& asker, const HubCasesFound& found) {
    answer_page(
        asker, found.cases, found.next == 0 ? "" : std::to_string(found.next),
        [&](std::string& out, const HubCase& one) { append_case(out, one, found.policy, asker.lang); });
  });
}

Task show_hub_case(Call& call) {
  query_of(call);
  const auto id = hub_number_in_path(call);
  if (!id) return {};
  return ask_hub<HubCasesFound>(ReadHubCase{*id}, [](PendingRequest& asker, const HubCasesFound& found) {
    if (refused(asker, found.refusal)) return;
    answer_json(asker, 200,
                [&](std::string& out) { append_case(out, found.cases.at(0), found.policy, asker.lang); });
  });
}
}  // namespace

void append_hub_status(std::string& out, const HubCaseView& view, const std::string& own, Lang lang) {
  append_status(out, view.one, view.policy, own, lang);
}

Resource external_settlement_resource() {
  return {
      .schemas = R"json({
"HubNotice": {"type": "object", "additionalProperties": false, "required": ["participantId", "amount", "currency", "reference"], "properties": {
  "participantId": {"type": "string", "examples": ["mtn-ci"], "description": "The participant's name at the hub."},
  "settledAt": {"type": "string", "format": "date-time", "description": "Is checked, and not recorded."},
  "amount": {"$ref": "#/components/schemas/Amount"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "reference": {"type": "string", "minLength": 1, "maxLength": 50, "examples": ["RTGS-2024-001"], "description": "Of the bank transfer. The same one again is the same notice."},
  "type": {"enum": ["paid", "received"], "description": "Which way the money went. Left out: as the hub has it."}}},
"HubNoticeAnswer": {"type": "object", "required": ["settlementId", "participantId", "amount", "currency", "reference", "notifiedAt", "status"], "properties": {
  "settlementId": {"type": "integer"}, "participantId": {"type": "string"}, "amount": {"$ref": "#/components/schemas/AmountText"},
  "currency": {"$ref": "#/components/schemas/Currency"}, "reference": {"type": "string"}, "type": {"enum": ["paid", "received"]},
  "notifiedAt": {"$ref": "#/components/schemas/Time"},
  "status": {"enum": ["accepted", "unverified", "refused"], "description": "unverified: the hub did not answer. The notice is kept, and checked when it does."},
  "receipt": {"type": ["string", "null"], "description": "Signed by this service. The same notice always has the same one."}}},
"ExternalSettlementStatus": {"type": "object", "required": ["settlementId", "state", "quorum", "notified", "missing", "unverified", "mismatched"], "properties": {
  "settlementId": {"type": "integer"}, "state": {"type": ["string", "null"], "examples": ["PENDING_SETTLEMENT", "SETTLED"], "description": "At the hub. Null: it has not answered yet."},
  "quorum": {"type": "boolean", "description": "Enough participants have notified."}, "cutOff": {"$ref": "#/components/schemas/Time"},
  "notified": {"type": "array", "items": {"type": "object"}}, "missing": {"type": "array", "items": {"type": "object"}},
  "unverified": {"type": "array", "items": {"type": "object"}}, "mismatched": {"type": "array", "items": {"type": "object"}}}},
"HubSettlement": {"type": "object", "required": ["id", "state", "created_at", "cut_off", "rule", "quorum", "participants", "open_notices", "steps"], "properties": {
  "id": {"type": "integer", "examples": [32]}, "state": {"type": ["string", "null"]}, "created_at": {"$ref": "#/components/schemas/Time"},
  "cut_off": {"$ref": "#/components/schemas/Time", "description": "For notices. A later one still counts."},
  "rule": {"type": "string", "description": "Whose notices close it."}, "quorum": {"type": "boolean"}, "quorum_at": {"$ref": "#/components/schemas/Time"},
  "trouble": {"type": ["string", "null"], "description": "Why it does not go on, as the hub says."}, "read_at": {"$ref": "#/components/schemas/Time"},
  "participants": {"type": "array", "items": {"type": "object", "required": ["name", "amount", "currency", "pays", "state"], "properties": {
    "name": {"type": "string"}, "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
    "pays": {"enum": ["out", "in", "nothing"]}, "state": {"enum": ["notified", "missing", "not_needed"]},
    "reference": {"type": ["string", "null"]}, "notified_at": {"$ref": "#/components/schemas/Time"}}}},
  "open_notices": {"type": "array", "description": "Notices that do not count: unverified or refused.", "items": {"type": "object", "properties": {
    "participant": {"type": "string"}, "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
    "reference": {"type": "string"}, "state": {"enum": ["unverified", "refused"]}, "reason": {"type": ["string", "null"]}, "at": {"$ref": "#/components/schemas/Time"}}}},
  "steps": {"type": "array", "description": "Calls that changed something at the hub.", "items": {"type": "object", "properties": {
    "to": {"type": "string"}, "at": {"$ref": "#/components/schemas/Time"}, "answered_at": {"$ref": "#/components/schemas/Time"}, "answer": {"type": ["string", "null"]}}}}}}
})json",
      .routes = {
          {.method = "POST",
           .pattern = "/external-settlement/{settlementId}",
           .summary = "A participant of the hub says that it has settled",
           .needs = Scope::settlements_write,
           .control = Control::own_money,
           .body = "HubNotice",
           .status = 201,
           .answer = "HubNoticeAnswer",
           .refusals = with_amount({Errc::not_found, Errc::hub_mismatch, Errc::idempotency_mismatch}),
           .other_answers = {{202, "Kept, because the hub did not answer. Or it waits for a second person",
                              "HubNoticeAnswer|RecordStory"}},
           .read = notify},
          {.method = "GET",
           .pattern = "/external-settlement/{settlement_id}/status",
           .summary = "Who has settled, and who is missing",
           .needs = Scope::settlements_read,
           .answer = "ExternalSettlementStatus",
           .refusals = {Errc::not_found},
           .read = status},
          {.method = "GET",
           .pattern = "/api/v1/hub-settlements",
           .summary = "Settlements of the hub, newest first",
           .needs = Scope::operations_read,
           .answer = "[HubSettlement]",
           .parameters = with_filter({"hub_state"}),
           .refusals = {Errc::not_found, Errc::search_too_long},
           .read = list_hub_cases},
          {.method = "GET",
           .pattern = "/api/v1/hub-settlements/{id}",
           .summary = "One settlement of the hub, with its steps",
           .needs = Scope::operations_read,
           .answer = "HubSettlement",
           .refusals = {Errc::not_found},
           .read = show_hub_case},
      }};
}
}  // namespace settled
