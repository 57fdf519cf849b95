// Writes a LedgerBatch with a fixed number of prepared statements, whatever the batch's size.
#pragma once
#include "ledger/state/ledger_batch.hpp"
#include "storage/pg/pg_connect.hpp"

#include <cstdint>

namespace settled {
/// Writes the rows that do not depend on another commit, in a transaction that stays open. Throws what
/// libpqxx throws. The transaction has ended then.
void write_batch_ahead(PgConnection& db, const LedgerBatch& batch, int writer, std::int64_t epoch);
/// Writes all or nothing. Throws Fenced if this writer's epoch has passed, or if the last recorded batch is
/// not the one before this. Throws std::logic_error if a row was not in the state that the book expected.
/// Also throws what libpqxx throws. `ahead`: write_batch_ahead has written the first rows, and its
/// transaction is open.
void write_batch(PgConnection& db, const LedgerBatch& batch, int writer, std::int64_t epoch, bool ahead);
}  // namespace settled
