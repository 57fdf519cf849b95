// BULK JOB: has the rows of one approved file paid, portion by portion.
//
// Spawned by   actors/bulk/bulk_supervisor, one for each job that is approved or running, and again after a
//              restart.
// Remembers    nothing that the store does not have, but for the portions in progress. It can end at
//              any moment: a row that is sent again has the same key, and gets the settlement that it
//              has.
// Asks         the store before each portion. So no portion begins after a pause or a stop is recorded.
// Leaves out   the rows that single payments have paid, whenever the ledger asks for that comparison.
// Waits for    the intake, if it has no room, and for the operators: at most `open_max` payments are on
//              their way. If an error stops the job, a portion waits for the end of the one before.
// Pauses       the job if the account has no money left, and if its policy says that errors stop it.
// Ends         when each row has ended, or when the job does not run any more.
// On failure   the supervisor starts it again.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/bulk.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <vector>

namespace settled {

/// Supervisor to job: it was paused or stopped. Portions that the intake has already are still recorded.
struct EndBulkJob {};
/// Job to itself: go on after a pause.
struct GoOnWithBulk {};
/// Job to itself: ask the store what has become of the rows.
struct LookAtBulk {};

using BulkJobActor =
    caf::typed_actor<caf::reacts_to<EndBulkJob>, caf::reacts_to<GoOnWithBulk>, caf::reacts_to<LookAtBulk>>;

struct BulkJobSettings {
  BulkStoreActor store;
  IntakeActor intake;
  /// REQUIRES: the process had taken over the ledger by then.
  Micros process_start = 0;
  int portion = 1'000;  // rows in one question to the intake
  /// The same for a re-run, or if an error stops the job: the rest of such a portion is still paid.
  int careful_portion = 100;
  std::int64_t open_max = 2'000;
  std::chrono::milliseconds retry_after{500};
  /// An intake that fails does not answer the portion that it has. After this time the portion is sent again.
  std::chrono::milliseconds answer_max{60'000};
  /// Between two looks at what has become of the rows: at least ten times as long as a look takes, and up to
  /// the second time while nothing happens.
  std::chrono::milliseconds look_every{200}, look_every_max{10'000};
  Clock clock = wall_time;
};

struct BulkJobState {
  BulkJobSettings settings;
  BulkSupervisorActor supervisor;
  BulkJob job;
  std::deque<std::vector<BulkRow>> ready;  // portions that can be sent, in the order of the file
  std::deque<KeepBulkPortion> to_keep;     // portions that were sent
  bool reading = false, sending = false, keeping = false, looking = false, changing = false;
  bool must_compare = false;  // the ledger has sent rows back, because single payments may have paid some
  std::int64_t compared_up_to = 0;    // see PayrollRow
  bool waits = false;                 // for `retry_after`
  bool read_all = false;              // no row is left to read
  bool held = false;                  // it does not run any more
  std::int64_t last_read = 0;         // row
  std::int64_t open = 0;              // payments on their way, about
  std::int64_t opened = 0;            // all that this actor has put on their way
  BulkCounts seen;                    // at the last look
  std::chrono::nanoseconds pause{0};  // until the next one
  Text trouble;                       // why the job has to pause
  static inline const char* name = "bulk_job";
};
BulkJobActor::behavior_type bulk_job(BulkJobActor::stateful_pointer<BulkJobState> self,
                                     BulkJobSettings settings, BulkSupervisorActor supervisor, BulkId job);

}  // namespace settled
