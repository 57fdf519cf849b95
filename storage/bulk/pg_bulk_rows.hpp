// The tables of files of payments: jobs, rows, and the settlements that the rows have become.
#pragma once
#include "domain/account.hpp"
#include "messages/bulk.hpp"

#include <pqxx/binarystring>
#include <pqxx/result>
#include <pqxx/transaction_base>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// Returns SQL for the number `n` and the payment `id` of each row of the job $1 whose first payment meets
/// the condition. $2 is the beginning of the job's keys.
std::string rows_with_payment(std::string_view condition);

/// Inserts or replaces the whole row of a job.
void write_bulk_job(pqxx::transaction_base& tx, const BulkJob& job);
/// With `to_change`, other transactions wait until this one has ended.
std::optional<BulkJob> read_bulk_job(pqxx::transaction_base& tx, BulkId id, bool to_change = false);
/// The jobs that match a condition in SQL, such as "state = 'CHECKED' order by id".
std::vector<BulkJob> read_bulk_jobs(pqxx::transaction_base& tx, const std::string& which);
/// Returns the job itself, or for a re-run the uploaded file whose rows it sends again.
BulkJob read_original_job(pqxx::transaction_base& tx, BulkJob job);
/// Since the backup, it may have paid any row, or have been stopped and replaced.
bool is_from_a_backup(pqxx::transaction_base& tx, const BulkJob& job);

BulkFound bulk_refused(Refusal why);
BulkFound no_bulk_job(pqxx::transaction_base& tx, BulkId id);
std::optional<Account> read_paying_account(pqxx::transaction_base& tx, const BulkJob& job);
/// Without the reserve of a merchant's plan.
std::int64_t funds_for_a_file(pqxx::transaction_base& tx, const Account& payer);

/// The column list of a select from bulk_rows, and its rows.
std::string bulk_row_columns();
BulkRows bulk_rows_from(const pqxx::result& found);
/// A parameter for $1::bigint[].
pqxx::binarystring bulk_row_numbers(const std::vector<std::int64_t>& rows);

/// Rows that are there already stay as they are.
void insert_bulk_rows(pqxx::transaction_base& tx, const KeepBulkRows& rows);
BulkRows read_bulk_rows(pqxx::transaction_base& tx, const ReadUnsentRows& question);
BulkRows read_bulk_rows(pqxx::transaction_base& tx, const ReadFailedRows& question);
/// The numbers of all rows of an approved job that have provably paid nothing, and never will in this job.
std::vector<std::int64_t> unpaid_bulk_rows(pqxx::transaction_base& tx, const BulkJob& job);
/// Notes why the ledger refused these rows. Returns how many were not noted before.
std::int64_t refuse_bulk_rows(pqxx::transaction_base& tx, BulkId job, const std::vector<BulkRow>& refused);

// storage/bulk/pg_bulk_items.cpp: what has become of the rows.

/// The job with what has become of its rows, and what its account can pay.
BulkView view_bulk_job(pqxx::transaction_base& tx, BulkJob job);
OpenBulkPayments read_open_bulk_payments(pqxx::transaction_base& tx, BulkId job);
/// The stopped jobs for which that finds something.
std::vector<BulkJob> read_stopping_bulk_jobs(pqxx::transaction_base& tx);
BulkItemPage read_bulk_items(pqxx::transaction_base& tx, const ReadBulkItems& question);

}  // namespace settled
