// The files that we have written for banks, and those that they have sent (docs/reference/bank-files.md).
#include "text/catalogue/banks/bank_files.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {

void bank_file_shape(Shape out, const BankFile& file, Lang lang) {
  out.named("BankFile");
  out.text("id", file.id.text());
  out.text("connector", file.connector);
  out.text("direction", file.incoming ? "in" : "out", {.one_of = "out|in"});
  out.text_or_null("format", file.format, {.like = "pain.001.001.09"});
  out.text("name", file.name);
  out.text_or_null("message_id", file.message_id);
  out.text("state", to_string(file.state),
           {.one_of = "written|in_doubt|delivered|withdrawn|read|quarantined"});
  out.text("sha256", file.sha256);
  out.number("size", file.size);
  out.number("payments", file.payments, {"That it orders."});
  out.number("uploads", file.uploads, {"That may have reached the bank."});
  out.text_or_null("problem", file.problem.in(lang));
  out.text_or_null("statement", file.statement ? StatementFileId{file.statement}.text() : "",
                   {"As which it was imported."});
  out.time("created_at", file.created_at);
  out.time("delivered_at", file.delivered_at);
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
  return ask<BankFilePage>(&FrontActors::payouts, question,
                           [](PendingRequest& asker, const BankFilePage& page) {
                             answer_page(asker, page.items, page.next, with(bank_file_shape, asker.lang));
                           });
}

Task with_file(Call& call,
               const std::function<void(FrontContext, const PendingPtr&, const BankFile&)>& then) {
  return [then, id = id_in_path<BankFileId>(call).value_or(BankFileId{})](FrontContext context,
                                                                          const PendingPtr& asker) {
    context.ask<BankFilePage>(&FrontActors::payouts, ListBankFiles{id}, asker,
                              [=](PendingRequest&, const BankFilePage& found) {
                                if (!id || found.items.empty())
                                  return asker->decline(not_found(say_bank_file("no_such_bank_file")));
                                then(context, asker, found.items.front());
                              });
  };
}

Task show_bank_file(Call& call) {
  query_of(call);
  return with_file(call, [](FrontContext, const PendingPtr& asker, const BankFile& file) {
    answer_with(*asker, 200, bank_file_shape, file, asker->lang);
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
  return {.shapes = {described<bank_file_shape>},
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
