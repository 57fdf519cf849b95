// The events of files of payments, on their way into the hash chain. actors/bulk/bulk_recorder takes them
// there.
#pragma once
#include "messages/bulk.hpp"

#include <pqxx/transaction_base>

#include <string_view>

namespace settled {

/// Call it in the transaction that has changed the job. `job` is as the change has left it.
void keep_bulk_event(pqxx::transaction_base& tx, std::string_view kind, const BulkJob& job,
                     const Caller& caller, bool checked_unpaid = false);

/// Deletes the events that the chain has, and returns the oldest of the others.
BulkEvents read_bulk_events(pqxx::transaction_base& tx);

}  // namespace settled
