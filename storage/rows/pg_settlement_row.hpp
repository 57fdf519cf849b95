// The columns of settlements and accounts. The code that inserts, changes, selects and reads a row uses these
// tables.
#pragma once
#include "domain/account.hpp"
#include "domain/settlements/settlement.hpp"
#include "storage/pg/pg_columns.hpp"

namespace settled {

std::span<const PgColumn<Settlement>> columns_of_settlements();
std::span<const PgColumn<Account>> columns_of_accounts();

/// The column list of a select. settlement_from_row reads its rows.
extern const std::string settlement_columns;
inline Settlement settlement_from_row(const pqxx::row& row) {
  return read_row(columns_of_settlements(), row);
}
extern const std::string account_columns;
inline Account account_from_row(const pqxx::row& row) { return read_row(columns_of_accounts(), row); }

}  // namespace settled
