// Files of payments: approve them, watch them, and get their results. http/resources/bulk/bulk_upload.cpp
// reads a new one.
#include "text/catalogue/bulk.hpp"

#include "formats/sheets/workbook.hpp"
#include "http/call.hpp"
#include "http/front/gate.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_values.hpp"
#include "http/list_filter.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/resources/bulk/bulk_sheets.hpp"
#include "http/resources/bulk/bulk_upload.hpp"
#include "http/resources/resources.hpp"
#include "http/server_sent_events.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace settled {
namespace {
void show_now(PendingRequest& asker, BulkFound& found) { answer_bulk(asker, found, 200); }
void show_new(PendingRequest& asker, BulkFound& found) { answer_bulk(asker, found, 202); }

Task list_files(Call& call) {
  const auto query = query_of(call, with_filter({"limit", "cursor"}));
  if (!query) return {};
  const ListBulks question{.before = cursor_of(call, *query),
                           .limit = limit_of(call, *query),
                           .filter = filter_of(call, *query, "bulk")};
  return ask<BulkPage>(&FrontActors::bulk, question, [](PendingRequest& asker, const BulkPage& page) {
    answer_page(asker, page.jobs, page.next ? base32(page.next) : "",
                [](std::string& out, const BulkView& view) {
                  const BulkJob& job = view.job;
                  out += '{';
                  append_json_member(out, "id", job.id.text());
                  append_json_member(out, "file_name", job.file_name);
                  append_json_member(out, "status", public_status(job.state));
                  append_json_member(out, "state", to_string(job.state));
                  append_outcome(out, outcome_of(job, view.counts));
                  append_json_number(out, "rows", job.rows);
                  append_json_number(out, "wrong", job.wrong);
                  append_json_member(out, "needed", format_amount(job.needed().minor, job.currency));
                  append_json_member(out, "currency", job.currency.code());
                  append_json_member(out, "uploaded_by", job.uploaded_by);
                  append_json_time(out, "uploaded_at", job.uploaded_at);
                  append_json_time(out, "ended_at", job.ended_at);
                  append_json_nullable(out, "replaced_by", job.replaced_by ? job.replaced_by.text() : "");
                  out += '}';
                });
  });
}

Task show_one(Call& call) {
  query_of(call);
  const auto id = id_in_path<BulkId>(call);
  if (!id) return {};
  return ask<BulkFound>(&FrontActors::bulk, ReadBulk{*id}, show_now);
}

Task rows(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<BulkId>(call);
  if (!query || !id) return {};
  const ReadBulkItems question{.job = *id,
                               .after = number_cursor_of(call, *query),
                               .limit = limit_of(call, *query),
                               .problems_first = true};
  return ask<BulkItemPage>(&FrontActors::bulk, question,
                           [id = *id](PendingRequest& asker, const BulkItemPage& page) {
                             if (!page.job)
                               return asker.refuse(nothing_here(say_bulk("bulk_no_job", id.text())));
                             answer_page(asker, page.items, page.next != 0 ? std::to_string(page.next) : "",
                                         [&](std::string& out, const BulkItem& item) {
                                           append_bulk_item(out, *page.job, item, asker.lang);
                                         });
                           });
}

std::optional<std::vector<BulkId>> read_repeat_of(JsonFields& fields, const JsonTree& tree) {
  const auto list = read_array(fields, "repeat_of", false, say_bulk("bulk_ids"));
  if (!list) return std::nullopt;
  std::vector<BulkId> ids;
  for (auto i = *list + 1; i < tree[*list].end; i = tree[i].end) {
    const auto id = BulkId::from(tree[i].text);
    if (!id) {
      fields.refuse("repeat_of", {Errc::invalid_value, "", say("not_allowed", excerpt(tree[i].text)),
                                  say_bulk("bulk_ids")});
      break;
    }
    ids.push_back(*id);
  }
  return ids;
}

ChangeBulk read_file_approval(JsonFields& fields, const JsonTree& tree, std::vector<Refusal>&) {
  ChangeBulk request{.step = BulkStep::approve};
  if (const auto text = fields.text("digest", true)) {
    if (const auto digest = digest_from(*text))
      request.digest = *digest;
    else
      fields.refuse("digest",
                    {Errc::invalid_value, "", say_decision("not_a_digest"), say_bulk("bulk_digest_form")});
  }
  request.allow_repeat = fields.boolean("allow_repeat").value_or(false);
  request.repeat_of = read_repeat_of(fields, tree);
  return request;
}

Task approve_file(Call& call) {
  const auto id = id_in_path<BulkId>(call);
  auto request =
      body_of(call, parse_object<ChangeBulk>(call.request.body, {"digest", "allow_repeat", "repeat_of"},
                                             read_file_approval));
  if (!id || !request) return {};
  request->job = *id;
  request->caller = call.acting();
  return ask<BulkFound>(&FrontActors::bulk, std::move(*request), show_now, &FrontLimits::job_max);
}

template <BulkStep step>
Task change(Call& call) {
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
  const auto id = id_in_path<BulkId>(call);
  if (!id) return {};
  return ask<BulkFound>(&FrontActors::bulk, ChangeBulk{.job = *id, .step = step, .caller = call.acting()},
                        show_now, &FrontLimits::job_max);
}

Task rerun(Call& call) {
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
  const auto id = id_in_path<BulkId>(call);
  if (!id) return {};
  return ask<BulkFound>(&FrontActors::bulk, RerunBulk{*id, call.acting()}, show_new, &FrontLimits::job_max);
}

/// Writes each change of the job to a stream, until the job or the client's right to see it has ended.
class Progress {
 public:
  Progress(std::shared_ptr<EventStream> writer, std::function<bool()> may_read, Lang lang)
      : writer_(std::move(writer)), may_read_(std::move(may_read)), lang_(lang) {}

  bool operator()(const BulkView* now) {
    // The last words must have left before the stream is closed.
    if (!may_read_() || (!now && over_)) {
      writer_->close();
      return false;
    }
    if (!now) return writer_->keep_alive();
    over_ = now->job.ended_at != 0 || now->job.state == BulkState::REFUSED;
    std::string text = "event: bulk.progress\ndata: ";
    append_bulk(text, *now, lang_);
    return writer_->write(text + "\n\n");
  }

 private:
  std::shared_ptr<EventStream> writer_;
  std::function<bool()> may_read_;
  Lang lang_;
  bool over_ = false;
};

Task progress(Call& call) {
  query_of(call);
  const auto id = id_in_path<BulkId>(call);
  if (!id) return {};
  return [id = *id, key = credential_of(call.request)](FrontContext context, const PendingPtr& asker) {
    const auto place = take_stream_place(context, *asker);
    if (!place) return;
    const auto may_read = while_allowed(context, key, Scope::transfers_read, asker->viewer);
    context.ask<BulkFound>(&FrontActors::bulk, ReadBulk{id}, asker, [=](PendingRequest& t, BulkFound& found) {
      if (!found.found) return show_now(t, found);
      auto writer = open_event_stream(t, keep_stream_place(context, place));
      context.self->send(context.self->state.actors.bulk,
                         FollowBulk{id, Progress(std::move(writer), may_read, t.lang)});
    });
  };
}

constexpr std::string_view schemas = R"json({
"BulkFile": {"type": "object", "required": ["file"], "properties": {
  "file": {"type": "string", "format": "binary", "description": "A workbook (.xlsx), CSV as a spreadsheet writes it, or pain.001."},
  "account": {"type": "string", "description": "Pays all rows: a wallet or a vostro, acc_…."},
  "sender_msisdn": {"type": "string", "description": "In place of account: the number of the wallet that pays."},
  "sheet": {"type": "string"}, "decimal": {"enum": ["point", "comma"]}, "msisdn_column": {"type": "string"}, "amount_column": {"type": "string"},
  "bank_account_column": {"type": "string"}, "bic_column": {"type": "string"}, "method_column": {"type": "string"}, "pay_to": {"enum": ["msisdn", "bank_account"]},
  "id_type_column": {"type": "string"}, "currency_column": {"type": "string"}, "reference_column": {"type": "string"}, "purpose_column": {"type": "string"}, "name_column": {"type": "string"},
  "policy": {"$ref": "#/components/schemas/BulkPolicy"},
  "country": {"type": "string", "examples": ["221"], "description": "The country code of numbers that have none."},
  "pay_at": {"type": "string", "description": "No row is sent before this day or time."},
  "file_name": {"type": "string"}, "replaces": {"type": "string", "description": "The draft that this file corrects, blk_…. It is stopped."}}},
"BulkCorrection": {"type": "object", "additionalProperties": false, "properties": {
  "rows": {"type": "array", "items": {"type": "object", "required": ["row"], "description": "Either drop, or new texts for its cells. Each column of a file may stand here.", "properties": {
    "row": {"type": "integer"}, "drop": {"type": "boolean"}, "msisdn": {"type": "string"}, "amount": {"type": "string"}, "name": {"type": "string"}}}},
  "pay_at": {"type": ["string", "null"], "description": "No row is sent before this day or time. Null: at once."}}},
"BulkPolicy": {"enum": ["continue", "stop_on_error", "all_or_nothing"], "default": "continue"},
"BulkState": {"enum": ["CHECKING", "CHECKED", "REFUSED", "APPROVED", "RUNNING", "PAUSED", "STOPPED", "DONE"]},
"BulkStatus": {"enum": ["PENDING", "PROCESSING", "COMPLETED", "FAILED"]},
"Bulk": {"type": "object", "required": ["id", "job_id", "file_name", "status", "state", "digest", "rows", "wrong", "payments", "needed", "available"], "properties": {
  "id": {"type": "string"}, "job_id": {"type": "string", "description": "The same."}, "file_name": {"type": "string"},
  "status": {"$ref": "#/components/schemas/BulkStatus"}, "state": {"$ref": "#/components/schemas/BulkState"}, "policy": {"$ref": "#/components/schemas/BulkPolicy"},
  "digest": {"type": "string", "description": "SHA-256 of the file. Send it back to approve the file."},
  "account": {"type": "string"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "country": {"type": ["string", "null"]}, "pay_at": {"$ref": "#/components/schemas/Time"},
  "edits": {"type": "array", "description": "Where the job differs from its file.", "items": {"type": "object", "required": ["row", "cells"], "properties": {
    "row": {"type": "integer"}, "cells": {"type": ["object", "null"], "additionalProperties": {"type": "string"}, "description": "Null: the row is dropped."}}}},
  "layout": {"type": "object", "description": "How the file was read.", "properties": {"sheet": {"type": ["string", "null"]},
    "columns": {"type": "object", "additionalProperties": {"type": "string"}, "description": "For each field, the title of its column."},
    "columns_left_out": {"type": "array", "items": {"type": "string"}},
    "rows_left_out": {"type": "array", "items": {"type": "integer"}, "description": "The first 50 rows with a total or a remark."}}},
  "rows": {"type": "integer"}, "wrong": {"type": "integer", "description": "Rows with errors, which are not paid."},
  "repeated": {"type": "integer", "description": "Rows that pay the same as an earlier row."}, "payments": {"type": "integer"},
  "to_be_held": {"type": "integer", "description": "Payments that a rule would hold for two people, as the check has found."},
  "needed": {"$ref": "#/components/schemas/AmountText", "description": "Amounts and our fees."}, "available": {"$ref": "#/components/schemas/AmountText"},
  "operators": {"type": "array", "items": {"type": "object", "properties": {"operator": {"type": "string", "examples": ["house", "MTN-GH"]},
    "payments": {"type": "integer"}, "amount": {"$ref": "#/components/schemas/AmountText"}, "fee": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"}}}},
  "pays_again": {"type": "array", "description": "Approved files that pay the same, or have in the last ten days: as they are now, or were at the approval.", "items": {"type": "object", "properties": {"job": {"type": "string"}, "rows": {"type": "integer"}}}},
  "expected_seconds": {"type": "integer"}, "needs_second_person": {"type": "boolean"},
  "paid": {"type": "integer"}, "paid_amount": {"$ref": "#/components/schemas/AmountText"}, "fee": {"$ref": "#/components/schemas/AmountText"},
  "failed": {"type": "integer"}, "in_progress": {"type": "integer"}, "in_doubt": {"type": "integer"}, "not_sent": {"type": "integer"},
  "cancelled": {"type": "integer", "description": "Of the failed rows: cancelled before they had left."},
  "had_left": {"type": ["integer", "null"], "description": "If it was stopped after its approval: rows that were paid or at an operator already."},
  "replaces": {"type": ["string", "null"]}, "replaced_by": {"type": ["string", "null"]}, "stopped_by": {"type": ["string", "null"]},
  "note": {"type": ["string", "null"], "description": "Why it is paused or refused."}, "rerun_of": {"type": ["string", "null"]},
  "uploaded_by": {"type": "string"}, "uploaded_at": {"$ref": "#/components/schemas/Time"}, "approved_by": {"type": ["string", "null"]},
  "approved_at": {"$ref": "#/components/schemas/Time"}, "started_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"},
  "links": {"type": "object", "properties": {"self": {"type": "string"}, "rows": {"type": "string"}, "result": {"type": "string"}, "progress": {"type": "string"}}}}},
"BulkSummary": {"type": "object", "required": ["id", "file_name", "status", "state"], "properties": {
  "id": {"type": "string"}, "file_name": {"type": "string"}, "status": {"$ref": "#/components/schemas/BulkStatus"}, "state": {"$ref": "#/components/schemas/BulkState"},
  "rows": {"type": "integer"}, "wrong": {"type": "integer"}, "needed": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "uploaded_by": {"type": "string"}, "uploaded_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"},
  "replaced_by": {"type": ["string", "null"]}}},
"BulkRow": {"type": "object", "required": ["row", "msisdn", "amount", "currency", "status", "errors"], "properties": {
  "row": {"type": "integer", "description": "As a spreadsheet counts."}, "job": {"type": "string"},
  "msisdn": {"type": "string", "description": "As written, if it is wrong. With another id_type: the type, a slash and the id."},
  "id_type": {"enum": ["MSISDN", "EMAIL", "PERSONAL_ID", "BUSINESS", "DEVICE", "ACCOUNT_ID", "IBAN", "ALIAS"]}, "amount": {"type": "string"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "status": {"enum": ["REJECTED", "VALIDATED", "SUBMITTED", "UNKNOWN", "COMPLETED", "FAILED"]},
  "reference": {"type": ["string", "null"]}, "purpose": {"type": ["string", "null"]}, "name": {"type": ["string", "null"]},
  "operator": {"type": ["string", "null"]}, "transfer_id": {"type": ["string", "null"]}, "attempts": {"type": "integer"}, "operator_reference": {"type": ["string", "null"]}, "fee": {"type": ["string", "null"]},
  "payee_fee": {"type": ["string", "null"], "description": "What the payee's house has kept of the amount, by its quote."},
  "same_as_row": {"type": ["integer", "null"]}, "rerun_in": {"type": ["string", "null"]},
  "errors": {"type": "array", "items": {"type": "object", "properties": {"column": {"type": "string"}, "value": {"type": "string"}, "code": {"type": "string"}, "reason": {"type": "string"}, "suggestion": {"type": "string"},
    "title": {"type": "string", "description": "Of the column, as the file has it."}, "message": {"type": "string", "description": "All of it in sentences."}}}},
  "failure": {"$ref": "#/components/schemas/Failure"}}},
"BulkApproval": {"type": "object", "additionalProperties": false, "required": ["digest"], "properties": {
  "digest": {"type": "string", "pattern": "^[0-9a-fA-F]{64}$"}, "allow_repeat": {"type": "boolean", "description": "What approved files pay, too, is due once more."},
  "repeat_of": {"type": "array", "items": {"type": "string"}, "description": "The files of pays_again that the person has seen. allow_repeat then holds for no others."}}}
})json";

Route upload_route(std::string_view pattern) {
  return {.method = "POST",
          .pattern = pattern,
          .summary = "Check a file of payments to wallets",
          .needs = Scope::payroll_write,
          .control = Control::two_people,
          .body = "BulkFile",
          .status = 202,
          .answer = "Bulk",
          .parameters = {"paying_account",   "bulk_policy",    "calling_code",   "file_name",
                         "replaces",         "paying_number",  "sheet",          "decimal",
                         "msisdn_column",    "amount_column",  "id_type_column", "currency_column",
                         "reference_column", "purpose_column", "name_column",    "bank_account_column",
                         "bic_column",       "method_column",  "pay_to",         "pay_at",
                         "respond_async"},
          .refusals = {Errc::file_refused, Errc::not_found, Errc::illegal_transition, Errc::unknown_account,
                       Errc::account_closed},
          .read = upload_bulk,
          .file_body = true};
}

Route change_route(std::string_view pattern, std::string_view summary, Task (*read)(Call&),
                   int status = 200) {
  return {.method = "POST",
          .pattern = pattern,
          .summary = summary,
          .needs = Scope::payroll_write,
          .control = Control::free,
          .body = Route::no_body,
          .status = status,
          .answer = "Bulk",
          .refusals = {Errc::not_found, Errc::illegal_transition, Errc::already_resolved},
          .read = read};
}

Route question(std::string_view pattern, std::string_view summary, std::string_view answer,
               Task (*read)(Call&), std::vector<std::string_view> parameters = {}) {
  return {.method = "GET",
          .pattern = pattern,
          .summary = summary,
          .needs = house_only(Scope::transfers_read),
          .answer = answer,
          .parameters = std::move(parameters),
          .refusals = read == list_files ? std::vector{Errc::not_found, Errc::search_too_long}
                                         : std::vector{Errc::not_found},
          .read = read};
}

}  // namespace

Resource bulk_resource() {
  static const auto csv_or_workbook = std::string("text/csv|") + workbook_type;
  return {
      .schemas = schemas,
      .routes = {
          upload_route("/api/v1/bulk"),
          upload_route("/bulk/upload/"),
          upload_route("/bulk/upload"),
          question("/api/v1/bulk", "Files of payments, newest first", "[BulkSummary]", list_files,
                   with_filter({})),
          question("/api/v1/bulk/{id}", "A file of payments, and how far it is", "Bulk", show_one),
          question("/api/v1/bulk/{id}/rows", "Its rows: first those with a problem", "[BulkRow]", rows),
          question("/api/v1/bulk/{id}/result", "All its rows with their results, as CSV", "text/csv",
                   bulk_result, {"lang"}),
          question("/api/v1/bulk/template", "An empty payroll to fill in", csv_or_workbook, bulk_template,
                   {"template_format", "lang"}),
          question("/api/v1/bulk/{id}/progress", "How far it is, as it happens (SSE)", "text/event-stream",
                   progress),
          {.method = "POST",
           .pattern = "/api/v1/bulk/{id}/approve",
           .summary = "Have a file paid, as the person who has read what it contains",
           .needs = Scope::approve,
           .control = Control::two_people,
           .body = "BulkApproval",
           .answer = "Bulk",
           .refusals = {Errc::not_found, Errc::illegal_transition, Errc::digest_mismatch, Errc::same_person,
                        Errc::obligation_exists, Errc::insufficient_funds, Errc::risk_refused,
                        Errc::bank_suspended},
           .read = approve_file,
           .by_person = true},
          change_route("/api/v1/bulk/{id}/pause", "Send no further row until it is resumed",
                       change<BulkStep::pause>),
          change_route("/api/v1/bulk/{id}/resume", "Go on after a pause", change<BulkStep::resume>),
          change_route("/api/v1/bulk/{id}/stop",
                       "Send no further row, for good, and cancel those that have not left",
                       change<BulkStep::stop>),
          change_route("/api/v1/bulk/{id}/rerun",
                       "Make a new job of the rows that have provably paid nothing", rerun, 202),
          {.method = "POST",
           .pattern = "/api/v1/bulk/{id}/correct",
           .summary = "Correct or drop rows of a draft, or give it a date. A new draft takes its place",
           .needs = Scope::payroll_write,
           .control = Control::two_people,
           .body = "BulkCorrection",
           .status = 202,
           .answer = "Bulk",
           .refusals = {Errc::file_refused, Errc::not_found, Errc::illegal_transition, Errc::account_closed},
           .read = correct_bulk},
      }};
}
}  // namespace settled
