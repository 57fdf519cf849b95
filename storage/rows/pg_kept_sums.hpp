// Sums by minute and by day, which are kept when a period is sealed. A report adds the rows that they lack,
// so it is exact at any time.
#pragma once
#include "text/time.hpp"

#include <pqxx/transaction_base>

#include <string>

namespace settled {

/// Selects the columns of seal_sums. `settlements` is a table.
std::string sums_by_minute(const std::string& settlements);
enum class SumsBy : std::uint8_t { end, creation };
/// The same for all settlements whose time is from the first moment and before the second; 0: no end. A group
/// may have several rows. REQUIRES: `tx` has one snapshot, or nothing is sealed meanwhile.
std::string sums_between(pqxx::transaction_base& tx, SumsBy by, Micros from, Micros to);
/// False before the first seal, and while sealing is far behind.
bool sums_are_up_to_date(pqxx::transaction_base& tx);
/// Selects the columns of seal_movements, from `minute` on. `spans` is a table with account_id,
/// version_before and version.
std::string movements_by_minute(const std::string& spans);

/// `settlements` selects some whose state will never change.
void keep_sums(pqxx::transaction_base& tx, const std::string& settlements);
/// Keeps the sums of the merchants' settlements among `settlements`, which leave for the archive. Reports
/// take them out of the volume.
void keep_merchant_sums(pqxx::transaction_base& tx, const std::string& settlements);
/// `ended` selects the settlements that became COMPLETED or FAILED in it. Empty: its events say which.
void keep_sums_of_period(pqxx::transaction_base& tx, int number, const std::string& ended);

/// As the SQL of a check: where what is kept differs from the rows.
std::string wrong_kept_sums();
std::string wrong_day_sums();
std::string wrong_kept_movements();
}  // namespace settled
