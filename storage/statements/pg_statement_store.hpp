// The store of statements in PostgreSQL.
#pragma once
#include "domain/reconciliation/statement_store.hpp"

namespace settled {

/// Opens a session, or throws. With an `owner`, each transaction fails if another process owns the ledger.
std::unique_ptr<StatementStore> open_pg_statement_store(const std::string& database_url,
                                                        std::string owner = {});

}  // namespace settled
