#include "storage/bulk/pg_bulk_twins.hpp"

#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "text/time.hpp"

#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
/// Counts the good rows of `job` for which `other` has a good row for the same payee. `same` is a further
/// condition about the rows `ours` and `theirs`. The rows `left_out` of `other` do not count.
std::int64_t rows_in_both(pqxx::transaction_base& tx, BulkId job, BulkId other, const std::string& same,
                          const std::vector<std::int64_t>& left_out = {}) {
  // The server may have no statistics of a new file yet, and would take its rows for a few.
  tx.exec0("set local enable_nestloop = off");
  const auto counted =
      tx.exec_params1(R"(
      select count(*) from bulk_rows ours where job = $1::uuid and errors = '' and exists (
        select from bulk_rows theirs
        where theirs.job = $2::uuid and theirs.errors = ''
          and coalesce(theirs.msisdn, 0) = coalesce(ours.msisdn, 0)
          and coalesce(theirs.party, '') = coalesce(ours.party, '')
          and not exists (select from unnest($3::bigint[]) left_out(n) where left_out.n = theirs.n)
          and )" + same + ')',
                      to_string(job.uuid), to_string(other.uuid), bulk_row_numbers(left_out));
  tx.exec0("set local enable_nestloop to default");
  return counted[0].as<std::int64_t>();
}

constexpr const char* same_amount = "theirs.amount = ours.amount";
constexpr const char* references_agree = "theirs.reference = ours.reference and ours.reference <> ''";

bool has_references(pqxx::transaction_base& tx, BulkId job) {
  return !tx.exec_params("select from bulk_rows where job = $1::uuid and reference <> '' limit 1",
                         to_string(job.uuid))
              .empty();
}
}  // namespace

Micros repeats_count_from(pqxx::transaction_base& tx, const BulkJob& original) {
  const auto first = tx.exec_params1(R"(
      with recursive drafts(replaces, uploaded_at) as (
        select $1::uuid, $2::timestamptz
        union select j.replaces, j.uploaded_at from drafts d join bulk_jobs j on j.id = d.replaces)
      select min(uploaded_at) from drafts)",
                                     to_string(original.replaces.uuid), rfc3339(original.uploaded_at));
  return micros_from(first[0].c_str()) - repeat_days * one_day;
}

std::vector<BulkJob::Twin> twins_of(pqxx::transaction_base& tx, const BulkJob& job) {
  const BulkJob original = read_original_job(tx, job);
  auto candidates = "approved_by <> '' and currency = " + tx.quote(std::string(job.currency.code())) +
                    " and (ended_at is null or ended_at > " +
                    tx.quote(rfc3339(repeats_count_from(tx, original))) + ')';
  if (!has_references(tx, job.id)) candidates += " and account = '" + to_string(job.account.uuid) + '\'';
  const auto also_references = std::string(same_amount) + " and " + references_agree;
  auto twins = job.rerun_of ? std::vector<BulkJob::Twin>() : lost_twins_of(tx, job);
  for (const BulkJob& other : read_bulk_jobs(tx, candidates + " order by id")) {
    // The approval of the original has decided about its own rows, and about all files before it.
    if (job.rerun_of &&
        (other.approved_at <= original.approved_at || read_original_job(tx, other).id == original.id))
      continue;
    const std::string same = other.account == job.account ? same_amount : also_references;
    auto rows = rows_in_both(tx, job.id, other.id, same);
    if (rows == 0) continue;
    if (const auto unpaid = unpaid_bulk_rows(tx, other); !unpaid.empty())
      rows = rows_in_both(tx, job.id, other.id, same, unpaid);
    // The backup has this file, but not all that it has sent.
    if (const auto lost = std::ranges::find(twins, other.id, &BulkJob::Twin::job); lost != twins.end())
      *lost = {other.id, std::max(rows, lost->rows)};
    else if (rows > 0)
      twins.push_back({other.id, rows});
  }
  std::stable_sort(twins.begin(), twins.end(),
                   [](const BulkJob::Twin& a, const BulkJob::Twin& b) { return a.rows > b.rows; });
  return twins;
}

std::vector<BulkJob> drafts_corrected_by(pqxx::transaction_base& tx, const BulkJob& job) {
  if (job.rerun_of) return {};
  auto drafts = read_bulk_jobs(tx, "state = 'CHECKED' and rerun_of is null and account = '" +
                                       to_string(job.account.uuid) + "' and id < '" + to_string(job.id.uuid) +
                                       "' and uploaded_at > now() - interval '" +
                                       std::to_string(repeat_days) + " days' order by id for update");
  std::erase_if(drafts, [&](const BulkJob& draft) {
    const auto due = [&](const BulkJob& one) {
      return std::max(one.choices.pay_at, job.approved_at) / one_day;
    };
    if (due(draft) != due(job)) return true;  // the payroll of another day
    auto shared = rows_in_both(tx, draft.id, job.id, same_amount);
    if (draft.wrong == 0 && shared == draft.payments() && shared == job.payments()) return true;
    if (!job.file_name.empty() && draft.file_name == job.file_name)
      shared = std::max(shared, rows_in_both(tx, draft.id, job.id, references_agree));
    return 2 * shared <= draft.payments();
  });
  return drafts;
}
}  // namespace settled
