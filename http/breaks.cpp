// Breaks: where our books and a bank disagree, or a doubt lasts too long.
#include "http/call.hpp"
#include "http/desk.hpp"
#include "http/json_in_operating.hpp"
#include "http/resources.hpp"
#include "http/work_lists.hpp"

namespace settled {
namespace {
const WorkList breaks{.kind = RecordKind::breaks, .states = {"open", "closed"}, .by_connector = true};
Task list_breaks(Call& call) { return list_records(call, breaks); }
Task sum_up_breaks(Call& call) { return sum_records(call, breaks); }

Task close(Call& call) {
  const auto id = id_in_path<BreakId>(call);
  if (!id) return {};
  auto reason = body_of(call, parse_reason(call.request.body));
  if (!reason) return {};
  return ask<ActionAnswered>(&FrontActors::ledger, CloseBreak{call.acting(), *id, std::move(*reason)},
                             [id = *id](Ticket& ticket, const ActionAnswered& answered) {
                               if (refused(ticket, answered.refusal)) return;
                               answer_json(ticket, 200, [&](std::string& out) {
                                 out += '{';
                                 append_json_member(out, "id", id.text());
                                 append_json_member(out, "state", "closed");
                                 out += '}';
                               });
                             });
}

Task note_break(Call& call) {
  const auto id = id_in_path<BreakId>(call);
  if (!id) return {};
  const auto text = body_of(call, parse_note(call.request.body));
  if (!text) return {};
  const NoteBreak note{call.acting(), *id, *text};
  return ask<ActionAnswered>(&FrontActors::ledger, note,
                             [note](Ticket& ticket, const ActionAnswered& answered) {
                               if (refused(ticket, answered.refusal)) return;
                               answer_json(ticket, 201, [&](std::string& out) {
                                 out += '{';
                                 append_json_member(out, "break", note.id.text());
                                 append_json_member(out, "by", note.caller.client);
                                 append_json_member(out, "text", note.text);
                                 out += '}';
                               });
                             });
}
}  // namespace

Resource break_resource() {
  return {.schemas = R"json({
"Break": {"type": "object", "required": ["id", "kind", "state", "settlement", "detail", "opened_at"], "properties": {
  "id": {"type": "string"}, "kind": {"type": "string", "examples": ["unknown_outcome", "late_success", "late_refusal", "failure_ahead", "notice_conflict"]}, "state": {"enum": ["open", "closed"]},
  "settlement": {"type": ["string", "null"]}, "detail": {"type": "string"}, "opened_at": {"$ref": "#/components/schemas/Time"},
  "reference": {"type": "string", "description": "Ours towards the bank."}, "connector": {"type": "string"}, "bank": {"type": "string"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "owner": {"type": ["string", "null"], "description": "Who looks after it: the author of the last note."}, "note": {"type": ["string", "null"]},
  "closed_at": {"$ref": "#/components/schemas/Time"}, "closed_by": {"type": ["string", "null"]}, "close_reason": {"type": ["string", "null"]}}},
"ClosedBreak": {"type": "object", "required": ["id", "state"], "properties": {"id": {"type": "string"}, "state": {"const": "closed"}}},
"Note": {"type": "object", "additionalProperties": false, "required": ["text"], "properties": {"text": {"type": "string", "minLength": 1, "maxLength": 500}}},
"BreakNote": {"type": "object", "required": ["break", "by", "text"], "properties": {"break": {"type": "string"}, "by": {"type": "string"}, "text": {"type": "string"}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/breaks",
               .summary = "Where the books and a bank disagree or a doubt lasts",
               .needs = Scope::operations_read,
               .answer = "[Break]",
               .parameters = {"break_state", "settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = list_breaks},
              {.method = "GET",
               .pattern = "/api/v1/breaks/summary",
               .summary = "How many breaks there are, and their amounts",
               .needs = Scope::operations_read,
               .answer = "Sums",
               .parameters = {"break_state", "settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = sum_up_breaks},
              {.method = "POST",
               .pattern = "/api/v1/breaks/{id}/close",
               .summary = "Close a break with a reason",
               .needs = Scope::operations_write,
               .control = Control::two_people,
               .body = "Reason",
               .answer = "ClosedBreak",
               .refusals = {Errc::not_found, Errc::already_resolved},
               .read = close},
              {.method = "POST",
               .pattern = "/api/v1/breaks/{id}/notes",
               .summary = "Add a note to an open break",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "Note",
               .status = 201,
               .answer = "BreakNote",
               .refusals = {Errc::not_found, Errc::already_resolved},
               .read = note_break},
          }};
}
}  // namespace settled
