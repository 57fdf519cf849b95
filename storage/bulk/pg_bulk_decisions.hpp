// Decides whether a file may be approved, paused, resumed, stopped or replaced, and records it with its
// event.
#pragma once
#include "domain/records/record.hpp"
#include "messages/bulk.hpp"

#include <pqxx/transaction_base>

#include <optional>

namespace settled {

BulkFound change_bulk_job(pqxx::transaction_base& tx, const ChangeBulk& request);
std::vector<BulkView::Signature> further_signatures(pqxx::transaction_base& tx, BulkId job);

/// Returns the records of the clients that have uploaded or signed a file that waits, and of their
/// participants.
Records read_people_of_drafts(pqxx::transaction_base& tx);
/// Refuses a request that was on its way while its key was revoked.
std::optional<Refusal> refuse_revoked_key(pqxx::transaction_base& tx, const Caller& caller);
/// Why `job` cannot take the place of the draft `job.replaces`. Locks the draft.
std::optional<Refusal> refuse_replacement(pqxx::transaction_base& tx, const BulkJob& job);
/// Stops the draft for good. REQUIRES: it was never approved, and is locked.
void replace_draft(pqxx::transaction_base& tx, BulkJob draft, BulkId by, const Caller& caller);

}  // namespace settled
