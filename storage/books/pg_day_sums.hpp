// The sums of entries by day. Each seal adds those of its period, so a reader adds up only the entries since
// the last seal.
#pragma once
#include "domain/books/trial_balance.hpp"

#include <pqxx/pqxx>

namespace settled {

/// `sums`: what the pass over the period has added up. Null: its entries are read again.
void keep_day_sums(pqxx::transaction_base& tx, int period, const DaySums* sums);

/// An entry by hand may count for an earlier day than that of its posting.
enum class DayOf : std::uint8_t { posting, figures };
/// All that came before these days stands on the day before them.
DaySums read_day_sums(pqxx::transaction_base& tx, Days days, DayOf day_of);
/// Throws InArchive if the sums do not tell this day from the earlier ones.
void expect_sums_of(pqxx::transaction_base& tx, Date day);
/// As in Closing.
std::string read_figures(pqxx::transaction_base& tx, Date last);

/// Selects the entries of the periods from `first` to `last`. Without a last one, also those that no period
/// has yet.
std::string entries_of_periods(const std::string& first, int last = 0);

// Checks (storage/check/pg_verify.hpp).
std::string day_sums_against_balances();
std::string day_sums_against_entries();

}  // namespace settled
