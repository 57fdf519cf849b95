// Writes the decisions of people: few rows, one statement each, in the batch's own transaction.
#pragma once
#include "ledger/state/ledger_batch.hpp"

#include <pqxx/pqxx>

namespace settled {
/// True if this batch has any. Most have none.
bool has_decisions(const LedgerBatch& batch);
void write_decisions(pqxx::transaction_base& tx, const LedgerBatch& batch);
/// Writes the windows and calendars of a new installation, and adds them to `records`.
void write_default_rules(pqxx::transaction_base& tx, Records& records);
}  // namespace settled
