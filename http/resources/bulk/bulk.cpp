// Files of payments: approve them, watch them, and get their results. http/resources/bulk/bulk_upload.cpp
// reads a new one.
#include "text/catalogue/bulk.hpp"

#include "api/access/own_files.hpp"
#include "formats/sheets/workbook.hpp"
#include "http/call.hpp"
#include "http/front/gate.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/list_filter.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/resources/bulk/bulk_sheets.hpp"
#include "http/resources/bulk/bulk_upload.hpp"
#include "http/resources/resources.hpp"
#include "http/server_sent_events.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"

#include <algorithm>

namespace settled {
namespace {
void show_now(PendingRequest& asker, BulkFound& found) { answer_bulk(asker, found, 200); }
void show_new(PendingRequest& asker, BulkFound& found) { answer_bulk(asker, found, 202); }

void bulk_summary_shape(Shape out, const BulkView& view) {
  const BulkJob& job = view.job;
  out.named("BulkSummary");
  out.text("id", job.id.text());
  out.text("file_name", job.file_name);
  out.text("status", public_status(job.state), {.as = "BulkStatus"});
  out.text("state", to_string(job.state), {.as = "BulkState"});
  outcome_row(out, outcome_of(job, view.counts));
  out.number("rows", job.rows);
  out.number("wrong", job.wrong);
  out.amount("needed", job.needed().minor, job.currency);
  out.currency(job.currency);
  out.text("uploaded_by", job.uploaded_by);
  out.time("uploaded_at", job.uploaded_at);
  out.time("ended_at", job.ended_at);
  out.id_or_null("replaced_by", job.replaced_by);
  approval_row(out, job.state == BulkState::CHECKED, job.id.text());
}

Task list_files(Call& call) {
  const auto query = query_of(call, with_filter({"limit", "cursor"}));
  if (!query) return {};
  const ListBulks question{.before = cursor_of(call, *query),
                           .limit = limit_of(call, *query),
                           .filter = filter_of(call, *query, "bulk"),
                           .uploaded_for = call.acting().participant};
  return ask<BulkPage>(&FrontActors::bulk, question, [](PendingRequest& asker, const BulkPage& page) {
    answer_page(asker, page.items, page.next, bulk_summary_shape);
  });
}

Task show_one(Call& call) {
  query_of(call);
  const auto id = id_in_path<BulkId>(call);
  if (!id) return {};
  return ask<BulkFound>(&FrontActors::bulk, ReadBulk{.job = *id, .to_show = true}, show_now);
}

Task rows(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<BulkId>(call);
  if (!query || !id) return {};
  const ReadBulkItems question{.job = *id,
                               .after = number_cursor_of(call, *query),
                               .limit = limit_of(call, *query),
                               .problems_first = true};
  return ask<BulkItemPage>(
      &FrontActors::bulk, question, [id = *id](PendingRequest& asker, BulkItemPage& page) {
        keep_only_own(asker.viewer, page);
        if (!page.job) return asker.refuse(nothing_here(say_bulk("bulk_no_job", id.text())));
        answer_page(asker, page.items, page.next, with(bulk_item_shape, *page.job, asker.lang));
      });
}

ChangeBulk bulk_approval_body(Body& in) {
  in.named("BulkApproval");
  ChangeBulk request{.step = BulkStep::approve};
  request.digest = read_digest(in, say_bulk("bulk_digest_form"));
  request.allow_repeat = in.flag("allow_repeat", {"What approved files pay, too, is due once more."});
  request.repeat_of = read_repeat_of(in);
  request.allow_matches_up_to = read_allow_matches_up_to(in);
  return request;
}

ChangeBulk bulk_resumption_body(Body& in) {
  in.named("BulkResumption");
  return {
      .step = BulkStep::resume,
      .checked_unpaid = in.flag(
          "checked_unpaid", {"Resumes a file although one that a restore has lost has paid the same rows."})};
}

Task approve_file(Call& call) {
  const auto id = id_in_path<BulkId>(call);
  auto request = read_body<bulk_approval_body>(call);
  if (!id || !request) return {};
  request->job = *id;
  request->caller = call.acting();
  return ask<BulkFound>(&FrontActors::bulk, std::move(*request), show_now, &FrontLimits::job_max);
}

template <BulkStep step>
Task change(Call& call) {
  if (auto refusal = cannot_send_files(call.client())) call.errors.push_back(std::move(*refusal));
  expect_no_body(call);
  const auto id = id_in_path<BulkId>(call);
  if (!id) return {};
  return ask<BulkFound>(&FrontActors::bulk, ChangeBulk{.job = *id, .step = step, .caller = call.acting()},
                        show_now, &FrontLimits::job_max);
}

Task resume(Call& call) {
  if (auto refusal = cannot_send_files(call.client())) call.errors.push_back(std::move(*refusal));
  if (call.request.body.empty()) call.request.body = Route::no_body;
  auto request = read_body<bulk_resumption_body>(call);
  const auto id = id_in_path<BulkId>(call);
  if (!id || !request) return {};
  request->job = *id;
  request->caller = call.acting();
  return ask<BulkFound>(&FrontActors::bulk, std::move(*request), show_now, &FrontLimits::job_max);
}

Task rerun(Call& call) {
  expect_no_body(call);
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
    return writer_->write("event: bulk.progress\ndata: " + shaped(bulk_shape, *now, lang_) + "\n\n");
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
      context.state.actors.bulk.tell(FollowBulk{id, Progress(std::move(writer), may_read, t.lang)});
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
  "clearing_number_column": {"type": "string"}, "provider_column": {"type": "string"}, "birth_date_column": {"type": "string"},
  "id_type_column": {"type": "string"}, "currency_column": {"type": "string"}, "reference_column": {"type": "string"}, "purpose_column": {"type": "string"}, "name_column": {"type": "string"},
  "policy": {"$ref": "#/components/schemas/BulkPolicy"},
  "country": {"type": "string", "examples": ["221"], "description": "The country code of numbers that have none."},
  "pay_at": {"type": "string", "description": "No row is sent before this day or time."},
  "draft": {"enum": ["true", "false"], "description": "True: nobody can approve the file before it is submitted."},
  "file_name": {"type": "string"}, "replaces": {"type": "string", "description": "The draft that this file corrects, blk_…. It is stopped."}}},
"BulkLayout": {"type": "object", "description": "How the file was read.", "properties": {
  "sheet": {"type": ["string", "null"]},
  "columns": {"type": "object", "additionalProperties": {"type": "string"}, "description": "For each field, the title of its column."},
  "columns_left_out": {"type": "array", "items": {"type": "string"}}, "sheets_left_out": {"type": "array", "items": {"type": "string"}},
  "rows_left_out": {"type": "array", "items": {"type": "integer"}, "description": "The first 50 rows with a total or a remark."}}}
})json";

Route upload_route(std::string_view pattern) {
  return {.method = "POST",
          .pattern = pattern,
          .summary = "Check a file of payments to wallets",
          .needs = or_own(Scope::payroll_write),
          .control = Control::two_people,
          .body = "BulkFile",
          .status = 202,
          .answer = "Bulk",
          .parameters = {"paying_account",
                         "bulk_policy",
                         "calling_code",
                         "file_name",
                         "replaces",
                         "paying_number",
                         "sheet",
                         "decimal",
                         "msisdn_column",
                         "amount_column",
                         "id_type_column",
                         "currency_column",
                         "reference_column",
                         "purpose_column",
                         "name_column",
                         "bank_account_column",
                         "bic_column",
                         "method_column",
                         "pay_to",
                         "pay_at",
                         "payroll_draft",
                         "respond_async",
                         "clearing_number_column",
                         "provider_column",
                         "birth_date_column"},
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
          .needs = read == change<BulkStep::stop> || read == change<BulkStep::submit>
                       ? or_own(Scope::payroll_write)
                       : Scope::payroll_write,
          .control = Control::free,
          .body = Route::no_body,
          .status = status,
          .answer = "Bulk",
          .refusals = {Errc::not_found, Errc::illegal_transition, Errc::already_resolved},
          .read = read};
}

Route resume_route() {
  Route route = change_route("/api/v1/bulk/{id}/resume", "Go on after a pause", resume);
  route.body = Route::resumption;
  route.refusals.insert(route.refusals.end(), {Errc::obligation_exists, Errc::same_person});
  return route;
}

Route question(std::string_view pattern, std::string_view summary, std::string_view answer,
               Task (*read)(Call&), std::vector<std::string_view> parameters = {}) {
  return {.method = "GET",
          .pattern = pattern,
          .summary = summary,
          .needs = read == progress ? house_only(Scope::transfers_read) : Scope::transfers_read,
          .answer = answer,
          .parameters = std::move(parameters),
          .refusals = read == list_files ? std::vector{Errc::not_found, Errc::search_too_long}
                                         : std::vector{Errc::not_found},
          .read = read};
}

}  // namespace

Resource bulk_resource() {
  return {
      .schemas = schemas,
      .shapes = {described<bulk_correction_body>, described<bulk_approval_body>,
                 described<bulk_resumption_body>, described<bulk_summary_shape>, described<bulk_shape>,
                 described<bulk_item_shape>},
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
          question("/api/v1/bulk/template", "An empty payroll to fill in", "text/csv|file/xlsx",
                   bulk_template, {"template_format", "lang"}),
          question("/api/v1/bulk/{id}/progress", "How far it is, as it happens (SSE)", "text/event-stream",
                   progress),
          {.method = "POST",
           .pattern = "/api/v1/bulk/{id}/approve",
           .summary = "Have a file paid, as the person who has read what it contains",
           .needs = also_of_team(Scope::approve),
           .control = Control::two_people,
           .body = "BulkApproval",
           .answer = "Bulk",
           .refusals = {Errc::not_found, Errc::illegal_transition, Errc::digest_mismatch, Errc::same_person,
                        Errc::obligation_exists, Errc::insufficient_funds, Errc::risk_refused,
                        Errc::bank_suspended},
           .read = approve_file,
           .by_person = true,
           .replaced_by = "POST /api/v1/approval-requests/{id}/approve"},
          change_route("/api/v1/bulk/{id}/submit",
                       "Ask for the approval of a file that was uploaded as a draft",
                       change<BulkStep::submit>),
          change_route("/api/v1/bulk/{id}/pause", "Send no further row until it is resumed",
                       change<BulkStep::pause>),
          resume_route(),
          change_route("/api/v1/bulk/{id}/stop",
                       "Send no further row, for good, and cancel those that have not left",
                       change<BulkStep::stop>),
          change_route("/api/v1/bulk/{id}/rerun",
                       "Make a new job of the rows that have provably paid nothing", rerun, 202),
          {.method = "POST",
           .pattern = "/api/v1/bulk/{id}/correct",
           .summary = "Correct or drop rows of a draft, or give it a date. A new draft takes its place",
           .needs = or_own(Scope::payroll_write),
           .control = Control::two_people,
           .body = "BulkCorrection",
           .status = 202,
           .answer = "Bulk",
           .refusals = {Errc::file_refused, Errc::not_found, Errc::illegal_transition, Errc::account_closed},
           .read = correct_bulk},
      }};
}
}  // namespace settled
