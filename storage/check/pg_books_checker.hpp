// BOOKS CHECKER: looks after the database: checks the ledger, archives ended holds, records when each job
// ran.
//
// Spawned by   runtime/, detached, because it blocks on the database, and a full check takes a while.
// Remembers    how far a check has come. Each question gets a connection of its own.
// Priority     A check runs at the server with the lowest priority. A rule that takes too long there is run
//              again with normal priority. So is, from the start, all that is not sealed if a client
//              waits: after a restart the sends do, and orders may come at full speed.
// Pauses       A check that no client waits for is made in steps (pg_books_check.hpp). After each it pauses
//              for 19 times as long as the step took, so it uses a twentieth of one core. A small ledger is
//              checked without a pause, and so are periods that are not sealed yet.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/actors.hpp"
#include "messages/books/books_checker.hpp"
#include "messages/transport/local.hpp"
#include "storage/check/pg_books_check.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <chrono>
#include <string>
#include <vector>

namespace settled {

struct PgBooksCheckerSettings {
  SealingSettings sealing;
  /// A ledger that is checked within this time needs no pause.
  std::chrono::milliseconds at_a_stretch{200};
  /// A rule that takes longer than this with the lowest priority is run again with normal priority. If a
  /// client waits, a quarter of this time.
  std::chrono::milliseconds stands_back_max{120'000};
};

/// The books checker sends this to itself, to continue the check.
struct CheckOn {
  std::int64_t check = 0;  // its number; a check that began from the start has a new one
};

struct PgBooksCheckerState {
  std::unique_ptr<const PgBooksCheckerSettings> settings;
  BooksCheck check;
  std::vector<caf::typed_response_promise<InvariantReport>> waiting;  // none: no check is under way
  std::int64_t checks = 0;
  static inline const char* name = "keeper";
};
using PgBooksCheckerActor = BooksCheckerActor::extend<caf::reacts_to<CheckOn>>;
PgBooksCheckerActor::behavior_type pg_books_checker(
    PgBooksCheckerActor::stateful_pointer<PgBooksCheckerState> self, PgBooksCheckerSettings settings);

}  // namespace settled
