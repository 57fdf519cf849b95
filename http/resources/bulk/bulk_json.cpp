#include "http/resources/bulk/bulk_json.hpp"

#include "domain/payouts/payout.hpp"
#include "http/json/json_out.hpp"
#include "http/json/json_words.hpp"
#include "http/list_filter.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/sentence.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view path = "/api/v1/bulk/";

std::string shown_payee(const BulkRow& row) {
  return row.payee ? row.payee.text() : row.party ? row.party.text() : row.given_payee;
}
std::string shown_amount(const BulkRow& row, Currency currency) {
  return row.amount != 0 ? format_amount(row.amount, currency) : row.given_amount;
}
void totals_rows(Shape out, const BulkJob& job) {
  out.list("operators", job.totals, [&](const BulkTotal& total) {
    out.text("operator", total.operator_code, {.like = "house|MTN-GH"});
    out.number("payments", total.payments);
    out.amount("amount", total.amount, job.currency);
    out.amount("fee", total.fee, job.currency);
    out.currency(job.currency);
  });
}

void twins_rows(Shape out, const BulkJob& job) {
  out.list("pays_again", job.twins,
           [&](const auto& twin) {
             out.text("job", twin.job.text());
             out.number("rows", twin.rows);
             out.only_if(twin.is_lost)
                 .flag("lost", twin.is_lost,
                       {"A restore has lost it. GET /api/v1/lost-payments has its rows."});
           },
           {"Approved files that pay the same, or have in the last ten days: as they are now, or were at the "
            "approval."});
}

void progress_rows(Shape out, const BulkView& view) {
  const BulkJob& job = view.job;
  const BulkCounts& counts = view.counts;
  out.number("paid", counts.paid);
  out.amount("paid_amount", counts.paid_amount, job.currency);
  out.amount("fee", counts.fee, job.currency);
  out.number("failed", counts.failed);
  out.number("cancelled", counts.cancelled, {"Of the failed rows: cancelled before they had left."});
  out.number_or_null(
      "had_left", job.state == BulkState::STOPPED && !job.approved_by.empty(), counts.had_left,
      {"If it was stopped after its approval: rows that were paid or at an operator already."});
  out.number("in_progress", counts.open);
  out.number("in_doubt", counts.in_doubt);
  out.number("not_sent", std::max<std::int64_t>(0, job.payments() - counts.all()));
}

/// The title that the file gives the column of this error.
const std::string& title_of(const BulkError& error, const BulkJob& job) {
  const auto title = job.layout.titles.find(error.column);
  return title == job.layout.titles.end() ? error.column : title->second;
}
}  // namespace

std::optional<std::vector<BulkId>> read_repeat_of(Body& in) {
  const auto* list =
      in.array("repeat_of", false, say_bulk("bulk_ids"),
               {"The files of pays_again that the person has seen. allow_repeat then holds for no others."});
  if (!list) return std::nullopt;
  std::vector<BulkId> ids;
  for (const JsonValue& item : *list) {
    const auto id = BulkId::from(item.text);
    if (!id) {
      in.refuse_word("repeat_of", item.text, say_bulk("bulk_ids"));
      break;
    }
    ids.push_back(*id);
  }
  return ids;
}

SettlementId read_allow_matches_up_to(Body& in) {
  const auto text = in.text(
      "allow_matches_up_to", false,
      {"Of a payroll: its last_matching_payment as the person has seen it, if the rows that single payments "
       "match are due too. The approval is refused if a newer payment matches a row."});
  const auto id = SettlementId::from(text.value_or(""));
  if (text && !id) in.refuse_word("allow_matches_up_to", *text, verbatim("set_…"));
  return id.value_or(SettlementId());
}

const std::string& operator_of(const BulkItem& item) {
  if (!item.payment || item.row.operator_code == in_house) return item.row.operator_code;
  return (*item.payment)->order.payee.bank;
}

std::string message_of(const BulkError& error, const BulkJob& job, Lang lang) {
  const auto words = sentences(error.reason, error.suggestion, lang);
  return error.column.empty() ? words : say_file("in_column", title_of(error, job), words).in(lang);
}

void bulk_shape(Shape out, const BulkView& view, Lang lang) {
  const BulkJob& job = view.job;
  const auto id = job.id.text();
  const Money needed = job.needed();
  out.named("Bulk");
  out.text("id", id);
  out.text("job_id", id, {"The same."});
  out.text("file_name", job.file_name);
  out.text("status", public_status(job.state), {.as = "BulkStatus"});
  out.text("state", to_string(job.state), {.as = "BulkState"});
  outcome_row(out, outcome_of(job, view.counts));
  out.text("policy", to_string(job.policy), {.as = "BulkPolicy"});
  approval_row(out, job.state == BulkState::CHECKED, id);
  out.text("digest", hex_of(job.digest), {"SHA-256 of the file. Send it back to approve the file."});
  out.text("account", job.account.text());
  out.currency(job.currency);
  out.text_or_null("country", job.choices.country);
  out.time("pay_at", job.choices.pay_at);
  out.list("edits", job.choices.edits,
           [&](const auto& edit) {
             JsonObject cells;
             for (const auto& [field, typed] : edit.second) cells.text(field, typed);
             out.number("row", edit.first);
             out.json("cells", edit.second.empty() ? "null" : cells.done(),
                      {.says = "Null: the row is dropped.",
                       .more = R"({"type":["object","null"],"additionalProperties":{"type":"string"}})"});
           },
           {"Where the job differs from its file."});
  out.json("layout", json_of(job.layout), {.as = "BulkLayout"});
  out.number("rows", job.rows);
  out.number("wrong", job.wrong, {"Rows with errors, which are not paid."});
  out.number("repeated", job.repeated, {"Rows that pay the same as an earlier row."});
  out.object("names",
             [&] {
               out.number("same", job.names.same);
               out.number("other", job.names.other, {"The wallet belongs to somebody else."});
               out.number("unchecked", job.names.unchecked());
               out.list("other_rows", job.names.other_rows, [&](std::int64_t row) { out.number("row", row); },
                        {"The first 1,000."});
               out.list("words", job.names.in_words(),
                        [&](const Text& one) { out.text("message", one.in(lang)); },
                        {"Show them to each person who approves."});
             },
             {"The names of the good rows, compared with the holders of their wallets."});
  out.list("remarks", view.remarks, [&](const Text& one) { out.text("message", one.in(lang)); },
           {"Of a draft: rows that a single payment may have paid, and rows that pay one number twice or "
            "under different names. Of a job that has ended: its re-runs."});
  out.number("to_be_held", job.to_be_held,
             {"Payments that a rule would send into review, as the check has found."});
  out.number("payments", job.payments());
  out.amount("needed", needed.minor, job.currency, {"Amounts and our fees."});
  out.amount("available", view.available.minor, job.currency);
  totals_rows(out, job);
  twins_rows(out, job);
  out.number(
      "matched_rows", job.matched.count,
      {"Of a draft: the rows that single payments may have paid. Later: those that its approver allowed."});
  out.id_or_null("last_matching_payment", job.matched.newest_payment);
  out.number("expected_seconds", job.expected_seconds);
  out.flag("needs_second_person", needed.minor > view.alone_max);
  progress_rows(out, view);
  out.text_or_null("note", job.note.in(lang),
                   {"Why it is paused or refused, or why its counts may be too low."});
  out.id_or_null("rerun_of", job.rerun_of);
  out.id_or_null("replaces", job.replaces);
  out.id_or_null("replaced_by", job.replaced_by);
  out.text("uploaded_by", job.uploaded_by);
  out.time("uploaded_at", job.uploaded_at);
  out.text_or_null("approved_by", job.approved_by);
  out.time("approved_at", job.approved_at);
  out.time("started_at", job.started_at);
  out.text_or_null("stopped_by", job.stopped_by);
  out.time("ended_at", job.ended_at);
  out.object("links", [&] {
    const auto self = std::string(path) + id;
    out.text("self", self);
    out.text("rows", self + "/rows");
    out.text("result", self + "/result");
    out.text("progress", self + "/progress");
  });
}

void bulk_item_shape(Shape out, const BulkItem& item, const BulkJob& job, Lang lang) {
  const BulkRow& row = item.row;
  const Settlement* payment = item.payment ? &**item.payment : nullptr;
  out.named("BulkRow");
  out.number("row", row.number, {"As a spreadsheet counts."});
  out.text("job", job.id.text());
  out.text("msisdn", shown_payee(row),
           {"As written, if it is wrong. With another id_type: the type, a slash and the id."});
  out.text("id_type", to_string(row.party.type),
           {.one_of = "MSISDN|EMAIL|PERSONAL_ID|BUSINESS|DEVICE|ACCOUNT_ID|IBAN|ALIAS"});
  out.text("amount", shown_amount(row, job.currency));
  out.currency(job.currency);
  out.text("status", to_string(item.status()),
           {.one_of = "REJECTED|VALIDATED|SUBMITTED|UNKNOWN|COMPLETED|FAILED"});
  stage_row(out.only_if(payment != nullptr), payment ? stage_of(outcome_of(*payment), *payment) : "");
  out.text_or_null("reference", row.reference);
  out.text_or_null("purpose", row.purpose);
  out.text_or_null("name", row.name);
  out.text_or_null("operator", operator_of(item));
  out.text_or_null("provider", row.provider,
                   {.says = "Of the wallet, if the file names it.", .like = "Wave"});
  out.text_or_null("transfer_id", payment ? payment->id.text() : "");
  out.text_or_null("operator_reference", payment ? payment->bank_reference : "");
  out.text_or_null("fee", payment && item.status() != BulkItemStatus::FAILED
                              ? format_amount(payment->fee, job.currency)
                              : "");
  out.text_or_null("payee_fee", item.payee_fee,
                   {"What the payee's house has kept of the amount, by its quote."});
  out.number("attempts", payment ? payment->attempts : 0);
  out.number_or_null("same_as_row", row.same_as != 0, row.same_as);
  out.id_or_null("rerun_in", row.rerun_in);
  out.list("errors", row.errors, [&](const BulkError& error) {
    out.text("column", error.column);
    out.text("value", error.value);
    out.text("code", to_string(error.code));
    out.text("reason", error.reason.in(lang));
    out.text("suggestion", error.suggestion.in(lang));
    out.text("title", title_of(error, job), {"Of the column, as the file has it."});
    out.text("message", message_of(error, job, lang), {"All of it in sentences."});
  });
  if (payment && payment->returned != 0)
    return failure_row(out, "returned", Decline::none, return_in_words(*payment).in(lang));
  failure_row(out, true, payment ? *payment : *SettlementPtr(), lang);
}
}  // namespace settled
