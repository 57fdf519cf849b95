// What a seal signs: the events and entries of its period, and the payments that have ended in it, each as a
// line of text. ⚠ Seals that exist depend on each byte of these lines.
#pragma once
#include "security/evidence/evidence_writer.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// Its signed line. Empty: there is no such seal.
std::string line_of_seal(pqxx::transaction_base& tx, int number);

// REQUIRES: `tx` is a transaction of `db`.

void sign_period(pqxx::transaction_base& tx, const PgConnection& db, int number, const SealKey& key);
/// Empty: the period is as it was signed, or is not sealed yet. Whose key it is does not matter here.
std::string fault_of_seal(pqxx::transaction_base& tx, const PgConnection& db, int number);

/// Writes these periods with their seals. `shows` gets the id that a record is about.
void write_periods(pqxx::transaction_base& tx, const PgConnection& db, const std::vector<int>& numbers,
                   EvidenceWriter& out, const std::function<bool(std::string_view id)>& shows);
/// Writes what `select` finds as rows of `name`, after the names of its columns. Returns how many.
std::int64_t write_rows(pqxx::transaction_base& tx, const PgConnection& db, const std::string& name,
                        const std::string& select, EvidenceWriter& out);
}  // namespace settled
