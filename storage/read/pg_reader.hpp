// READER: answers questions from the database, never from memory, so that it shows only what is durable.
//
// Spawned by   runtime/, detached (it blocks on the database).
// Remembers    its connection. If it is lost, the next question opens a new one.
// Searches     read as many rows as their filters leave, for 2 s at most. So they have a reader of their own,
//              and single reads do not wait for them.
// On failure   answers the question with an error and goes on. It does not wait for a database that is away.
#pragma once
#include "messages/actors.hpp"
#include "messages/reader.hpp"
#include "messages/transport/local.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>
#include <string>

namespace settled {

/// If another process than `owner` holds the lease, ReadLastEvent fails; empty: that is not checked.
ReaderActor::behavior_type pg_reader(DatabaseUrl database_url, const std::string& owner);

}  // namespace settled
