// What a seal signs: the events and entries of its period, and the payments that have ended in it, each as a
// line of text. ⚠ Seals that exist depend on each byte of these lines.
#pragma once
#include "security/evidence/evidence_writer.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// In the order in which a seal has them.
enum class SealedKind : std::uint8_t { event, payment, entry };
/// A record is the name, a tab, and the columns as COPY writes them.
struct SealedRecords {
  std::string name, columns, from;
  std::string select() const { return "select " + columns + " from " + from; }
};
/// Those of the period with this number and these events.
SealedRecords sealed_records(SealedKind kind, int number, std::int64_t after, std::int64_t last, int form);

/// Its signed line. Empty: there is no such seal.
std::string line_of_seal(pqxx::transaction_base& tx, int number);
void sign_period(pqxx::transaction_base& tx, int number, const std::string& root, const SealKey& key);

// REQUIRES: `tx` is a transaction of `db`.

std::string root_of_period(pqxx::transaction_base& tx, const PgConnection& db, int number);
/// Empty: the period is as it was signed, or is not sealed yet. Whose key it is does not matter here.
std::string fault_of_seal(pqxx::transaction_base& tx, const PgConnection& db, int number);

/// Writes these periods with their seals. `shows` gets the id that a record is about.
void write_periods(pqxx::transaction_base& tx, const PgConnection& db, const std::vector<int>& numbers,
                   EvidenceWriter& out, const std::function<bool(std::string_view id)>& shows);
/// Writes what `select` finds as rows of `name`, after the names of its columns. Returns how many.
std::int64_t write_rows(pqxx::transaction_base& tx, const PgConnection& db, const std::string& name,
                        const std::string& select, EvidenceWriter& out);
}  // namespace settled
