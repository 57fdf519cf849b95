// The part of the ledger that the rules of pg_verify.hpp see. A scope is a WITH list. That of a period hides
// each large table behind its own rows, so that one text of a rule serves for a period and for the whole.
//
// Each scope has these names as well:
//   spans             each account with its version and balance before and after the entries of the scope
//   chain_start       the event before its first one
//   their_events      all events of its settlements, also those of other periods
//   booked_elsewhere  its settlements whose entries another period has
//   their_followers   the settlements whose parent it has
//   own_seals         those that end in it
//   all_settlements   to look up one row
//   accounts_now      all accounts, if it has all open settlements; otherwise none
#pragma once
#include <pqxx/transaction_base>

#include <string>

namespace settled {

/// All that is not archived. It also has `last_archived`, the highest id that may be. It takes the schema of
/// any release.
std::string whole_ledger(pqxx::transaction_base& tx);

// These two hold for the snapshot of `tx` only, and choose how the server reads until its end.

/// REQUIRES: there is this period.
std::string scope_of_period(pqxx::transaction_base& tx, int number);
/// What came after the last period, and all that is open.
std::string scope_of_present(pqxx::transaction_base& tx);

/// A backup of an older release is checked without migrations. Returns `journal_entries` and `breaks` with
/// the columns of migration 81 that the checks read, for SQL's `with`. For today's schema the text is empty.
std::string tables_of_older_schema(pqxx::transaction_base& tx);

}  // namespace settled
