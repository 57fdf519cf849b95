// BULK STORE: the files of payments in the database.
//
// Spawned by   runtime/, detached, because it blocks on the database. One changes jobs and rows, a second one
//              answers questions, so that a long result delays no payment.
// Remembers    its connection.
// Decides      whether a person may approve, pause, resume or stop a job: in one transaction with the change.
// Repeats      a request whose connection broke. Each one leaves the same rows when it comes twice,
//              but for a portion: its second record only keeps its rows out of a re-run.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/bulk.hpp"
#include "messages/transport/local.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>
#include <string>

namespace settled {

BulkStoreActor::behavior_type pg_bulk(DatabaseUrl database_url);

}  // namespace settled
