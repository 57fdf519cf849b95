// The rows of lists, customers and ceilings, for the ledger writer.
#pragma once

#include "ledger/commit/ledger_store.hpp"
#include "storage/pg/pg_copy.hpp"

#include <pqxx/pqxx>

namespace settled {

/// REQUIRES: the snapshot has its records, and `tx` is a transaction of this session.
void read_compliance(pqxx::transaction_base& tx, pg_conn* session, LedgerSnapshot& snapshot);
void write_compliance(pqxx::transaction_base& tx, const LedgerBatch& batch);

}  // namespace settled
