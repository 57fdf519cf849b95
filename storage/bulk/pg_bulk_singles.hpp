// Compares the rows of a payroll with the single payments of its account. A single payment is a disbursement,
// a transfer or a payout that belongs to no payroll.
#pragma once
#include "domain/bulk/bulk.hpp"

#include <pqxx/transaction_base>

#include <vector>

namespace settled {

/// A single payment has paid this row, or may still pay it. It has the row's amount, and either its payee or
/// a reference that no other row of the file has.
struct RowPaidSingly {
  std::int64_t row = 0;
  SettlementId payment;
};

struct RowsPaidSingly {
  std::vector<RowPaidSingly> rows = {};  // in the order of the file
  SettlementId newest_payment = {};      // of all that match a row, also if another one stands for that row

  BulkJob::MatchedRows summary() const { return {std::ssize(rows), newest_payment}; }
};

/// Returns the unsent rows that have such a payment. The payments count from `repeats_count_from`, but not
/// those that the approver of the file, or of the file that it re-runs, has allowed.
RowsPaidSingly rows_paid_singly(pqxx::transaction_base& tx, const BulkJob& job);

/// Marks those rows as failed, so that they are not sent. REQUIRES: the job is approved, and locked.
void leave_out_rows_paid_singly(pqxx::transaction_base& tx, BulkJob& job);

/// Returns sentences that name those rows to the uploader and the approver of a draft.
std::vector<Text> remarks_on(const RowsPaidSingly& paid);

}  // namespace settled
