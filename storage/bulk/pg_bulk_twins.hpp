// Finds the files that pay the same as a file, so that no payroll is paid twice unseen.
#pragma once
#include "domain/bulk/bulk.hpp"

#include <pqxx/transaction_base>

#include <vector>

namespace settled {

/// Salaries are the same each month, so a payment that is older than this says nothing about a row.
inline constexpr int repeat_days = 10;

/// Returns the time from which other payments are compared with a file. That is `repeat_days` before its
/// first draft was uploaded, so that neither a correction nor a late approval hides a payment.
Micros repeats_count_from(pqxx::transaction_base& tx, const BulkJob& original);

/// The approved files that have paid rows of this one since ten days before its upload, or still may pay
/// them. Two rows pay the same if number and amount are equal, and also the paying account or else the
/// reference. A row that has provably paid nothing does not count.
std::vector<BulkJob::Twin> twins_of(pqxx::transaction_base& tx, const BulkJob& job);

/// The older drafts of the same account of which this file is evidently the correction: it has more than half
/// of their payments. If both have the same name, the amount of a payment with a reference may differ. A
/// draft without errors that pays exactly the same is not among them, because it may be due once more.
std::vector<BulkJob> drafts_corrected_by(pqxx::transaction_base& tx, const BulkJob& job);

}  // namespace settled
