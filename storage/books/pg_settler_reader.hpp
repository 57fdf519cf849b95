// SETTLER READER: answers the questions about merchants and netting runs.
//
// Spawned by   runtime/, detached: one for the settler, and one for pages. It connects when it is first
// asked. Remembers    nothing, and writes nothing. On failure   answers the question with an error and goes
// on.
#pragma once

#include "messages/books/settler.hpp"
#include "storage/books/pg_bookkeeper.hpp"

namespace settled {

SettlerReaderActor::behavior_type pg_settler_reader(const DatabaseUrl& database, const CoverSources& sources);

}  // namespace settled
