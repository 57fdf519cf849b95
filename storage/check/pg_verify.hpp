// The checks of storage/check/verify.hpp that are written in SQL.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <pqxx/pqxx>

#include <span>
#include <string>

namespace settled {

/// `sql` selects what is wrong as three texts: subject, expected, found. In them, "set:<uuid>", "acc:<uuid>"
/// and "jrn:<uuid>" are shown as TypeIDs.
struct SqlCheck {
  const char* name;
  const char* sql;
};
/// Selects some findings of each rule in a scope (pg_scope.hpp). The fourth column is the number of all its
/// findings, and the fifth its place.
std::string select_findings(std::span<const SqlCheck> rules, const std::string& scope, long most);
/// The rules of the ledger. The running service checks them too, and sends nothing while one is broken.
std::span<const SqlCheck> sql_checks();
/// What only `verify` looks for: a wrong payment in correct books. To stop all other payments would not mend
/// it.
std::span<const SqlCheck> sql_audits();
/// For the session that runs the checks. They read whole tables. If a table was small when it was last
/// analysed (on the first day: never), the server's plan would compare each row with each row.
inline constexpr const char* for_whole_tables = "set enable_nestloop = off";
/// Replaces each "acc:0192f0c1-…" by "acc_01j9…".
std::string with_type_ids(std::string text);

/// The audits of payouts and files. A database from before schema 44 lacks their columns.
std::span<const SqlCheck> sql_payout_audits();
/// From schema 44 to 53, a payment had one return at most.
SqlCheck sql_single_return_audit();

/// Tries, facts, and the tables of the hub, since schema 54.
std::span<const SqlCheck> sql_fact_audits();
/// A payer has got back more than the facts of its payment allow, and no open break says so.
struct OverCredit {
  SettlementId payment;
  std::int64_t given = 0, owed = 0;
};
std::vector<OverCredit> over_credited(pqxx::transaction_base& tx);

/// Seals and kept sums against the rows, since schema 50.
std::span<const SqlCheck> sql_seal_audits();
/// Own transfers, entries by hand and the sums by day, since schema 72.
std::span<const SqlCheck> sql_own_book_audits();
/// Merchants' settlements and netting runs, since schema 76.
std::span<const SqlCheck> sql_settler_audits();
/// 1 if a debit raises the account `a`, and otherwise -1.
extern const char* const sign_of_debit;

}  // namespace settled
