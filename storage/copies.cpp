#include "storage/copies.hpp"

#include <pqxx/pqxx>

namespace settled {

// Without pg_monitor, a role sees that a standby is connected, but not whether it is the synchronous one. A
// standby that hangs also stays in that list. In both cases, our own waiting commits show that it is missing.
Copies read_copies(pqxx::transaction_base& tx) {
  const auto row = tx.exec1(R"(
      select current_setting('synchronous_standby_names') <> '',
             exists (select from pg_stat_replication where coalesce(sync_state, 'sync') in ('sync', 'quorum')),
             exists (select from pg_stat_activity where wait_event = 'SyncRep' and query_start < now() - interval '5 s'))");
  const bool waits = row[0].as<bool>(), is_connected = row[1].as<bool>(), is_stuck = row[2].as<bool>();
  if (!waits) return Copies::one;
  return is_connected && !is_stuck ? Copies::two : Copies::standby_missing;
}

}  // namespace settled
