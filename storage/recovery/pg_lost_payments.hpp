// The table lost_payments: what the nodes have seen, and a restored database has not.
#pragma once
#include "domain/bulk/bulk.hpp"
#include "domain/recovery/seen_payment.hpp"

#include <pqxx/transaction_base>

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace settled {

/// Calls its argument with each payment that a node has seen.
using EachSeenPayment = std::function<void(const std::function<void(const SeenPayment&)>&)>;
/// Stores those that the last restore has lost. Each node adds its own. Returns how many were new.
std::int64_t note_lost_payments(const std::string& database_url, const EachSeenPayment& each_seen);
/// The transfers of the last commits. Their process may have ended before it has kept them.
std::vector<SeenPayment> read_last_transfers(const std::string& database_url);

/// Returns the payments inside the ledger in their old order, each with what has become of it. A missing one
/// names an equal payment since, if there is one. Those of an archived month are forgotten.
std::vector<LostPayment> read_lost_transfers(pqxx::transaction_base& tx);
/// Returns the payouts and payrolls' rows that have left for a rail after this time.
std::vector<LostPayment> read_sent_payments(pqxx::transaction_base& tx, Micros after);
/// The missing transfers, then the rows that have left, then the other transfers.
std::vector<LostPayment> read_lost_payments(pqxx::transaction_base& tx);
/// Returns the ids of the items that two people have waived.
std::set<std::string> read_waived_items(pqxx::transaction_base& tx);

/// The lost files whose rows have paid the same as rows of this one. As in `twins_of`, they count for ten
/// days, but from the end of the quarantine. The same file counts for good.
std::vector<BulkJob::Twin> lost_twins_of(pqxx::transaction_base& tx, const BulkJob& job);

}  // namespace settled
