#include "http/resources/bulk/bulk_json.hpp"

#include "domain/payouts/payout.hpp"
#include "http/json/json_out.hpp"
#include "http/list_filter.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/sentence.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view path = "/api/v1/bulk/";

void append_money(std::string& out, std::string_view name, std::int64_t minor, Currency currency) {
  append_json_member(out, name, format_amount(minor, currency));
}

std::string shown_payee(const BulkRow& row) {
  return row.payee ? row.payee.text() : row.party ? row.party.text() : row.given_payee;
}
std::string shown_amount(const BulkRow& row, Currency currency) {
  return row.amount != 0 ? format_amount(row.amount, currency) : row.given_amount;
}
void append_totals(std::string& out, const BulkJob& job) {
  append_json_name(out, "operators");
  out += '[';
  for (const BulkTotal& total : job.totals) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "operator", total.operator_code);
    append_json_number(out, "payments", total.payments);
    append_money(out, "amount", total.amount, job.currency);
    append_money(out, "fee", total.fee, job.currency);
    append_json_member(out, "currency", job.currency.code());
    out += '}';
  }
  out += ']';
}

void append_twins(std::string& out, const BulkJob& job) {
  append_json_name(out, "pays_again");
  out += '[';
  for (const auto& twin : job.twins) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "job", twin.job.text());
    append_json_number(out, "rows", twin.rows);
    out += '}';
  }
  out += ']';
}

void append_progress(std::string& out, const BulkView& view) {
  const BulkJob& job = view.job;
  const BulkCounts& counts = view.counts;
  append_json_number(out, "paid", counts.paid);
  append_money(out, "paid_amount", counts.paid_amount, job.currency);
  append_money(out, "fee", counts.fee, job.currency);
  append_json_number(out, "failed", counts.failed);
  append_json_number(out, "cancelled", counts.cancelled);
  append_json_name(out, "had_left");
  out +=
      job.state == BulkState::STOPPED && !job.approved_by.empty() ? std::to_string(counts.had_left) : "null";
  append_json_number(out, "in_progress", counts.open);
  append_json_number(out, "in_doubt", counts.in_doubt);
  append_json_number(out, "not_sent", std::max<std::int64_t>(0, job.payments() - counts.all()));
}

/// The title that the file gives the column of this error.
const std::string& title_of(const BulkError& error, const BulkJob& job) {
  const auto title = job.layout.titles.find(error.column);
  return title == job.layout.titles.end() ? error.column : title->second;
}
}  // namespace

const std::string& operator_of(const BulkItem& item) {
  if (!item.payment || item.row.operator_code == in_house) return item.row.operator_code;
  return (*item.payment)->order.payee.bank;
}

std::string message_of(const BulkError& error, const BulkJob& job, Lang lang) {
  const auto words = sentences(error.reason, error.suggestion, lang);
  return error.column.empty() ? words : say_file("in_column", title_of(error, job), words).in(lang);
}

void append_bulk(std::string& out, const BulkView& view, Lang lang) {
  const BulkJob& job = view.job;
  const auto id = job.id.text();
  const Money needed = job.needed();
  out += '{';
  append_json_member(out, "id", id);
  append_json_member(out, "job_id", id);
  append_json_member(out, "file_name", job.file_name);
  append_json_member(out, "status", public_status(job.state));
  append_json_member(out, "state", to_string(job.state));
  append_outcome(out, outcome_of(job, view.counts));
  append_json_member(out, "policy", to_string(job.policy));
  append_json_member(out, "digest", hex_of(job.digest));
  append_json_member(out, "account", job.account.text());
  append_json_member(out, "currency", job.currency.code());
  append_json_nullable(out, "country", job.choices.country);
  append_json_time(out, "pay_at", job.choices.pay_at);
  append_json_name(out, "edits");
  out += json_array(job.choices.edits, [](const auto& edit) {
    JsonObject cells;
    for (const auto& [field, typed] : edit.second) cells.text(field, typed);
    return JsonObject()
        .number("row", edit.first)
        .raw("cells", edit.second.empty() ? "null" : cells.done())
        .done();
  });
  append_json_name(out, "layout");
  out += json_of(job.layout);
  append_json_number(out, "rows", job.rows);
  append_json_number(out, "wrong", job.wrong);
  append_json_number(out, "repeated", job.repeated);
  append_json_number(out, "to_be_held", job.to_be_held);
  append_json_number(out, "payments", job.payments());
  append_money(out, "needed", needed.minor, job.currency);
  append_money(out, "available", view.available.minor, job.currency);
  append_totals(out, job);
  append_twins(out, job);
  append_json_number(out, "expected_seconds", job.expected_seconds);
  append_json_bool(out, "needs_second_person", needed.minor > view.alone_max);
  append_progress(out, view);
  append_json_nullable(out, "note", job.note.in(lang));
  append_json_nullable(out, "rerun_of", job.rerun_of ? job.rerun_of.text() : "");
  append_json_nullable(out, "replaces", job.replaces ? job.replaces.text() : "");
  append_json_nullable(out, "replaced_by", job.replaced_by ? job.replaced_by.text() : "");
  append_json_member(out, "uploaded_by", job.uploaded_by);
  append_json_time(out, "uploaded_at", job.uploaded_at);
  append_json_nullable(out, "approved_by", job.approved_by);
  append_json_time(out, "approved_at", job.approved_at);
  append_json_time(out, "started_at", job.started_at);
  append_json_nullable(out, "stopped_by", job.stopped_by);
  append_json_time(out, "ended_at", job.ended_at);
  append_json_name(out, "links");
  out += '{';
  const auto self = std::string(path) + id;
  append_json_member(out, "self", self);
  append_json_member(out, "rows", self + "/rows");
  append_json_member(out, "result", self + "/result");
  append_json_member(out, "progress", self + "/progress");
  out += "}}";
}

void append_bulk_item(std::string& out, const BulkJob& job, const BulkItem& item, Lang lang) {
  const BulkRow& row = item.row;
  const Settlement* payment = item.payment ? &**item.payment : nullptr;
  out += '{';
  append_json_number(out, "row", row.number);
  append_json_member(out, "job", job.id.text());
  append_json_member(out, "msisdn", shown_payee(row));
  append_json_member(out, "id_type", to_string(row.party.type));
  append_json_member(out, "amount", shown_amount(row, job.currency));
  append_json_member(out, "currency", job.currency.code());
  append_json_member(out, "status", to_string(item.status()));
  append_json_nullable(out, "reference", row.reference);
  append_json_nullable(out, "purpose", row.purpose);
  append_json_nullable(out, "name", row.name);
  append_json_nullable(out, "operator", operator_of(item));
  append_json_nullable(out, "transfer_id", payment ? payment->id.text() : "");
  append_json_nullable(out, "operator_reference", payment ? payment->bank_reference : "");
  append_json_nullable(
      out, "fee",
      payment && item.status() != BulkItemStatus::FAILED ? format_amount(payment->fee, job.currency) : "");
  append_json_nullable(out, "payee_fee", item.payee_fee);
  append_json_number(out, "attempts", payment ? payment->attempts : 0);
  append_json_name(out, "same_as_row");
  out += row.same_as != 0 ? std::to_string(row.same_as) : "null";
  append_json_nullable(out, "rerun_in", row.rerun_in ? row.rerun_in.text() : "");
  append_json_name(out, "errors");
  out += '[';
  for (const BulkError& error : row.errors) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "column", error.column);
    append_json_member(out, "value", error.value);
    append_json_member(out, "code", to_string(error.code));
    append_json_member(out, "reason", error.reason.in(lang));
    append_json_member(out, "suggestion", error.suggestion.in(lang));
    append_json_member(out, "title", title_of(error, job));
    append_json_member(out, "message", message_of(error, job, lang));
    out += '}';
  }
  out += ']';
  append_json_name(out, "failure");
  if (payment && payment->returned != 0)
    out += JsonObject{}.text("code", "returned").text("detail", return_in_words(*payment).in(lang)).done();
  else if (payment && !payment->failure_code.empty())
    append_failure_object(out, *payment, lang);
  else
    out += "null";
  out += '}';
}
}  // namespace settled
