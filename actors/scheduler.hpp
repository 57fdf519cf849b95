// SCHEDULER: runs the periodic jobs, and records when they ran.
//
// Spawned by   runtime/, one per process. The ledger writer's lease makes it one per database.
// Jobs         retry (starts parked settlements again; asks banks again about orders that ended unpaid),
//              cleanup (archives ended holds), escalate_unknowns (opens breaks for payments that are in doubt
//              too long), lock_expiry (ends overdue holds whose settlement has no actor), daily_report (keeps
//              the report of each day that has ended), reconcile (compares the books
//              with the statements), check_invariants (checks the ledger), history (partitions and seals),
//              archive, treasury (actors/treasurer.hpp), merchants and nettings (actors/settler.hpp).
// Remembers    nothing that the database does not have. A job that was due while no process ran is run at
//              once.
// Stops sends  when the ledger is wrong: each check reports to `on_invariants`, before any client hears of
//              it. The first check starts with the scheduler, and nothing is sent before it has passed. After
//              three checks in a row that could not run, `on_unchecked` stops the sends. A database that is
//              away does not count as such, because then no process can change the ledger either.
// Waits for    an answer at most `answer_max` (`books_checker_max`). Then the run has failed, and the next
// one is
//              planned.
// On failure   the supervisor restarts it. A job that was running is run again; every job allows that.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/books/books_checker.hpp"
#include "messages/books/settler.hpp"
#include "messages/history.hpp"
#include "messages/statements.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace settled {

struct SchedulerSettings {
  std::chrono::seconds retry_every{300};
  std::chrono::seconds cleanup_every{600};
  std::chrono::seconds escalate_every{60};
  std::chrono::seconds lock_expiry_every{60};
  std::chrono::seconds check_every{10};
  /// Holds that ended longer ago than this are archived.
  std::chrono::seconds archive_after{86'400};
  /// A payment that is in doubt for longer than this becomes a break.
  std::chrono::seconds unknown_limit{3'600};
  /// The same as SettlementSettings::transaction_timeout: an order that has not left within this time may
  /// expire.
  std::chrono::seconds transaction_timeout{300};
  /// For this long, banks are asked again about orders that ended unpaid.
  std::chrono::seconds watch_ended{86'400};
  /// The daily report of a day is kept when it has ended in this zone, and so much time has passed since.
  std::vector<std::string> report_zones{"UTC"};
  std::chrono::seconds report_after{1'800};
  std::chrono::seconds report_every{600};
  std::chrono::seconds reconcile_every{21'600};
  /// If the intake or the ledger writer does not answer within this time, the run has failed and the job is
  /// due again. This happens when that actor was restarted and lost the question. Both normally answer much
  /// faster. A late answer is ignored.
  std::chrono::milliseconds answer_max{60'000};
  /// The same for the books checker, whose checks and archives read whole tables.
  std::chrono::milliseconds books_checker_max{1'800'000};
  IntakeActor intake;
  LedgerActor ledger;
  BooksCheckerActor books_checker;
  ReconcilerActor reconciler = {};                // null: there is no such job
  ArchivistActor historian = {}, archivist = {};  // the same
  TreasurerActor treasurer = {};                  // the same
  SettlerActor settler = {};                      // the same
  Clock clock;                                    // for what is recorded
  Clock steady;                                   // for waiting: never set back or forward
  Clock believed = wall_time;                     // for what cannot be undone: it follows no jump ahead
  /// After this many checks in a row that could not run, sends stop.
  int failed_checks_max = 3;
  /// Called with the reason when the ledger could not be checked for too long. The next `on_invariants` ends
  /// this state.
  std::function<void(const std::string& why)> on_unchecked = [](const std::string&) {};
  std::function<void(const InvariantReport&)> on_invariants = [](const InvariantReport&) {};
  std::function<void(const JobView&)> on_job = [](const JobView&) {};
  bool history_at_start = false;  // that job reads the anchor of the seals
};

/// The scheduler sends this to itself when a job is due.
struct JobDue {
  std::string name;
  std::int64_t run = 0;  // the job's runs when this was planned; void if it has run since
};

using SchedulerWithClock = SchedulerActor::extend<caf::reacts_to<JobDue>>;

struct SchedulerState {
  using Promise = caf::typed_response_promise<JobsReport>;
  struct Job {
    JobView view;
    std::function<void()> run;
    Micros started = 0;            // steady: start of the run in progress
    std::vector<Promise> waiting;  // clients that asked for a run
  };
  SchedulerSettings settings;
  std::map<std::string, Job> jobs;
  InvariantReport invariants;
  int failed_checks = 0;  // in a row
  Micros checked_at = 0;  // steady: the last check, or the last time that the database was away
  static inline const char* name = "scheduler";
};

SchedulerWithClock::behavior_type scheduler(SchedulerWithClock::stateful_pointer<SchedulerState> self,
                                            SchedulerSettings settings);

}  // namespace settled
