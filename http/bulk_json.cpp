#include "http/bulk_json.hpp"

#include "http/json_out.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/hex.hpp"
#include "text/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view path = "/api/v1/bulk/";

void append_money(std::string& out, std::string_view name, std::int64_t minor, Currency currency) {
  append_json_member(out, name, format_amount(minor, currency));
}

std::string shown_payee(const BulkRow& row) { return row.payee ? row.payee.text() : row.given_payee; }
std::string shown_amount(const BulkRow& row, Currency currency) {
  return row.amount != 0 ? format_amount(row.amount, currency) : row.given_amount;
}
/// The operator that has the payment, or that will get it.
const std::string& operator_of(const BulkItem& item) {
  if (!item.payment || item.row.operator_code == in_house) return item.row.operator_code;
  return (*item.payment)->order.to_bank;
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
}  // namespace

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
  append_json_member(out, "policy", to_string(job.policy));
  append_json_member(out, "digest", hex_of(job.digest));
  append_json_member(out, "account", job.account.text());
  append_json_member(out, "currency", job.currency.code());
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
    out += '}';
  }
  out += ']';
  append_json_name(out, "failure");
  if (payment && !payment->failure_code.empty())
    append_failure_object(out, *payment, lang);
  else
    out += "null";
  out += '}';
}

void write_result_titles(CsvWriter& csv, Lang lang) {
  for (const Text& title :
       {say_bulk("bulk_column_row"), say_bulk("bulk_column_phone"), say_bulk("bulk_column_amount"),
        say_bulk("bulk_column_currency"), say_bulk("bulk_column_ref"), say_bulk("bulk_column_name"),
        say_bulk("bulk_column_status"), say_bulk("bulk_column_operator"), say_bulk("bulk_column_payment"),
        say_bulk("bulk_column_operator_ref"), say_bulk("bulk_column_fee"), say_bulk("bulk_column_payee_fee"),
        say_bulk("bulk_column_error")})
    csv.text(title.in(lang));
  csv.end_row();
}

void write_result_row(CsvWriter& csv, const BulkJob& job, const BulkItem& item, Lang lang) {
  const BulkRow& row = item.row;
  const Settlement* payment = item.payment ? &**item.payment : nullptr;
  const auto number = [&](std::string digits) {
    if (lang == Lang::fr) std::replace(digits.begin(), digits.end(), '.', ',');
    csv.number(digits);
  };
  csv.number(std::to_string(row.number));
  // With a blank, so that a spreadsheet does not shorten it to 2.2E+11.
  if (const auto digits = std::to_string(row.payee.digits()); row.payee)
    csv.text(digits.substr(0, 3) + ' ' + digits.substr(3));
  else
    csv.text(row.given_payee);
  number(shown_amount(row, job.currency));
  csv.text(job.currency.code()).text(row.reference).text(row.name).text(to_string(item.status()));
  csv.text(operator_of(item)).text(payment ? payment->id.text() : "");
  csv.text(payment ? payment->bank_reference : "");
  if (payment && item.status() != BulkItemStatus::FAILED)
    number(format_amount(payment->fee, job.currency));
  else
    csv.text("");
  number(item.payee_fee);
  const bool failed = payment && !payment->failure_code.empty();
  std::string why = failed ? detail_in(lang, *payment, payment->failure_detail) : "";
  for (const BulkError& error : row.errors) {
    if (!why.empty()) why += "; ";
    if (!error.column.empty()) why += error.column + (lang == Lang::fr ? " : " : ": ");
    why += error.reason.in(lang);
  }
  csv.text(why).end_row();
}
}  // namespace settled
