// CONCERN READER: reads the concerns that only the database knows.
//
// Spawned by   runtime/, detached, with a connection of its own: neither the probes nor a list wait for it.
// Remembers    the dead letters and the cover for up to ten minutes, if they are slow to find.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/concerns.hpp"
#include "storage/books/pg_bookkeeper.hpp"
#include "storage/database_url.hpp"

#include <map>

namespace settled {

struct ConcernLimits {
  std::map<Currency, std::int64_t> large_break;  // minor units; without an entry, 1,000,000
  std::chrono::days break_age, statement_age;
  std::chrono::hours backup_age;  // 0: none is expected
  std::chrono::seconds seal_every;
  bool production = false;
  CoverSources cover;
  bool expects_standby = false;  // One copy is a concern.
  bool in_cluster = false;       // A cluster reports a missing standby of PostgreSQL in its health.
};

ConcernReaderActor::behavior_type pg_concern_reader(const DatabaseUrl& url, const ConcernLimits& limits);

}  // namespace settled
