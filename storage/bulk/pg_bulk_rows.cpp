#include "storage/bulk/pg_bulk_rows.hpp"

#include "domain/archived.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/write/pg_decision_reader.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <array>
#include <charconv>

namespace settled {
namespace column {
template <>
struct Words<BulkState> {
  static constexpr auto from = bulk_state_from;
};
template <>
struct Words<BulkPolicy> {
  static constexpr auto from = bulk_policy_from;
};
}  // namespace column

namespace {
using Of = PgArray::Of;

std::string text_member(const JsonValue& object, std::string_view name) {
  const JsonValue* member = object.member(name);
  return member ? member->text : std::string();
}
std::int64_t number_member(const JsonValue& object, std::string_view name) {
  const auto text = text_member(object, name);
  std::int64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

/// The items of a recorded array; none for an empty text.
std::vector<JsonValue> items_of(PgText text) {
  auto json = json_value_from(text.value_or(""));
  return json ? std::move(json->below) : std::vector<JsonValue>();
}

/// A text with a phrase can be shown in all languages. Other words begin with '='.
std::string kept(const Text& text) {
  auto stored = text.stored();
  return stored.empty() ? '=' + text.in(Lang::en) : stored;
}
Text text_kept(const std::string& kept) {
  if (kept.starts_with('=')) return verbatim(kept.substr(1));
  return Text::from_stored(kept).value_or(Text());
}

using J = BulkJob;
using PgColumnOfJob = PgColumn<J>;

constexpr PgColumnOfJob digest_column{
    "digest", Of::bytea, [](PgArray& values, const J& j) { values.bytea(j.digest); },
    [](J& j, PgText text) {
      constexpr std::string_view as_hex = "\\x";
      ensure(text && text->starts_with(as_hex) && read_hex(text->substr(as_hex.size()), j.digest),
             "a file has its digest");
    }};
constexpr PgColumnOfJob totals_column{"totals", Of::text,
                                      [](PgArray& values, const J& j) {
                                        values.text(json_array(j.totals, [](const BulkTotal& total) {
                                          return JsonObject{}
                                              .text("operator", total.operator_code)
                                              .number("payments", total.payments)
                                              .number("amount", total.amount)
                                              .number("fee", total.fee)
                                              .done();
                                        }));
                                      },
                                      [](J& j, PgText text) {
                                        for (const JsonValue& one : items_of(text))
                                          j.totals.push_back({.operator_code = text_member(one, "operator"),
                                                              .payments = number_member(one, "payments"),
                                                              .amount = number_member(one, "amount"),
                                                              .fee = number_member(one, "fee")});
                                      }};
/// What else pays the same as the job: an item for each file, and one for all single payments.
constexpr PgColumnOfJob twins_column{
    "twins", Of::text,
    [](PgArray& values, const J& j) {
      std::vector<std::string> items;
      items.reserve(j.twins.size() + 1);
      for (const J::Twin& twin : j.twins)
        items.push_back(JsonObject{}
                            .text("job", twin.job.text())
                            .number("rows", twin.rows)
                            .flag("lost", twin.is_lost)
                            .done());
      if (j.matched.count > 0)
        items.push_back(JsonObject{}
                            .text("payment", j.matched.newest_payment.text())
                            .number("rows", j.matched.count)
                            .done());
      values.text(json_array(items, std::identity()));
    },
    [](J& j, PgText text) {
      for (const JsonValue& one : items_of(text))
        if (const auto id = BulkId::from(text_member(one, "job")))
          j.twins.push_back({*id, number_member(one, "rows"), text_member(one, "lost") == "true"});
        else if (const auto payment = SettlementId::from(text_member(one, "payment")))
          j.matched = {number_member(one, "rows"), *payment};
    }};
constexpr PgColumnOfJob note_column{
    "note", Of::text, [](PgArray& values, const J& j) { values.text(j.note.empty() ? "" : kept(j.note)); },
    [](J& j, PgText text) {
      if (text && !text->empty()) j.note = text_kept(std::string(*text));
    }};

constexpr PgColumnOfJob choices_column{
    "choices", Of::text, [](PgArray& values, const J& j) { values.text(json_of(j.choices)); },
    [](J& j, PgText text) { j.choices = file_choices_from(text.value_or("")); }};
constexpr PgColumnOfJob layout_column{
    "layout", Of::text, [](PgArray& values, const J& j) { values.text(json_of(j.layout)); },
    [](J& j, PgText text) { j.layout = file_layout_from(text.value_or("")); }};

constexpr PgColumnOfJob names_column{
    "name_checks", Of::text, [](PgArray& values, const J& j) { values.text(json_of(j.names)); },
    [](J& j, PgText text) { j.names = name_checks_from(text.value_or("")); }};

constexpr std::array job_columns{
    column::of<J, &J::id>("id"),
    column::of<J, &J::state>("state"),
    column::of<J, &J::policy>("policy"),
    column::of<J, &J::file_name>("file_name"),
    digest_column,
    column::of<J, &J::account>("account"),
    column::currency<J, &J::currency>("currency"),
    column::of<J, &J::rows>("row_count"),
    column::of<J, &J::wrong>("wrong"),
    column::of<J, &J::repeated>("repeated"),
    column::of<J, &J::to_be_held>("to_be_held"),
    totals_column,
    column::of<J, &J::expected_seconds>("expected_seconds"),
    twins_column,
    column::optional_id<J, &J::rerun_of>("rerun_of"),
    column::optional_id<J, &J::replaces>("replaces"),
    column::optional_id<J, &J::replaced_by>("replaced_by"),
    column::of<J, &J::last_row>("last_row"),
    column::of<J, &J::refused>("refused"),
    note_column,
    column::of<J, &J::uploaded_by>("uploaded_by"),
    column::time<J, &J::uploaded_at>("uploaded_at"),
    column::of<J, &J::approved_by>("approved_by"),
    column::of<J, &J::stopped_by>("stopped_by"),
    column::of<J, &J::stopped_with>("stopped_with"),
    column::of<J, &J::first_person>("first_person"),
    column::of<J, &J::seconded>("seconded"),
    column::of<J, &J::failures_seen>("failures_seen"),
    column::time<J, &J::approved_at>("approved_at"),
    column::time<J, &J::started_at>("started_at"),
    column::time<J, &J::ended_at>("ended_at"),
    column::of<J, &J::file_size>("file_size"),
    column::of<J, &J::uploaded_with>("uploaded_with"),
    choices_column,
    layout_column,
    names_column,
    column::of<J, &J::checks>("checks"),
    column::of<J, &J::announced>("announced"),
    column::of<J, &J::uploaded_for>("uploaded_for"),
};

using R = BulkRow;
std::string errors_text(const R& row) {
  if (row.errors.empty()) return {};
  return json_array(row.errors, [](const BulkError& error) {
    return JsonObject{}
        .text("column", error.column)
        .text("value", error.value)
        .text("code", to_string(error.code))
        .text("reason", kept(error.reason))
        .text("suggestion", kept(error.suggestion))
        .done();
  });
}
constexpr PgColumn<R> errors_column{
    "errors", Of::text, [](PgArray& values, const R& row) { values.text(errors_text(row)); },
    [](R& row, PgText text) {
      for (const JsonValue& one : items_of(text))
        row.errors.push_back({.column = text_member(one, "column"),
                              .value = text_member(one, "value"),
                              .code = errc_from(text_member(one, "code")).value_or(Errc::invalid_value),
                              .reason = text_kept(text_member(one, "reason")),
                              .suggestion = text_kept(text_member(one, "suggestion"))});
    }};

constexpr std::array row_columns{
    column::of<R, &R::number>("n"),
    column::phone<R, &R::payee>("msisdn"),
    column::of<R, &R::amount>("amount"),
    column::of<R, &R::given_payee>("given_msisdn"),
    column::of<R, &R::given_amount>("given_amount"),
    column::of<R, &R::reference>("reference"),
    column::of<R, &R::purpose>("purpose"),
    column::of<R, &R::name>("name"),
    column::of<R, &R::operator_code>("operator"),
    column::of<R, &R::same_as>("same_as"),
    errors_column,
    column::of<R, &R::refused>("refused"),
    column::optional_id<R, &R::rerun_in>("rerun_in"),
    column::party<R, &R::party>("party"),
    column::of<R, &R::bank>("bank"),
    column::of<R, &R::provider>("provider"),
    column::of<R, &R::birth_date>("birth_date"),
};

constexpr std::span<const PgColumn<J>> of_jobs(job_columns);
constexpr std::span<const PgColumn<R>> of_rows(row_columns);

/// "unnest($2::bigint[], $3::text[]) t(n, errors)": the rows as a table. `arrays` gets the parameters.
template <class Row>
std::string as_table(std::span<const PgColumn<Row>> columns, const std::vector<Row>& rows,
                     std::vector<pqxx::binarystring>& arrays) {
  std::string types;
  for (const auto& column : columns) {
    PgArray values(column.type);
    for (const Row& row : rows) column.write(values, row);
    arrays.emplace_back(values.bytes());
    types +=
        (types.empty() ? "$" : ", $") + std::to_string(arrays.size()) + "::" + sql_type(column.type) + "[]";
  }
  return "unnest(" + types + ") t(" + column_names(columns) + ')';
}

}  // namespace

std::string bulk_row_columns() { return column_names(of_rows); }

BulkRows bulk_rows_from(const pqxx::result& found) {
  BulkRows rows;
  rows.rows.reserve(found.size());
  for (const auto& row : found) rows.rows.push_back(read_row(of_rows, row));
  return rows;
}

pqxx::binarystring bulk_row_numbers(const std::vector<std::int64_t>& all) {
  PgArray values(Of::int8);
  for (const auto number : all) values.int8(number);
  return pqxx::binarystring(values.bytes());
}

void write_bulk_job(pqxx::transaction_base& tx, const BulkJob& job) {
  std::vector<pqxx::binarystring> arrays;
  const auto table = as_table(of_jobs, {job}, arrays);
  std::string changes;
  for (const auto& column : job_columns)
    changes += (changes.empty() ? "" : ", ") + std::string(column.name) + " = excluded." + column.name;
  tx.exec_params0("insert into bulk_jobs(" + column_names(of_jobs) + ") select * from " + table +
                      " on conflict (id) do update set " + changes,
                  pqxx::prepare::make_dynamic_params(arrays));
}

std::vector<BulkJob> read_bulk_jobs(pqxx::transaction_base& tx, const std::string& which) {
  std::vector<BulkJob> jobs;
  for (const auto& row : tx.exec("select " + column_names(of_jobs) + " from bulk_jobs where " + which))
    jobs.push_back(read_row(of_jobs, row));
  return jobs;
}

bool is_from_a_backup(pqxx::transaction_base& tx, const BulkJob& job) {
  return !tx.exec_params("select from bulk_portions where job = $1::uuid and last_row is null",
                         to_string(job.id.uuid))
              .empty();
}

std::optional<BulkJob> read_bulk_job(pqxx::transaction_base& tx, BulkId id, bool to_change) {
  auto jobs = read_bulk_jobs(tx, "id = '" + to_string(id.uuid) + "'" + (to_change ? " for update" : ""));
  return jobs.empty() ? std::nullopt : std::optional(std::move(jobs.front()));
}

BulkJob read_original_job(pqxx::transaction_base& tx, BulkJob job) {
  while (auto earlier = job.rerun_of ? read_bulk_job(tx, job.rerun_of) : std::nullopt)
    job = *std::move(earlier);
  return job;
}

BulkFound bulk_refused(Refusal why) { return {.found = {}, .refusals = {std::move(why)}}; }
BulkFound no_bulk_job(pqxx::transaction_base& tx, BulkId id) {
  if (is_archived_id(tx, id.uuid)) return bulk_refused(in_the_archive());
  return bulk_refused(
      {Errc::not_found, input::subject, say_bulk("bulk_no_job", id.text()), say_request("id_form")});
}

std::optional<Account> read_paying_account(pqxx::transaction_base& tx, const BulkJob& job) {
  const auto rows = tx.exec_params("select " + account_columns + " from accounts where id = $1::uuid",
                                   to_string(job.account.uuid));
  return rows.empty() ? std::nullopt : std::optional(account_from_row(rows[0]));
}

std::int64_t funds_for_a_file(pqxx::transaction_base& tx, const Account& payer) {
  const auto plan =
      merchant_plan(read_versions_of(tx, merchant_plan_type.name, payer.id.text()), payer.id, at_any_time);
  return plan ? std::max<std::int64_t>(0, available(payer) - plan->reserve) : available(payer);
}

void insert_bulk_rows(pqxx::transaction_base& tx, const KeepBulkRows& all) {
  std::vector<pqxx::binarystring> arrays;
  const auto table = as_table(of_rows, all.rows, arrays);
  // A portion is stored whole or not at all, so one look at its first row is enough. `on conflict` would
  // look for each row.
  tx.exec_params0(fmt::format(R"(
      insert into bulk_rows(job, {0}) select '{1}'::uuid, t.* from {2}
      where not exists (select from bulk_rows where job = '{1}' and n = {3}))",
                              bulk_row_columns(), to_string(all.job.uuid), table, all.rows.at(0).number),
                  pqxx::prepare::make_dynamic_params(arrays));
}

BulkRows read_bulk_rows(pqxx::transaction_base& tx, const ReadUnsentRows& q) {
  return bulk_rows_from(tx.exec_params("select " + bulk_row_columns() +
                                           " from bulk_rows where job = $1::uuid and n > $2 and errors = '' "
                                           "order by n limit $3",
                                       to_string(q.job.uuid), q.after, q.limit));
}

namespace {
/// Selects `columns` of the rows that have provably paid nothing. `more` goes on after the last condition.
///
/// A payment may have been tried over several operators: each of these settlements must have failed. A break
/// says that somebody claims the opposite.
///
/// A row was never sent if it has neither a settlement nor an open portion. One statement looks at both,
/// because a portion is deleted after its settlements are committed.
pqxx::result select_unpaid(pqxx::transaction_base& tx, const BulkJob& job, const std::string& columns,
                           const std::string& more) {
  const bool stopped_after_approval = job.state == BulkState::STOPPED && !job.approved_by.empty();
  const auto start = bulk_key_start(job.id);
  return tx.exec_params("with ended as (" + rows_with_payment("status in ('FAILED','ROLLED_BACK')") + R"(),
      failed as (
        select n from ended where not exists (
          with recursive tries(id) as (
            select ended.id union all
            select s.id from tries join settlement_transactions s on s.parent = tries.id)
          select from tries join settlement_transactions s using (id)
          where s.status not in ('FAILED','ROLLED_BACK') or s.decline::text = 'compliance' or s.stopped = 'recalled'
             or exists (select from breaks b where b.settlement_id = s.id
                                                  and (b.state = 'open' or b.kind = 'late_success'))))
      select )" + columns + R"( from bulk_rows r
      where job = $1::uuid
        and not exists (select from bulk_portions p where p.job = r.job and p.last_row is null and r.n >= p.first_row)
        and (n in (select n from failed)
             or ((refused or ($4 and errors = '' and not exists (
                    select from bulk_portions p
                    where p.job = r.job and r.n between p.first_row and coalesce(p.last_row, r.n))))
                 and not exists (select from settlement_keys s
                                 where s.caller = $3 and s.idem_key = $2::text || r.n
                                 offset 0))) )" +
                            more,
                        to_string(job.id.uuid), start, job.approved_by, stopped_after_approval);
}
}  // namespace

BulkRows read_bulk_rows(pqxx::transaction_base& tx, const ReadFailedRows& q) {
  const auto job = read_bulk_job(tx, q.job);
  if (!job) return {};
  return bulk_rows_from(select_unpaid(tx, *job, bulk_row_columns(),
                                      "and rerun_in is null and n > " + std::to_string(q.after) +
                                          " order by n limit " + std::to_string(q.limit)));
}

std::vector<std::int64_t> unpaid_bulk_rows(pqxx::transaction_base& tx, const BulkJob& job) {
  std::vector<std::int64_t> numbers;
  for (const auto& row : select_unpaid(tx, job, "n", "")) numbers.push_back(row[0].as<std::int64_t>());
  return numbers;
}

std::int64_t refuse_bulk_rows(pqxx::transaction_base& tx, BulkId job, const std::vector<BulkRow>& refused) {
  if (refused.empty()) return 0;
  std::vector<std::int64_t> places;
  PgArray errors(Of::text);
  for (const BulkRow& row : refused) {
    places.push_back(row.number);
    errors.text(errors_text(row));
  }
  const auto changed = tx.exec_params(
      "update bulk_rows r set errors = t.errors, refused = true from unnest($2::bigint[], $3::text[]) t(n, "
      "errors) "
      "where r.job = $1::uuid and r.n = t.n and r.errors = ''",
      to_string(job.uuid), bulk_row_numbers(places), pqxx::binarystring(errors.bytes()));
  return static_cast<std::int64_t>(changed.affected_rows());
}

// Both sides are grouped by the key. A join might compare each row with each payment, because the server has
// no statistics of a new job.
std::string rows_with_payment(std::string_view condition) {
  return R"(
      select max(n) as n, (array_agg(id) filter (where id is not null))[1] as id from (
        select ($2::text || n) collate "C", n, null::uuid from bulk_rows where job = $1::uuid
        union all
        select idem_key, null, id from settlement_transactions where job = $1::uuid and parent is null and ()" +
         std::string(condition) + ")) keyed(key, n, id) group by key having count(id) > 0";
}
}  // namespace settled
