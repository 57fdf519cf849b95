// Sums by minute, which are kept when a period is sealed. A report adds the rows that they lack, so it is
// exact at any time.
#pragma once
#include "text/time.hpp"

#include <pqxx/transaction_base>

#include <string>

namespace settled {

/// Selects the columns of seal_sums, from `minute` on. `settlements` is a table; those that are open have no
/// minute.
std::string sums_by_minute(const std::string& settlements);
/// The same for the settlements that ended from the first moment and before the second. A group may have
/// several rows.
std::string sums_of_ended(pqxx::transaction_base& tx, Micros from, Micros to);
/// Selects the columns of seal_movements, from `minute` on. `spans` is a table with account_id,
/// version_before and version.
std::string movements_by_minute(const std::string& spans);

void keep_sums_of_period(pqxx::transaction_base& tx, int number);

/// As the SQL of a check: where what is kept differs from the rows.
std::string wrong_kept_sums();
std::string wrong_kept_movements();
}  // namespace settled
