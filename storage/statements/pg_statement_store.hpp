// The store of statements in PostgreSQL.
#pragma once
#include "domain/reconciliation/statement_store.hpp"
#include "storage/database_url.hpp"

namespace settled {

/// Opens a session, or throws.
std::unique_ptr<StatementStore> open_pg_statement_store(const DatabaseUrl& database_url);

}  // namespace settled
