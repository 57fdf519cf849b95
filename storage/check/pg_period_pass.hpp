// Proves a period in one pass: its rows are read once, and the rules, the chain of events and the tree of the
// seal are computed from that reading (docs/decisions/history.md).
//
// The pass can only say "right". It may be stricter than the rules of pg_verify.hpp, and never milder. If it
// has a doubt, those rules decide, and name the fault.
#pragma once
#include "domain/books/trial_balance.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/transaction_base>

#include <optional>
#include <string>

namespace settled {

/// They keep a pass below 100 MB.
inline constexpr std::size_t events_of_pass_max = 70'000, accounts_of_pass_max = 200'000;

struct ProvedPeriod {
  std::string root;   // of its seal
  std::string ended;  // selects the settlements that became COMPLETED or FAILED in it
  DaySums sums;
};

/// Nothing: a rule may be broken, or the period is too large for memory.
/// REQUIRES: `tx` is a transaction of `db` with one snapshot, which has this period.
std::optional<ProvedPeriod> pass_over_period(pqxx::transaction_base& tx, const PgConnection& db, int number,
                                             int seal_form);

}  // namespace settled
