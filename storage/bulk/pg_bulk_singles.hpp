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

/// Returns the unsent rows that have such a payment, in the order of the file. The payments count from
/// `repeats_count_from`. But if the approver has allowed such rows, only the payments since that approval
/// count, for the file and for its re-runs.
std::vector<RowPaidSingly> rows_paid_singly(pqxx::transaction_base& tx, const BulkJob& job);

/// Marks those rows as failed, so that they are not sent. REQUIRES: the job is approved, and locked.
void leave_out_rows_paid_singly(pqxx::transaction_base& tx, BulkJob& job);

/// Returns sentences that name those rows to the uploader and the approver of a draft.
std::vector<Text> remarks_on_rows_paid_singly(pqxx::transaction_base& tx, const BulkJob& draft);

}  // namespace settled
