// ARCHIVIST: makes each month's partitions, watches over the seals, and moves old months to the archive.
//
// Spawned by   runtime/, detached. There are two, so that an export of hours does not delay the rest.
// Remembers    nothing. Each question gets connections of its own.
// On failure   answers the question with an error and goes on. The next run begins again.
#pragma once
#include "messages/history.hpp"
#include "messages/transport/local.hpp"
#include "storage/history/pg_archive_files.hpp"
#include "storage/history/pg_seal_guard.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

struct ArchivistSettings {
  DatabaseUrl database_url;
  SealKey key;
  ArchiveRules archive;
  std::string folder;                        // of the archive; empty: it has none
  std::shared_ptr<ArchiveStore> statements;  // their bucket, only to probe it; null: there is none
  std::shared_ptr<SealGuard> seals;
  /// A restored backup lacks seals, which its quarantine says already.
  std::function<bool()> quarantined;
  /// For the event log.
  std::function<void(const std::string& kind, const std::string& payload)> note;
};

ArchivistActor::behavior_type pg_archivist(const ArchivistSettings& settings);
}  // namespace settled
