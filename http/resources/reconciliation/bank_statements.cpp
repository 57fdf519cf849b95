// Files with the statements of banks and operators: importing them, reading them, and deciding what they
// prove.
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/reconciliation/reconciliation_json.hpp"
#include "http/resources/reconciliation/statement_decisions.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "http/upload.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/requests.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
const std::vector<std::string_view>& import_settings() {
  static const auto columns = [] {
    std::vector<std::string> names;
    for (const auto field : statement_fields()) names.push_back(column_setting(field));
    return names;
  }();
  static const auto all = [] {
    std::vector<std::string_view> names{"account", "mapping", "read_by_bank", "file_name"};
    names.insert(names.end(), mapping_choices().begin(), mapping_choices().end());
    names.insert(names.end(), columns.begin(), columns.end());
    return names;
  }();
  return all;
}

void set_for_import(ImportStatement& request, std::string_view name, const std::string& value, Call& call) {
  if (name == "account") {
    request.account = AccountId::from(value).value_or(AccountId{});
    if (!request.account) refuse_setting(call, name, value, say_request("account_id"));
  } else if (name == "mapping") {
    request.mapping = value;
  } else if (name == "read_by_bank") {
    request.read_by_bank = value == "true";
    if (value != "true" && value != "false") refuse_setting(call, name, value, verbatim("true, false"));
  } else if (name == "file_name") {
    request.file_name = shown_file_name(value);
  } else if (std::ranges::count(mapping_choices(), name) == 0) {
    set_file_choice(request.choices.table, name, value, call);
  } else if (auto wrong = set_choice(request.choices, name, value)) {
    call.errors.push_back(about_field(std::string(name), std::move(*wrong)));
  }
}

void import_shape(Shape out, const StatementImported& done, Lang lang) {
  file_shape(out, done.file, lang);
  out.flag("duplicate", done.duplicate);
  out.id_or_null("replaces", done.replaces);
  reports_rows(out, done.reports);
}

/// Asks the reconciler, and answers with the file and the state of its accounts.
template <class Question>
Task change_statements(Question question, int status) {
  return ask<StatementImported>(
      &FrontActors::reconciler, std::move(question),
      [status](PendingRequest& asker, const StatementImported& done) {
        if (refused(asker, done.refusal)) return;
        auto response = json_response(done.duplicate ? 200 : status);
        if (done.duplicate) mark_replayed(response);
        if (response.status == 201)
          response.headers.emplace_back("Location", "/api/v1/bank-statements/" + done.file.id.text());
        response.body = shaped(import_shape, done, asker.lang);
        asker.answer(std::move(response));
      },
      &FrontLimits::statement_max);
}

Task import_file(Call& call) {
  const auto upload = upload_of(call, import_settings());
  if (!upload) return {};
  ImportStatement request{.caller = call.acting(), .content = upload->content};
  for (const auto& [name, value] : upload->said) set_for_import(request, name, value, call);
  if (request.content.size() == 0 && call.errors.empty())
    call.errors.push_back(
        {Errc::missing_field, "file", say_proof("no_file_sent"), say_proof("a_file_of_the_bank")});
  return call.errors.empty() ? change_statements(std::move(request), 201) : Task{};
}

FetchStatement fetch_body(Body& in, const Caller& caller) {
  in.named("StatementFetch");
  const auto account = in.account("account", true, {"Ours at the bank, acc_…."});
  const auto day = in.date("date", true);
  return {caller, account, day ? to_string(*day) : ""};
}

Task fetch_file(Call& call) {
  auto request = read_body<fetch_body>(call, call.acting());
  return request ? change_statements(std::move(*request), 201) : Task{};
}

Task withdraw_file(Call& call) {
  const auto id = id_in_path<StatementFileId>(call);
  return id ? change_statements(WithdrawStatement{call.acting(), *id}, 200) : Task{};
}

Task list_statement_files(Call& call) {
  const auto query = query_of(call, {"account", "limit", "cursor"});
  if (!query) return {};
  const ListStatementFiles question{
      {id_in_query<AccountId>(call, *query, "account", say_request("account_id"))},
      cursor_of(call, *query),
      limit_of(call, *query)};
  return ask_for_much<StatementFilesFound>(
      &FrontActors::statements, question, [](PendingRequest& asker, const StatementFilesFound& found) {
        answer_page(asker, found.files, found.next, with(file_shape, asker.lang));
      });
}

Task show_statement_file(Call& call) {
  query_of(call);
  const auto id = id_in_path<StatementFileId>(call);
  if (!id) return {};
  return ask_for_much<StatementFilesFound>(&FrontActors::statements, ReadStatementFile{*id},
                                           [](PendingRequest& asker, const StatementFilesFound& found) {
                                             if (refused(asker, found.refusal)) return;
                                             answer_with(asker, 200, file_shape, found.files.at(0),
                                                         asker.lang);
                                           });
}

Task list_lines(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<StatementFileId>(call);
  if (!query || !id) return {};
  return ask<StatementLinesFound>(
      &FrontActors::statements,
      ReadStatementLines{*id, number_cursor_of(call, *query), limit_of(call, *query)},
      [](PendingRequest& asker, const StatementLinesFound& found) {
        if (refused(asker, found.refusal)) return;
        answer_page(asker, found.lines, found.next, line_shape);
      });
}

Task send_bytes(Call& call) {
  const auto query = query_of(call, {"offset"});
  const auto id = id_in_path<StatementFileId>(call);
  if (!query || !id) return {};
  ReadStatementBytes question{*id, std::nullopt};
  if (const auto& offset = (*query)["offset"]; !offset.empty()) {
    question.offset = whole_number_in<std::size_t>(offset);
    if (!question.offset) call.errors.push_back(not_allowed("offset", offset, say_proof("bytes_from_zero")));
  }
  return ask<StatementBytesFound>(
      &FrontActors::statements, question,
      [name = id->text()](PendingRequest& asker, StatementBytesFound& found) {
        if (!refused(asker, found.refusal)) answer_bytes(asker, name, std::move(found.bytes));
      },
      &FrontLimits::job_max);
}

std::vector<std::string_view> import_parameters() {
  auto names = import_settings();
  names.front() = "statement_account";
  return names;
}

constexpr std::string_view statement_file_schemas = R"json({
"StatementUpload": {"type": "object", "required": ["file"], "description": "Each parameter may be a field of the form.", "additionalProperties": true, "properties": {
  "file": {"type": "string", "format": "binary", "description": "MT940, MT942, MT950, camt.052, camt.053, camt.054, .xlsx or CSV; or a ZIP file of them."}}},
"StatementFile": {"type": "object", "required": ["id", "file_name", "sha256", "size", "standing", "imported_by", "imported_at", "statement_count", "lines", "repeated", "errors", "warnings", "statements"], "properties": {
  "id": {"type": "string", "examples": ["bst_01m7z0wybfez7rnh5fkc1w62v9"]}, "file_name": {"type": "string"}, "sha256": {"type": "string"}, "size": {"type": "integer"},
  "standing": {"enum": ["unconfirmed", "faulty", "evidence", "withdrawn"], "description": "Only evidence ends a doubt or funds an account. A statement with errors does not count until its file is accepted. An upload is faulty if all its statements have errors."},
  "approval": {"type": ["string", "null"], "description": "The request in /api/v1/approval-requests for which it waits."},
  "fetched_from": {"type": ["string", "null"], "description": "A connector."}, "imported_by": {"type": "string"}, "imported_at": {"$ref": "#/components/schemas/Time"},
  "object": {"type": ["string", "null"], "description": "Its address in S3."},
  "columns": {"type": "object", "additionalProperties": {"type": "string"}, "description": "Of a sheet: the title from which each field was read."},
  "columns_left_out": {"type": "array", "items": {"type": "string"}}, "rows_left_out_count": {"type": "integer"},
  "sheets_left_out": {"type": "array", "items": {"type": "string"}},
  "rows_left_out": {"type": "array", "description": "The first 50 below the titles.", "items": {"type": "object", "required": ["row", "kind"], "properties": {
    "row": {"type": "integer"}, "kind": {"enum": ["balance", "total", "remark"]}}}},
  "known_export": {"type": ["string", "null"], "description": "The operator whose export has these titles."},
  "mapping": {"$ref": "#/components/schemas/SheetMapping"},
  "replaces": {"type": ["string", "null"], "description": "After an import: the same bytes as they were read with other choices. That file is withdrawn."},
  "statement_count": {"type": "integer"}, "lines": {"type": "integer"}, "repeated": {"type": "integer", "description": "Lines that an earlier statement has. They count once."},
  "errors": {"type": "integer"}, "warnings": {"type": "integer"},
  "statements": {"type": "array", "items": {"$ref": "#/components/schemas/BankStatement"}, "description": "At most 200; those with problems first."},
  "duplicate": {"type": "boolean", "description": "After a change: the same bytes were imported before, and nothing was added."},
  "reports": {"type": "array", "items": {"$ref": "#/components/schemas/ReconciliationReport"}, "description": "After a change: the state of its accounts."}}},
"SheetMapping": {"type": ["object", "null"], "required": ["columns"], "description": "Every choice with which a sheet was read. Without `rows`, it can be kept as a statement_mapping.", "properties": {
  "columns": {"type": "object", "additionalProperties": {"type": "string"}}, "sheet": {"type": "string"}, "decimal": {"type": "string"}, "dates": {"type": "string"},
  "debits": {"type": "string"}, "fees": {"type": "string"}, "statuses": {"type": "string"}, "directions": {"type": "string"}, "rows": {"type": "string"},
  "all_rows": {"type": "string"}, "date_cells": {"type": "string"}, "titles": {"type": "string", "description": "The layout to which a saved mapping applies."}}},
"BankStatement": {"type": "object", "required": ["our_account", "format", "line", "credits", "debits", "entry_count", "problems"], "properties": {
  "our_account": {"type": "string"}, "repeated": {"type": "integer"}, "format": {"type": "string", "examples": ["mt940", "camt.053"]}, "line": {"type": "integer", "description": "Of the file."},
  "account": {"$ref": "#/components/schemas/BankText"}, "currency": {"$ref": "#/components/schemas/BankText"}, "reference": {"$ref": "#/components/schemas/BankText"},
  "number": {"$ref": "#/components/schemas/BankText"}, "page": {"$ref": "#/components/schemas/BankText"}, "last_page": {"type": "boolean"},
  "opening": {"$ref": "#/components/schemas/BankText"}, "opening_date": {"$ref": "#/components/schemas/BankText"}, "closing": {"$ref": "#/components/schemas/BankText"}, "closing_date": {"$ref": "#/components/schemas/BankText"},
  "available": {"$ref": "#/components/schemas/BankText"}, "available_date": {"$ref": "#/components/schemas/BankText"}, "credits": {"type": "string"}, "debits": {"type": "string"},
  "credit_count": {"type": "integer", "description": "Of the booked lines. A file from before schema 58 has no counts."}, "debit_count": {"type": "integer"},
  "balances_agree": {"type": ["boolean", "null"]}, "text": {"$ref": "#/components/schemas/BankText"}, "entry_count": {"type": "integer"}, "errors": {"type": "integer"}, "warnings": {"type": "integer"},
  "problems": {"type": "array", "items": {"type": "object", "required": ["severity", "line", "message"], "properties": {
    "severity": {"enum": ["error", "warning"]}, "line": {"type": "integer"}, "tag": {"$ref": "#/components/schemas/BankText"}, "message": {"type": "string"}}}}}},
"BankText": {"type": ["string", "null"], "description": "Null: the file has none."},
"BankLine": {"type": "object", "required": ["id", "our_account", "line", "amount", "status", "open"], "properties": {
  "id": {"type": "integer"}, "our_account": {"type": "string"}, "line": {"type": "integer", "description": "Of the file."},
  "amount": {"type": "string", "description": "Negative: out of our account."}, "currency": {"$ref": "#/components/schemas/BankText"},
  "status": {"enum": ["booked", "pending", "information"]}, "reversal": {"type": "boolean"},
  "value_date": {"$ref": "#/components/schemas/BankText"}, "booking_date": {"$ref": "#/components/schemas/BankText"}, "type": {"$ref": "#/components/schemas/BankText"},
  "time": {"$ref": "#/components/schemas/BankText"}, "may_repeat": {"type": ["integer", "null"], "description": "An earlier line that it can be, or not. It counts, and funds nothing by itself."},
  "references": {"type": "object", "additionalProperties": {"type": "string"}}, "counterparty": {"type": "object", "additionalProperties": {"type": "string"}},
  "text": {"$ref": "#/components/schemas/BankText"}, "return_reason": {"$ref": "#/components/schemas/BankText"}, "information": {"$ref": "#/components/schemas/BankText"},
  "charges": {"$ref": "#/components/schemas/BankText"}, "parts": {"type": "array", "items": {"type": "object"}},
  "repeats": {"type": ["integer", "null"], "description": "The same line in an earlier statement."}, "match": {"type": ["integer", "null"]}, "open": {"type": "boolean"}}}
})json";
}  // namespace

Resource bank_statement_resource() {
  const Route::OtherAnswer known_file{200, "The same bytes were imported before", "StatementFile"};
  const std::vector<Errc> import_refusals{
      Errc::file_refused,     Errc::unknown_account, Errc::currency_mismatch, Errc::not_found,
      Errc::peer_unavailable, Errc::no_rail,         Errc::illegal_transition};
  return {.schemas = statement_file_schemas,
          .shapes = {described<fetch_body>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/bank-statements",
               .summary = "Import a file of statements, and compare its accounts with the books",
               .needs = Scope::reconciliation_write,
               .control = Control::free,
               .body = "StatementUpload",
               .status = 201,
               .answer = "StatementFile",
               .parameters = import_parameters(),
               .refusals = import_refusals,
               .other_answers = {known_file},
               .read = import_file,
               .file_body = true,
               .statement_body = true},
              {.method = "POST",
               .pattern = "/api/v1/bank-statements/fetch",
               .summary = "Ask an account's bank for the statement of a day, and import it as evidence",
               .needs = Scope::reconciliation_write,
               .control = Control::free,
               .body = "StatementFetch",
               .status = 201,
               .answer = "StatementFile",
               .refusals = import_refusals,
               .other_answers = {known_file},
               .read = fetch_file},
              {.method = "GET",
               .pattern = "/api/v1/bank-statements",
               .summary = "The imported files, the newest first",
               .needs = Scope::operations_read,
               .answer = "[StatementFile]",
               .parameters = {"account"},
               .refusals = {Errc::search_too_long},
               .read = list_statement_files,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/bank-statements/{id}",
               .summary = "A file with its statements and their problems",
               .needs = Scope::operations_read,
               .answer = "StatementFile",
               .refusals = {Errc::not_found},
               .read = show_statement_file},
              {.method = "GET",
               .pattern = "/api/v1/bank-statements/{id}/transactions",
               .summary = "The lines of a file, each with its match",
               .needs = Scope::operations_read,
               .answer = "[BankLine]",
               .refusals = {Errc::not_found},
               .read = list_lines,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/bank-statements/{id}/file",
               .summary = "The bytes as they were imported",
               .needs = Scope::operations_read,
               .answer = "application/octet-stream",
               .parameters = {"offset"},
               .refusals = {Errc::not_found, Errc::missing_field, Errc::peer_unavailable},
               .read = send_bytes,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/bank-statements/{id}/accept",
               .summary = "Accept a file of statements; another person approves",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .body = "Reason",
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::illegal_transition},
               .read = accept_statement_file,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/bank-statements/{id}/retract",
               .summary = "Retract a file that is accepted, or has bookings; another person approves",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .body = "Reason",
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::illegal_transition, Errc::archived},
               .read = retract_statement_file,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/bank-statements/{id}/withdraw",
               .summary = "Take back a file that is no evidence; its bytes stay",
               .needs = Scope::reconciliation_write,
               .control = Control::free,
               .body = Route::no_body,
               .answer = "StatementFile",
               .refusals = {Errc::not_found, Errc::illegal_transition},
               .read = withdraw_file},
          }};
}

}  // namespace settled
