// Breaks: where our books and a bank disagree, or a doubt lasts too long.
#include "domain/records/decisions.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/operating/actions.hpp"
#include "http/resources/operating/work_lists.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
const WorkList breaks{.kind = RecordKind::breaks, .states = {"open", "closed"}, .by_connector = true};
Task list_breaks(Call& call) { return list_records(call, breaks); }
Task sum_up_breaks(Call& call) { return sum_records(call, breaks); }

void closed_break_shape(Shape out, BreakId id) {
  out.named("ClosedBreak");
  out.text("id", id.text());
  out.text("state", "closed", {.more = R"({"const":"closed"})"});
}

CloseBreak closing_body(Body& in, const Caller& caller, BreakId id) {
  in.named("BreakClosing");
  constexpr About book_to{.says =
                              "Where the difference goes: suspense; nothing, if the bank has corrected its "
                              "answer; or, for money in transit and for the break of a statement, the id of "
                              "an account, or clearing. Left out: the proposed booking, or else suspense; in "
                              "production, a loss without a proposed booking needs it. For a break "
                              "that is closed: the account that gets its item in suspense, once.",
                          .like = "suspense"};
  return {caller, id, in.reason(true), in.line("book_to", false, 1, 40, book_to).value_or("")};
}

Task close(Call& call) {
  const auto id = id_in_path<BreakId>(call);
  if (!id) return {};
  auto request = read_body<closing_body>(call, call.acting(), *id);
  if (!request) return {};
  return ask<ActionAnswered>(
      &FrontActors::ledger, std::move(*request),
      [id = *id, now = call.now](PendingRequest& asker, const ActionAnswered& answered) {
        if (refused(asker, answered.refusal)) return;
        if (answered.action.id) return answer_action(asker, 202, answered.action);
        if (answered.proposal.proposed(break_closing_type.name, id.text()))
          return answer_changed_record(asker, answered.proposal, break_closing_type.name, id.text(), now);
        answer_with(asker, 200, closed_break_shape, id);
      });
}

void break_note_shape(Shape out, const NoteBreak& note) {
  out.named("BreakNote");
  out.text("break", note.id.text());
  out.text("by", note.caller.client);
  out.text("text", note.text);
}

Task note_break(Call& call) {
  const auto id = id_in_path<BreakId>(call);
  if (!id) return {};
  const auto text = read_body<note_body>(call);
  if (!text) return {};
  const NoteBreak note{call.acting(), *id, *text};
  return ask<ActionAnswered>(&FrontActors::ledger, note,
                             [note](PendingRequest& asker, const ActionAnswered& answered) {
                               if (refused(asker, answered.refusal)) return;
                               answer_with(asker, 201, break_note_shape, note);
                             });
}
}  // namespace

Resource break_resource() {
  return {.schemas = R"json({
"Break": {"type": "object", "required": ["id", "kind", "state", "settlement", "detail", "opened_at"], "properties": {
  "id": {"type": "string"}, "kind": {"type": "string", "examples": ["unknown_outcome", "late_success", "late_refusal", "failure_ahead", "contradiction", "stuck_in_transit", "no_verdict", "notice_conflict", "unknown_to_us", "not_at_bank", "amount_differs", "paid_twice", "returned", "bank_charge", "opening_differs", "unexplained", "bank_notice", "payer_owes", "not_arrived", "not_credited"]}, "state": {"enum": ["open", "closed"]},
  "subject": {"enum": ["settlement", "hub_notice", "statement", "bank_file"], "description": "What the break is about."},
  "settlement": {"type": ["string", "null"]}, "detail": {"type": "string"}, "opened_at": {"$ref": "#/components/schemas/Time"},
  "reference": {"type": "string", "description": "Ours towards the bank."}, "connector": {"type": "string"}, "bank": {"type": "string"},
  "amount": {"type": ["string", "null"], "description": "Null if the break is not about money."}, "currency": {"type": ["string", "null"]},
  "our_account": {"type": ["string", "null"], "description": "Of a statement's break: ours at the bank."}, "item": {"type": ["string", "null"], "examples": ["line 17"]},
  "booking": {"type": ["string", "null"], "description": "What closing it would post."}, "book_to_account": {"type": ["string", "null"], "description": "The account that this booking proposes; null: suspense."},
  "age_s": {"type": "integer", "description": "Seconds from its opening until now, or until it was closed."},
  "owner": {"type": ["string", "null"], "description": "Who looks after it: the author of the last note."}, "note": {"type": ["string", "null"]},
  "closed_at": {"$ref": "#/components/schemas/Time"}, "closed_by": {"type": ["string", "null"]}, "close_reason": {"type": ["string", "null"]},
  "approval": {"type": ["string", "null"], "description": "The request in /api/v1/approval-requests for which it waits."},
  "bank_text": {"type": ["string", "null"], "description": "Of a statement's line."}, "counterparty": {"type": ["string", "null"]},
  "in_suspense": {"type": ["string", "null"], "description": "What its booking has put into suspense, until that is given to its owner. Below zero: a loss."}}}
})json",
          .shapes = {described<closing_body>, described<note_body>, described<closed_break_shape>,
                     described<break_note_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/breaks",
               .summary = "Where the books and a bank disagree or a doubt lasts",
               .needs = Scope::operations_read,
               .answer = "[Break]",
               .parameters = {"break_state", "settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = list_breaks,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/breaks/summary",
               .summary = "How many breaks there are, and their amounts",
               .needs = Scope::operations_read,
               .answer = "Sums",
               .parameters = {"break_state", "settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = sum_up_breaks,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/breaks/{id}/close",
               .summary = "Close a break, and book its difference",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .body = "BreakClosing",
               .answer = "ClosedBreak",
               .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition,
                            Errc::insufficient_funds, Errc::blocked_party, Errc::bank_suspended,
                            Errc::account_closed, Errc::account_unavailable, Errc::reference_exists},
               .other_answers =
                   {{202, "Another person approves the booking, or the compensation of a returned payment",
                     "RecordStory|Action"}},
               .read = close},
              {.method = "POST",
               .pattern = "/api/v1/breaks/{id}/notes",
               .summary = "Add a note to an open break",
               .needs = Scope::reconciliation_write,
               .control = Control::free,
               .body = "Note",
               .status = 201,
               .answer = "BreakNote",
               .refusals = {Errc::not_found, Errc::already_resolved},
               .read = note_break},
          }};
}
}  // namespace settled
