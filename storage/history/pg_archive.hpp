// Moves the oldest month out of the database (docs/operate/retention.md).
//
//   1. Choose what must stay: all that later periods, open work or reconciliation need.
//   2. Export the sealed periods and the other rows, and read each file back.
//   3. In one transaction, replace the month's partitions by small ones with what stays.
//
// Only the end of step 3 holds up payments. Before it commits, the database has lost nothing.
#pragma once
#include "storage/history/pg_archive_files.hpp"

#include <optional>

namespace settled {

struct MadeArchive {
  ListedFile manifest;
  std::int64_t settlements = 0;
};
/// Nothing: no month is due. Throws std::runtime_error. REQUIRES: `rules` has a store.
std::optional<MadeArchive> archive_oldest_month(const DatabaseUrl& url, const ArchiveRules& rules,
                                                const SealKey& key, Micros now);
}  // namespace settled
