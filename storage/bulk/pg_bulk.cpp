#include "storage/bulk/pg_bulk.hpp"

#include "domain/access/departure.hpp"
#include "storage/bulk/pg_bulk_check.hpp"
#include "storage/bulk/pg_bulk_decisions.hpp"
#include "storage/bulk/pg_bulk_events.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/bulk/pg_bulk_singles.hpp"
#include "storage/bulk/pg_bulk_twins.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/catalogue/bulk.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {

// The file is checked.

BulkFound answer(pqxx::work& tx, const BeginBulk& q) { return begin_bulk_check(tx, q); }
PayeesFound answer(pqxx::work& tx, const FindPayees& q) { return find_bulk_payees(tx, q); }
Count answer(pqxx::work& tx, const KeepBulkRows& q) { return keep_bulk_rows(tx, q); }
Count answer(pqxx::work& tx, const DropBulk& q) { return drop_bulk_job(tx, q); }
BulkFound answer(pqxx::work& tx, const EndBulkCheck& q) { return end_bulk_check(tx, q); }

BulkFound answer(pqxx::work& tx, const ChangeBulk& q) { return change_bulk_job(tx, q); }

// The job is paid.

BulkPage answer(pqxx::work& tx, const ReadRunningBulks& q) {
  if (q.at_start) {
    for (const BulkJob& job : read_bulk_jobs(tx, "state = 'CHECKING' and file_size = 0"))
      answer(tx, DropBulk{job.id});
    tx.exec_params0("delete from bulk_portions where process_start <> $1", q.process_start);
  }
  const Records people = read_people_of_drafts(tx);
  for (const BulkJob& draft : read_bulk_jobs(tx, "state in ('DRAFT','CHECKED') order by id"))
    if (const auto left = requester_has_left(people, draft);
        left || std::max(draft.uploaded_at, draft.choices.pay_at) < q.drafts_before)
      answer(tx, ChangeBulk{.job = draft.id,
                            .step = BulkStep::stop,
                            .caller = std::string(runtime_client),
                            .note = left ? left->detail : say_bulk("bulk_never_approved")});
  // Any row may have been paid after the backup was made, also by a re-run that the backup has lost.
  if (q.restored)
    tx.exec0(R"(
        insert into bulk_portions(job, first_row) select id, 0 from bulk_jobs
        where state <> 'REFUSED' and id not in (select job from bulk_portions where last_row is null))");
  BulkPage page;
  for (BulkJob& job : read_bulk_jobs(tx, "state in ('APPROVED','RUNNING') order by id"))
    if (q.restored)
      answer(tx, ChangeBulk{.job = job.id, .step = BulkStep::pause, .note = say_bulk("bulk_restored")});
    else
      page.items.push_back({.job = std::move(job), .counts = {}, .available = {}});
  for (BulkJob& job : read_bulk_jobs(tx, "state = 'CHECKING' and file_size > 0 order by id"))
    page.items.push_back({.job = std::move(job), .counts = {}, .available = {}});
  for (BulkJob& job : read_stopping_bulk_jobs(tx))
    page.items.push_back({.job = std::move(job), .counts = {}, .available = {}});
  return page;
}

/// A row keeps its number in each re-run.
BulkRows answer(pqxx::work& tx, const ReadUnsentRows& q) {
  BulkRows read = read_bulk_rows(tx, q);
  if (read.rows.empty()) return read;
  std::map<std::int64_t, SettlementId> last_tries;
  for (const auto& row :
       tx.exec_params(R"(
      with recursive earlier(id, approved_by, rerun_of, age) as (
        select id, approved_by, rerun_of, 0 from bulk_jobs where id = $1::uuid union all
        select j.id, j.approved_by, j.rerun_of, age + 1 from earlier join bulk_jobs j on j.id = earlier.rerun_of)
      select r.n, k.id from earlier e join bulk_rows r on r.job = $1::uuid and r.n between $2 and $3,
        lateral (select id from settlement_keys where caller = e.approved_by
                   and idem_key = ('bulk ' || type_id('blk', e.id) || ' ' || r.n) collate "C" offset 0) k
      where e.age > 0 order by e.age)",
                      to_string(q.job.uuid), read.rows.front().number, read.rows.back().number))
    last_tries.emplace(row[0].as<std::int64_t>(), SettlementId{uuid_in(row[1])});
  for (BulkRow& row : read.rows)
    if (const auto last = last_tries.find(row.number); last != last_tries.end())
      row.earlier_try = last->second;
  return read;
}

BulkRows answer(pqxx::work& tx, const ReadFailedRows& q) { return read_bulk_rows(tx, q); }

PaidRowsLeftOut answer(pqxx::work& tx, const LeaveOutPaidRows& q) {
  // The comparison sees at least the events that were committed before it.
  const auto last_event =
      tx.exec1("select coalesce(min(last_seq), 0) from ledger_writers")[0].as<std::int64_t>();
  if (auto job = read_bulk_job(tx, q.job, true)) leave_out_rows_paid_singly(tx, *job);
  return {last_event};
}

BulkPortionBegun answer(pqxx::work& tx, const BeginBulkPortion& q) {
  const auto begun = tx.exec_params(R"(
      insert into bulk_portions(job, first_row, last_row, process_start)
      select id, $2, $3, $4 from bulk_jobs where id = $1::uuid and state = 'RUNNING' for share
      returning id)",
                                    to_string(q.job.uuid), q.first_row, q.last_row, q.process_start);
  return {begun.empty() ? 0 : begun[0][0].as<std::int64_t>()};
}

BulkFound answer(pqxx::work& tx, const KeepBulkPortion& q) {
  auto job = read_bulk_job(tx, q.job, true);
  if (!job) return no_bulk_job(tx, q.job);
  tx.exec_params0("delete from bulk_portions where id = $1", q.portion);
  job->refused += refuse_bulk_rows(tx, q.job, q.refused);
  job->last_row = std::max(job->last_row, q.last_row);
  write_bulk_job(tx, *job);
  return {.found = BulkView{.job = std::move(*job), .counts = {}, .available = {}}, .refusals = {}};
}

OpenBulkPayments answer(pqxx::work& tx, const ReadOpenBulkPayments& q) {
  return read_open_bulk_payments(tx, q.job);
}

BulkEvents answer(pqxx::work& tx, const ReadBulkEvents&) { return read_bulk_events(tx); }

// Questions.

/// To count the payments of a job reads them all. For a client that asks five times a second, that would cost
/// as much as to pay them.
class JobViews {
 public:
  BulkFound answer(pqxx::work& tx, const ReadBulk& q) {
    using namespace std::chrono_literals;
    auto job = read_bulk_job(tx, q.job);
    if (!job || !job->shown()) return no_bulk_job(tx, q.job);
    if (job->awaits_people()) job->twins = twins_of(tx, *job);

    const auto began = Steady::now();
    const bool may_lag = q.to_show && job->state == BulkState::RUNNING && job->last_row >= large_job_rows;
    std::erase_if(recent_, [&](const auto& one) {
      return one.second.until < began || (one.first == q.job && !may_lag);
    });
    if (const auto known = recent_.find(q.job); known != recent_.end())
      return {.found = known->second.view, .refusals = {}};
    auto view = view_bulk_job(tx, std::move(*job));
    if (may_lag)
      recent_[q.job] = {view, began + std::min<Steady::duration>(40 * (Steady::now() - began), 2s)};
    return {.found = std::move(view), .refusals = {}};
  }

 private:
  using Steady = std::chrono::steady_clock;
  static constexpr std::int64_t large_job_rows = 10'000;
  struct Counted {
    BulkView view;
    Steady::time_point until;
  };
  std::map<BulkId, Counted> recent_;
};

/// Enough for the outcome: each count is 0 or 1, and an index has the few rows that decide it.
BulkCounts rough_counts(pqxx::work& tx, const BulkJob& job) {
  if (job.approved_by.empty()) return {};
  const auto row = tx.exec_params1(R"(
      with open as materialized (
        select job, unknown_since from settlement_transactions where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING'))
      select exists (select from open where job = $1)::int, exists (select from open where job = $1 and unknown_since is not null)::int,
        exists (select from settlement_transactions where job = $1 and status = 'COMPLETED' and compensated_by is null and returned < amount)::int,
        exists (select from settlement_transactions s
                where job = $1 and (status in ('FAILED','ROLLED_BACK') or compensated_by is not null or returned <> 0)
                  and not exists (select from settlement_transactions next where next.parent = s.id and next.job = s.job offset 0))::int)",
                                   to_string(job.id.uuid));
  return {.open = row[0].as<int>(),
          .in_doubt = row[1].as<int>(),
          .paid = row[2].as<int>(),
          .failed = row[3].as<int>() + job.refused};
}

BulkPage answer(pqxx::work& tx, const ListBulks& q) {
  tx.exec0("set local enable_seqscan = off; set local enable_bitmapscan = off; set local jit = off");
  const auto read = [&](Uuid before, int most) {
    std::vector<BulkView> jobs;
    for (BulkJob& job : read_bulk_jobs(
             tx, "(state <> 'CHECKING' or announced) and " + in_period("uploaded_at", q.filter.created) +
                     (q.uploaded_for.empty() ? " and (state <> 'DRAFT' or uploaded_for = '')"
                                             : " and uploaded_for = " + tx.quote(q.uploaded_for)) +
                     (before ? " and id < '" + to_string(before) + "'" : "") + " order by id desc limit " +
                     std::to_string(most))) {
      const auto counts = rough_counts(tx, job);
      BulkView& one = jobs.emplace_back(BulkView{.job = std::move(job), .counts = counts, .available = {}});
      if (one.job.ended_at == 0) one.further_signatures = further_signatures(tx, one.job.id);
    }
    return jobs;
  };
  BulkPage page;
  page.next = fill_page(
      page.items, q.before, q.limit, read, [](const BulkView& one) { return one.job.id.uuid; },
      [&](const BulkView& one) { return q.filter.takes(outcome_of(one.job, one.counts)); });
  return page;
}

BulkItemPage answer(pqxx::work& tx, const ReadBulkItems& q) {
  auto page = read_bulk_items(tx, q);
  if (!page.job && is_archived_id(tx, q.job.uuid)) throw InArchive();
  return page;
}

PgPolicy bulk_policy(const ListBulks& q) { return q.after_changes ? pg_policy::long_read : pg_policy::list; }
// Payments follow from what a job reads, so that needs the standby, too.
PgPolicy bulk_policy(const auto&) { return pg_policy::repeatable_write; }
}  // namespace

BulkStoreActor::behavior_type pg_bulk(DatabaseUrl database_url) {
  return database_actor<BulkStoreActor>(
      ActorSession(std::move(database_url)),
      [views = std::make_shared<JobViews>()]<class Question>(ActorSession& session, const Question& q) {
        return answer_in(session, bulk_policy(q), [&](pqxx::work& tx) {
          if constexpr (std::is_same_v<Question, ReadBulk>)
            return views->answer(tx, q);
          else
            return answer(tx, q);
        });
      });
}
}  // namespace settled
