// KEEPER: looks after the database: checks the ledger, archives ended holds, records when each job ran.
//
// Spawned by   runtime/, detached, because it blocks on the database, and a full check takes a while.
// Remembers    how far a check has come. Each question gets a connection of its own.
// Priority     A check runs at the server with the lowest priority. A rule that takes too long there is run
//              again with normal priority. This happens sooner if a client waits: after a restart, the sends
//              wait for the check.
// Pauses       A check that no client waits for is made rule by rule, each in a snapshot of its own. After
//              each part it pauses for 19 times as long as the part took, so it uses a twentieth of one core.
//              A small ledger is checked without a pause.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/actors.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace settled {

struct PgKeeperSettings {
  DatabaseUrl database_url;
  /// A ledger that is checked within this time needs no pause.
  std::chrono::milliseconds at_a_stretch{200};
  /// A rule that takes longer than this with the lowest priority is run again with normal priority. If a
  /// client waits, a quarter of this time.
  std::chrono::milliseconds stands_back_max{120'000};
};

/// The keeper sends this to itself, to continue the check.
struct CheckOn {
  std::int64_t check = 0;  // its number; a check that began from the start has a new one
};

/// A check in progress.
struct BooksCheck {
  InvariantReport report;
  bool awaited = false;     // a client waits for it: no pauses
  bool in_a_hurry = false;  // the lowest priority was not enough: normal priority
  std::vector<caf::typed_response_promise<InvariantReport>> waiting;
};

struct PgKeeperState {
  PgKeeperSettings settings;
  std::optional<BooksCheck> check;
  std::int64_t checks = 0;
  static inline const char* name = "keeper";
};
using PgKeeperActor = KeeperActor::extend<caf::reacts_to<CheckOn>>;
PgKeeperActor::behavior_type pg_keeper(PgKeeperActor::stateful_pointer<PgKeeperState> self,
                                       PgKeeperSettings settings);

}  // namespace settled
