// BULK SUPERVISOR: takes files of payments, passes on what people decide about them, and supervises the jobs
// that run.
//
// Spawned by   runtime/, one per process.
// Remembers    the actors of the jobs that are checked, run or are being stopped, and the clients that follow
// them.
//              After a start it asks the store which jobs go on.
// Answers      a change when its event is in the hash chain, and a stop when its payments are cancelled. It
//              waits `follow_up_max` for each. The change is durable before, and both go on afterwards.
// Supervises   A job whose actor fails is started again. If it fails too often, it is paused, with the
//              reason.
// On failure   the supervisor spawns it again. The actors of its jobs end with it, and are started again.
#pragma once
#include "actors/bulk/bulk_job.hpp"
#include "actors/bulk/bulk_reader.hpp"
#include "actors/bulk/bulk_recorder.hpp"
#include "actors/bulk/bulk_stop.hpp"
#include "domain/records/record.hpp"
#include "messages/supervision.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

struct BulkSupervisorSettings {
  BulkStoreActor store;        // changes jobs and rows
  BulkStoreActor answers;      // the same, for questions
  BulkRecorderActor recorder;  // null: the store keeps no events
  BulkReaderSettings reader;
  BulkJobSettings job;
  /// The largest sum, in minor units, that the person who has uploaded a file may approve alone.
  std::function<std::int64_t(Currency)> alone_max;
  /// Returns ChangeBulk::operators_fee by the prices of now.
  std::function<decltype(ChangeBulk::operators_fee)()> operators_fee = [] { return nullptr; };
  /// True while a recovery waits for its sign-off. No file begins or goes on then.
  std::function<bool()> awaits_sign_off = [] { return false; };
  /// True if the database may be older than what the operators have seen.
  std::function<bool()> quarantined = [] { return false; };
  /// Drafts that were uploaded before this time are stopped.
  Clock drafts_before = [] { return Micros{0}; };
  /// When they have changed, the files whose uploader or signer has left are stopped.
  std::function<std::shared_ptr<const Records>()> records = [] { return nullptr; };
  /// Files that are read at the same time.
  std::size_t files_max = 4;
  RestartPolicy restarts = default_policy(ActorKind::bulk_job);
  /// Before the store is asked again, and before a reader or a stop that has failed begins anew.
  std::chrono::milliseconds restart_after{1'000};
  std::chrono::milliseconds follow_up_max{10'000};
  /// For the log.
  std::function<void(BulkId, const std::string& why, bool given_up)> on_failure =
      [](BulkId, const std::string&, bool) {};
};

struct BulkSupervisorState {
  BulkSupervisorState() = default;
  /// Ends the actors of its jobs.
  ~BulkSupervisorState();
  BulkSupervisorState(const BulkSupervisorState&) = delete;
  BulkSupervisorState& operator=(const BulkSupervisorState&) = delete;

  BulkSupervisorSettings settings;
  std::unordered_map<BulkId, BulkJobActor> jobs;
  std::unordered_map<BulkId, BulkStopActor> stops;
  std::unordered_map<BulkId, Failures> failures;        // of the actors of a job
  std::unordered_map<BulkId, BulkReaderActor> readers;  // files that are being read
  bool files_wait = false;                              // for a reader, because there are `files_max`
  std::vector<FollowBulk> followers;
  std::shared_ptr<const Records> records;  // as they were at the last look
  static inline const char* name = "bulk_desk";
};

/// Supervisor to itself: look for jobs that are checked, run or are being stopped, and have no actor.
struct TakeUpBulks {
  bool at_start = false;
  bool hourly = false;  // for the end of drafts
};
/// Supervisor to itself: tell the followers that it is still there, and look whether the records have
/// changed.
struct KeepFollowers {};

using BulkSupervisorWithTimers =
    BulkSupervisorActor::extend<caf::reacts_to<TakeUpBulks>, caf::reacts_to<KeepFollowers>,
                                caf::reacts_to<KillOneChild>>;
BulkSupervisorWithTimers::behavior_type bulk_supervisor(
    BulkSupervisorWithTimers::stateful_pointer<BulkSupervisorState> self, BulkSupervisorSettings settings);

}  // namespace settled
