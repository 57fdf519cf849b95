#pragma once
#include <pqxx/pqxx>

#include <string>

namespace settled {

/// Runs a query as a prepared statement of the session, so that PostgreSQL can keep its plan. Use it for a
/// query that runs often and takes longer to plan than to run. REQUIRES: `name` always has this `sql`.
pqxx::result exec_planned_once(pqxx::transaction_base& tx, const std::string& name, const std::string& sql,
                               const auto&... values) {
  tx.conn().prepare(name, sql);
  return tx.exec_prepared(name, values...);
}

}  // namespace settled
