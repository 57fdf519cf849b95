// The files that we have written for banks, and those that they have sent (docs/bank-files.md).
#include "text/catalogue/banks/bank_files.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {

void append_bank_file(std::string& out, const BankFile& file, Lang lang) {
  out += '{';
  append_json_member(out, "id", file.id.text());
  append_json_member(out, "connector", file.connector);
  append_json_member(out, "direction", file.incoming ? "in" : "out");
  append_json_nullable(out, "format", file.format);
  append_json_member(out, "name", file.name);
  append_json_nullable(out, "message_id", file.message_id);
  append_json_member(out, "state", to_string(file.state));
  append_json_member(out, "sha256", file.sha256);
  append_json_number(out, "size", file.size);
  append_json_number(out, "payments", file.payments);
  append_json_number(out, "uploads", file.uploads);
  append_json_nullable(out, "problem", file.problem.in(lang));
  append_json_nullable(out, "statement", file.statement ? StatementFileId{file.statement}.text() : "");
  append_json_time(out, "created_at", file.created_at);
  append_json_time(out, "delivered_at", file.delivered_at);
  out += '}';
}

Task list_bank_files(Call& call) {
  const auto query = query_of(call, {"connector", "state", "related_to", "limit", "cursor"});
  if (!query) return {};
  const ListBankFiles question{
      .related_to = {id_in_query<BankFileId>(call, *query, "related_to", verbatim("fil_…"))},
      .connector = (*query)["connector"],
      .state = (*query)["state"],
      .before = cursor_of(call, *query),
      .limit = limit_of(call, *query)};
  if (!question.state.empty() && !file_state_from(question.state))
    call.errors.push_back(not_allowed(
        "state", question.state, verbatim("written, in_doubt, delivered, withdrawn, read, quarantined")));
  return ask<BankFilePage>(
      &FrontActors::payouts, question, [](PendingRequest& asker, const BankFilePage& page) {
        answer_page(asker, page.files, page.next ? base32(page.next) : "",
                    [&](std::string& out, const BankFile& one) { append_bank_file(out, one, asker.lang); });
      });
}

Task with_file(Call& call,
               const std::function<void(FrontContext, const PendingPtr&, const BankFile&)>& then) {
  return [then, id = id_in_path<BankFileId>(call).value_or(BankFileId{})](FrontContext context,
                                                                          const PendingPtr& asker) {
    context.ask<BankFilePage>(
        &FrontActors::payouts, ListBankFiles{id}, asker, [=](PendingRequest&, const BankFilePage& found) {
          !id || found.files.empty() ? asker->decline(not_found(say_bank_file("no_such_bank_file")))
                                     : then(context, asker, found.files.front());
        });
  };
}

Task show_bank_file(Call& call) {
  query_of(call);
  return with_file(call, [](FrontContext, const PendingPtr& asker, const BankFile& file) {
    answer_json(*asker, 200, [&](std::string& out) { append_bank_file(out, file, asker->lang); });
  });
}

Task list_filed_payments(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return with_file(call, [before = cursor_of(call, *query), limit = limit_of(call, *query)](
                             FrontContext context, const PendingPtr& asker, const BankFile& file) {
    context.ask<SlicePage>(&FrontActors::payouts, ListFiledPayments{file.id, before, limit}, asker,
                           answer_slices);
  });
}

Task download_bank_file(Call& call) {
  query_of(call);
  const auto id = id_in_path<BankFileId>(call);
  if (!id) return {};
  return ask<BankFileBytes>(&FrontActors::payouts, ReadBankFileBytes{*id},
                            [name = id->text()](PendingRequest& asker, BankFileBytes& found) {
                              if (!refused(asker, found.refusal))
                                answer_bytes(asker, name, std::move(found.bytes));
                            });
}

}  // namespace

Resource bank_file_resource() {
  return {.schemas = R"json({
"BankFile": {"type": "object", "required": ["id", "connector", "direction", "name", "state", "sha256", "size", "payments", "created_at"], "properties": {
  "id": {"type": "string"}, "connector": {"type": "string"}, "direction": {"enum": ["out", "in"]}, "format": {"type": ["string", "null"], "examples": ["pain.001.001.09"]},
  "name": {"type": "string"}, "message_id": {"type": ["string", "null"]}, "state": {"enum": ["written", "in_doubt", "delivered", "withdrawn", "read", "quarantined"]},
  "sha256": {"type": "string"}, "size": {"type": "integer"}, "payments": {"type": "integer", "description": "That it orders."},
  "uploads": {"type": "integer", "description": "That may have reached the bank."}, "problem": {"type": ["string", "null"]},
  "statement": {"type": ["string", "null"], "description": "As which it was imported."}, "created_at": {"$ref": "#/components/schemas/Time"}, "delivered_at": {"$ref": "#/components/schemas/Time"}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/bank-files",
               .summary = "Files to and from banks, newest first",
               .needs = Scope::operations_read,
               .answer = "[BankFile]",
               .parameters = {"connector", "file_state", "related_to"},
               .refusals = {Errc::search_too_long},
               .read = list_bank_files,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/bank-files/{id}",
               .summary = "One file to or from a bank",
               .needs = Scope::operations_read,
               .answer = "BankFile",
               .refusals = {Errc::not_found},
               .read = show_bank_file},
              {.method = "GET",
               .pattern = "/api/v1/bank-files/{id}/payments",
               .summary = "The payments of a file, with what the bank has said of each",
               .needs = Scope::operations_read,
               .answer = "[Slice]",
               .refusals = {Errc::not_found, Errc::search_too_long},
               .read = list_filed_payments,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/bank-files/{id}/content",
               .summary = "The bytes of a file to or from a bank",
               .needs = Scope::operations_read,
               .answer = "application/octet-stream",
               .refusals = {Errc::not_found, Errc::peer_unavailable},
               .read = download_bank_file,
               .answered_by = AnsweredBy::any_node},
          }};
}
}  // namespace settled
