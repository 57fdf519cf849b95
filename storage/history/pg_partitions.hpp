// The partitions of the large tables, and the end of the archive. storage/migrations/0051_partitions.sql has
// the procedures.
#pragma once
#include "domain/ids.hpp"
#include "storage/pg/spare_sessions.hpp"
#include "text/time.hpp"

#include <pqxx/dbtransaction>

#include <functional>
#include <thread>

namespace settled {

/// Call it before the first query of a transaction with one snapshot. Otherwise the snapshot could be from
/// before a month was archived, and the partitions from after.
void keep_partitions_in_place(pqxx::transaction_base& tx);
/// Stops commits and readers until `tx` ends. Payments wait behind each try, so the tries are short. Throws
/// if none succeeds.
void lock_partitioned_tables(pqxx::dbtransaction& tx);

/// Makes the next partitions, a day before they begin. Each partition slows down all queries. So they are for
/// a month only while `months_leave` for an archive and few exist, and otherwise for the rest of the year.
void make_partitions_for(PgConnection& db, Micros now, bool months_leave);
/// Autovacuum analyses only the partitions, but plans of joins need the whole. Does so when the history has
/// doubled.
void analyse_grown_tables(PgConnection& db);
/// What the house has made for a whole table, and what the migration could not move from the first partition.
/// Empty: nothing.
std::string bound_to_first_partition(pqxx::transaction_base& tx);

/// For work that reads and writes much: it has no time limit, and one core.
BorrowedSession connect_for_history(const DatabaseUrl& url, PgServer server = PgServer::writable);

struct ArchiveEnd {
  int seal = 0;  // 0: nothing is archived
  Micros at = 0;
};
ArchiveEnd end_of_archive(pqxx::transaction_base& tx);
/// True if it was made in a time that is archived, and no settlement, bulk job or account has it.
bool is_archived_id(pqxx::transaction_base& tx, const Uuid& id);

/// The answer to a question would need rows that have left for the archive.
struct InArchive : std::runtime_error {
  InArchive() : std::runtime_error("this is in the archive") {}
};
}  // namespace settled
