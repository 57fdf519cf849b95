// What has become of the rows of a file: their settlements.
#include "domain/account.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/bulk/pg_bulk_singles.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/catalogue/bulk.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <iterator>
#include <unordered_map>

namespace settled {
namespace {
using Of = PgArray::Of;

/// With the parameters of `rows_with_payment`: the rows that have a problem now.
std::string with_trouble() {
  return "with trouble as (select n from bulk_rows where job = $1::uuid and errors <> '' union select n from "
         "(" +
         rows_with_payment(
             "status in ('FAILED','ROLLED_BACK') or unknown_since is not null or returned > 0") +
         ") paid) ";
}
/// As the index open_settlements has it.
constexpr const char* payment_is_open =
    "status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')";
/// A portion without a process only records a doubt: nothing of it will reach the ledger.
constexpr const char* portions_on_their_way = "select job from bulk_portions where process_start is not null";
/// Cursors from here on are of rows without a problem.
constexpr std::int64_t second_part = 1'000'000'000'000;

std::vector<Text> remarks_on_payees(pqxx::transaction_base& tx, const BulkJob& job) {
  constexpr int most = 20;
  const auto groups = tx.exec_params(R"(
      select array_to_string(array(select unnest(numbers) order by 1 limit 10), ', ') || case when cardinality(numbers) > 10 then ' …' else '' end,
             other_names, count(*) over ()
      from (select array_agg(n) as numbers, min(n) as first, max(same_as) > 0 as repeated,
                   coalesce(min(nullif(lower(name), '')) <> max(lower(name)), false) as other_names
            from bulk_rows where job = $1::uuid and errors = '' and ($2 or name <> '') group by msisdn, party, bank) payees
      where other_names or repeated order by first limit $3)",
                                     to_string(job.id.uuid), job.repeated > 0, most);
  std::vector<Text> remarks;
  for (const auto& one : groups)
    remarks.push_back(one[1].as<bool>() ? say_bulk("bulk_other_names", one[0].c_str())
                                        : say_bulk("bulk_same_amount", one[0].c_str()));
  if (const int more = groups.empty() ? 0 : groups[0][2].as<int>() - most; more > 0)
    remarks.push_back(say_bulk("bulk_more_payees", more));
  return remarks;
}

/// The books cannot know what a restore has lost, so no count of theirs says that a row is unpaid.
Text warning_of_lost_rows(pqxx::transaction_base& tx, const BulkJob& job) {
  return job.ended_at != 0 && is_from_a_backup(tx, job) ? say_bulk("bulk_rows_may_be_paid") : Text();
}

/// The uploader of a payroll may not be the one who has re-run it, and cannot see the re-run.
std::vector<Text> remarks_on_reruns(pqxx::transaction_base& tx, const BulkJob& job) {
  if (job.ended_at == 0) return {};
  const auto reruns = tx.exec_params(R"(
      select id from bulk_jobs where rerun_of = $1 and (state = 'CHECKED' or approved_by <> '') order by id)",
                                     to_string(job.id.uuid));
  std::vector<Text> remarks;
  remarks.reserve(reruns.size());
  for (const auto& row : reruns)
    remarks.push_back(say_bulk("bulk_has_rerun", BulkId{uuid_in(row[0])}.text()));
  return remarks;
}
}  // namespace

BulkView view_bulk_job(pqxx::transaction_base& tx, BulkJob job) {
  BulkView view{.job = std::move(job), .counts = {}, .available = {}};
  view.available.currency = view.job.currency;
  if (const auto payer = read_paying_account(tx, view.job))
    view.available.minor = funds_for_a_file(tx, *payer);
  if (view.job.awaits_people()) {
    const auto paid = rows_paid_singly(tx, view.job);
    view.job.matched = paid.summary();
    view.remarks = remarks_on(paid);
    std::ranges::move(remarks_on_payees(tx, view.job), std::back_inserter(view.remarks));
  }
  const auto warn = [&] { view.job.note = and_also(view.job.note, warning_of_lost_rows(tx, view.job)); };
  if (view.job.approved_by.empty()) {
    warn();
    return view;
  }
  // A payment that goes on over another operator has a parent, which was rolled back and does not count.
  const auto row = tx.exec_params1(R"(
      select count(*) filter (where status not in ('COMPLETED','FAILED','ROLLED_BACK')),
             count(*) filter (where unknown_since is not null),
             count(*) filter (where status = 'COMPLETED' and compensated_by is null and returned < amount),
             count(*) filter (where status in ('FAILED','ROLLED_BACK')) - count(parent) + count(compensated_by) + count(*) filter (where returned = amount),
             coalesce(sum(amount - returned) filter (where status = 'COMPLETED' and compensated_by is null), 0)::bigint,
             coalesce(sum(fee) filter (where status = 'COMPLETED' and compensated_by is null), 0)::bigint,
             count(*) filter (where failure_code = 'cancelled'),
             count(*) filter (where parent is null and failure_code <> 'cancelled'
                                and (attempts > 0 or status in ('EXECUTING','CONFIRMING','COMPLETED'))),
             count(payout) filter (where finalized_at is null)
      from settlement_transactions where job = $1::uuid)",
                                   to_string(view.job.id.uuid));
  view.counts = {.open = row[0].as<std::int64_t>(),
                 .in_doubt = row[1].as<std::int64_t>(),
                 .paid = row[2].as<std::int64_t>(),
                 .failed = row[3].as<std::int64_t>() + view.job.refused,
                 .cancelled = row[6].as<std::int64_t>(),
                 .had_left = row[7].as<std::int64_t>(),
                 .paid_amount = row[4].as<std::int64_t>(),
                 .fee = row[5].as<std::int64_t>(),
                 .at_banks = row[8].as<std::int64_t>()};
  // After a restore, people may have booked the statement line of a row.
  if (view.job.refused > 0 && is_from_a_backup(tx, view.job)) {
    const auto booked = tx.exec_params1(R"(
        select count(*), coalesce(sum(amount), 0)::bigint from bulk_rows
        where job = $1::uuid and refused and errors::jsonb @> '[{"code":"already_resolved"}]')",
                                        to_string(view.job.id.uuid));
    view.counts.paid += booked[0].as<std::int64_t>();
    view.counts.failed -= booked[0].as<std::int64_t>();
    view.counts.paid_amount += booked[1].as<std::int64_t>();
  }
  if (view.counts.paid < view.job.rows) {
    warn();
    view.remarks = remarks_on_reruns(tx, view.job);
  }
  return view;
}

// The portions first: a portion is deleted after its settlements are committed.
OpenBulkPayments read_open_bulk_payments(pqxx::transaction_base& tx, BulkId id) {
  OpenBulkPayments open;
  const auto job = read_bulk_job(tx, id);
  if (!job) return open;
  // Earlier versions did not record who has stopped a job.
  open.stopped_by.client = job->stopped_by.empty() ? std::string(runtime_client) : job->stopped_by;
  open.stopped_by.key = job->stopped_with;
  open.more_may_come =
      !tx.exec_params(std::string(portions_on_their_way) + " and job = $1::uuid", to_string(id.uuid)).empty();
  for (const auto& row : tx.exec_params("select id from settlement_transactions where job = $1::uuid and " +
                                            std::string(payment_is_open) + " order by id",
                                        to_string(id.uuid)))
    open.payments.push_back({uuid_from(row[0].c_str()).value()});
  return open;
}

std::vector<BulkJob> read_stopping_bulk_jobs(pqxx::transaction_base& tx) {
  return read_bulk_jobs(tx, "state = 'STOPPED' and id in (" + std::string(portions_on_their_way) +
                                " union select job from settlement_transactions where " + payment_is_open +
                                ')');
}

namespace {
/// The rows of a page, and the cursor of the next one.
BulkRows rows_of_page(pqxx::transaction_base& tx, const ReadBulkItems& q, std::int64_t& next) {
  const auto job = to_string(q.job.uuid);
  const auto cut = [&](std::vector<BulkRow>& rows, std::int64_t part) {
    if (rows.size() <= static_cast<std::size_t>(q.limit)) return;
    rows.resize(static_cast<std::size_t>(q.limit));
    next = part + rows.back().number;
  };
  if (!q.problems_first) {
    auto page = bulk_rows_from(
        tx.exec_params("select " + bulk_row_columns() +
                           " from bulk_rows where job = $1::uuid and n > $2 order by n limit $3",
                       job, q.after, q.limit + 1));
    cut(page.rows, 0);
    return page;
  }
  const auto key_start = bulk_key_start(q.job);
  BulkRows page;
  if (q.after < second_part) {
    page = bulk_rows_from(
        tx.exec_params(with_trouble() + "select " + bulk_row_columns() +
                           " from bulk_rows where job = $1::uuid and n > $3 and n in (select n from "
                           "trouble) order by n limit $4",
                       job, key_start, q.after, q.limit + 1));
    cut(page.rows, 0);
    if (next != 0) return page;
  }
  auto others = bulk_rows_from(
      tx.exec_params(with_trouble() + "select " + bulk_row_columns() +
                         " from bulk_rows where job = $1::uuid and n > $3 and n not in (select n "
                         "from trouble) order by n limit $4",
                     job, key_start, std::max<std::int64_t>(0, q.after - second_part), q.limit + 1));
  page.rows.insert(page.rows.end(), std::make_move_iterator(others.rows.begin()),
                   std::make_move_iterator(others.rows.end()));
  // A page that ends among the first rows begins the second part again: its cursor is before its first row.
  const auto first_others = page.rows.size() - others.rows.size();
  const auto limit = static_cast<std::size_t>(q.limit);
  if (page.rows.size() > limit) {
    page.rows.resize(limit);
    next = second_part + (limit > first_others ? page.rows.back().number : 0);
  }
  return page;
}

/// The last settlement of each row, by row.
std::unordered_map<std::int64_t, SettlementPtr> payments_of(pqxx::transaction_base& tx, const BulkJob& job,
                                                            const std::vector<BulkRow>& rows) {
  std::unordered_map<std::int64_t, SettlementPtr> payments;
  if (job.approved_by.empty()) return payments;
  PgArray keys(Of::text);
  std::vector<std::int64_t> places;
  for (const BulkRow& row : rows) {
    keys.text(bulk_key(job.id, row.number));
    places.push_back(row.number);
  }
  std::unordered_map<Uuid, std::int64_t> tried;  // rows whose payment may have gone on over another operator
  const auto note = [&](const pqxx::row& found, std::int64_t row) {
    SettlementPtr payment(settlement_from_row(found));
    if (payment->status == Status::ROLLED_BACK) tried.emplace(payment->id.uuid, row);
    payments.insert_or_assign(row, std::move(payment));
  };
  for (const auto& found : tx.exec_params(
           "select s.*, wanted.n as bulk_row from (select unnest($2::text[]) as key, unnest($3::bigint[]) as "
           "n) "
           "wanted, lateral (select " +
               settlement_columns +
               " from settlement_transactions where id = (select id from settlement_keys where caller = $1 "
               "and idem_key = wanted.key) limit 1) s",
           job.approved_by, pqxx::binarystring(keys.bytes()), bulk_row_numbers(places)))
    note(found, found["bulk_row"].as<std::int64_t>());
  while (!tried.empty()) {
    PgArray parents(Of::uuid);
    for (const auto& [id, row] : tried) parents.uuid(id);
    const auto before = std::exchange(tried, {});
    for (const auto& found : tx.exec_params(
             "select " + settlement_columns + " from settlement_transactions where parent = any($1::uuid[])",
             pqxx::binarystring(parents.bytes())))
      note(found, before.at(uuid_from(found["parent"].c_str()).value()));
  }
  return payments;
}

/// The fee of a quote is recorded only in the timeline. A payment may have had several quotes, so the event
/// must name the transfer that has paid.
void add_payee_fees(pqxx::transaction_base& tx, std::vector<BulkItem>& items) {
  PgArray ids(Of::uuid), references(Of::text);
  std::vector<BulkItem*> paid_outside;
  for (BulkItem& item : items) {
    if (item.row.operator_code == in_house || item.status() != BulkItemStatus::COMPLETED) continue;
    ids.uuid(item.payment.value()->id.uuid);
    references.text(item.payment.value()->bank_reference);
    paid_outside.push_back(&item);
  }
  if (paid_outside.empty()) return;
  for (const auto& row :
       tx.exec_params(R"(
         select t.place, e.fee from unnest($1::uuid[], $2::text[]) with ordinality t(id, reference, place),
         lateral (select payload::json ->> 'payee_fee' as fee from events
                  where subject = t.id and payload like '%"payee_fee":%'
                    and payload::json ->> 'bank_reference' = t.reference
                  order by seq desc limit 1) e)",
                      pqxx::binarystring(ids.bytes()), pqxx::binarystring(references.bytes())))
    paid_outside.at(row[0].as<std::size_t>() - 1)->payee_fee = row[1].c_str();
}
}  // namespace

BulkItemPage read_bulk_items(pqxx::transaction_base& tx, const ReadBulkItems& q) {
  BulkItemPage page;
  page.job = read_bulk_job(tx, q.job);
  if (!page.job) return page;
  page.job->note = warning_of_lost_rows(tx, *page.job);  // no other note concerns each row
  auto rows = rows_of_page(tx, q, page.next);
  const auto payments = payments_of(tx, *page.job, rows.rows);
  for (BulkRow& row : rows.rows) {
    const auto payment = payments.find(row.number);
    page.items.push_back(
        {.row = std::move(row),
         .payment = payment == payments.end() ? std::nullopt : std::optional(payment->second)});
  }
  add_payee_fees(tx, page.items);
  return page;
}
}  // namespace settled
