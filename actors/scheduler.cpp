#include "actors/scheduler.hpp"

#include "messages/transport/errors.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/jobs.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <type_traits>

namespace settled {
namespace {
using SchedulerSelf = SchedulerWithClock::stateful_pointer<SchedulerState>;

constexpr const char* check_invariants = "check_invariants";

/// A job that takes long uses at most a twentieth of the time.
Micros pause_after(Micros took) { return 20 * took; }

/// A failure is a concern until the job succeeds, so a job with a long interval tries again sooner. Not the
/// archive: each failed export may leave files that a bucket has locked.
Micros interval_of(const JobView& job) {
  const auto every = micros(std::chrono::seconds(job.every_s));
  return job.last_ok || job.name == "archive" ? every : std::min(every, micros(std::chrono::minutes(5)));
}

JobsReport report_of(const SchedulerState& state, const std::string& only = "") {
  JobsReport report;
  for (const auto& [name, job] : state.jobs)
    if (only.empty() || only == name) report.jobs.push_back(job.view);
  return report;
}

void ended(SchedulerSelf self, const std::string& name, bool ok, const Text& result) {
  auto& state = self->state;
  auto& job = state.jobs.at(name);
  auto& view = job.view;
  view.running = false;
  view.last_ended = state.settings.clock();
  view.last_ok = ok;
  view.last_result = result.in(Lang::en);
  view.last_phrase = result.stored();
  ++view.runs;
  for (auto& promise : job.waiting) promise.deliver(report_of(state, name));
  job.waiting.clear();
  state.settings.on_job(view);
  self->request(state.settings.books_checker, state.settings.books_checker_max, KeepJob{view})
      .then([](const Count&) {}, [](const caf::error&) {});
  const auto took = state.settings.steady() - job.started;
  const auto every = interval_of(view);
  // The books checker spreads a check over time by itself, so no longer pause is needed.
  const auto pause = name == check_invariants ? every : std::max(every, ok ? pause_after(took) : took);
  self->delayed_send(self, std::chrono::microseconds(pause), JobDue{name, view.runs});
}

auto job_fails(SchedulerSelf self, const std::string& name) {
  return [=](const caf::error& why) { ended(self, name, false, verbatim(self->system().render(why))); };
}

/// Runs a job that is one question to `whom`. `words` turns the answer into the job's result.
template <class Answer, class Whom, class Question, class Words>
void ask(SchedulerSelf self, const std::string& name, const Whom& whom, Question question, Words words) {
  const auto& settings = self->state.settings;
  const auto most =
      std::is_same_v<Whom, BooksCheckerActor> ? settings.books_checker_max : settings.answer_max;
  self->request(whom, most, std::move(question))
      .then([=](const Answer& answer) { ended(self, name, true, words(answer)); }, job_fails(self, name));
}

void watch_ended(SchedulerSelf self, WatchEnded over, std::int64_t parked) {
  const auto& settings = self->state.settings;
  EscalateUnknowns for_people{.without_verdict = std::move(over.overdue), .debts = std::move(over.debts)};
  const auto ask_banks = [=] {
    ask<Count>(self, "retry", self->state.settings.intake, over,
               [=](const Count& asked) { return say_job("job_retried", parked, asked.value); });
  };
  if (for_people.without_verdict.empty() && for_people.debts.empty()) return ask_banks();
  // If this is lost, the next run finds them again.
  self->request(settings.ledger, settings.answer_max, std::move(for_people))
      .then([=](const Count&) { ask_banks(); }, [=](const caf::error&) { ask_banks(); });
}

void retry(SchedulerSelf self) {
  const auto& settings = self->state.settings;
  self->request(settings.intake, settings.answer_max, RetryParked{})
      .then(
          [=](const Count& parked) {
            const auto& s = self->state.settings;
            self->request(s.books_checker, s.books_checker_max, ReadEnded{s.clock() - micros(s.watch_ended)})
                .then([=](WatchEnded& over) { watch_ended(self, std::move(over), parked.value); },
                      job_fails(self, "retry"));
          },
          job_fails(self, "retry"));
}

void reconcile(SchedulerSelf self) {
  const auto& settings = self->state.settings;
  self->request(settings.reconciler, settings.books_checker_max, Reconcile{.fetch = true})
      .then(
          [=](const ReportsFound& found) {
            ended(self, "reconcile", found.trouble.empty(),
                  found.trouble.empty() ? say_job("job_compared", found.reports.size())
                                        : say_job("job_compared_but", found.reports.size(), found.trouble));
          },
          job_fails(self, "reconcile"));
}

/// The export of a large month takes hours.
template <class Question>
void ask_archivist(SchedulerSelf self, const std::string& name, const ArchivistActor& archivist) {
  self->request(archivist, std::chrono::seconds(86'400), Question{self->state.settings.believed()})
      .then([=](const HistoryDone& done) { ended(self, name, done.ok, done.result); }, job_fails(self, name));
}

void ask_for_round(SchedulerSelf self, const std::string& name, const auto& whom, auto question) {
  self->request(whom, self->state.settings.books_checker_max, question)
      .then([=](const HistoryDone& done) { ended(self, name, done.ok, done.result); }, job_fails(self, name));
}

/// True if three more checks should have run since the last one.
bool stale(const SchedulerState& state) {
  const auto took =
      std::chrono::duration<double, std::micro>(std::chrono::duration<double>(state.invariants.seconds));
  const auto interval =
      std::max(micros(state.settings.check_every), pause_after(static_cast<Micros>(took.count())));
  return state.settings.steady() - state.checked_at > 3 * interval;
}

void check_failed(SchedulerState& state, const caf::error& error, const std::string& why) {
  state.invariants.failure = why;
  if (error == database_away) {
    state.checked_at = state.settings.steady();
    return;
  }
  if (++state.failed_checks < state.settings.failed_checks_max && !stale(state)) return;
  state.settings.on_unchecked("sends are stopped: the books could not be checked " +
                              std::to_string(state.failed_checks) +
                              (state.failed_checks == 1 ? " time" : " times in a row") + " (" + why + ")");
}

void check(SchedulerSelf self) {
  auto& state = self->state;
  // Sends wait for the first check, and for the first good check after a bad one. A person may wait for a
  // check as well.
  const bool at_once =
      !state.invariants.checked || !state.invariants.ok || !state.jobs.at(check_invariants).waiting.empty();
  self->request(state.settings.books_checker, state.settings.books_checker_max, CheckInvariants{at_once})
      .then(
          [=](const InvariantReport& report) {
            self->state.invariants = report;
            self->state.failed_checks = 0;
            self->state.checked_at = self->state.settings.steady();
            self->state.settings.on_invariants(report);
            std::int64_t wrong = 0;
            for (const auto& one : report.invariants) wrong += one.violations;
            ended(self, check_invariants, true,
                  report.ok ? say_job("job_books_right") : say_job("job_violations", wrong));
          },
          [=](const caf::error& error) {
            const auto why = self->system().render(error);
            check_failed(self->state, error, why);
            ended(self, check_invariants, false, verbatim(why));
          });
}

void add(SchedulerSelf self, const std::string& name, std::string purpose, std::chrono::seconds every,
         std::function<void()> run) {
  auto& job = self->state.jobs[name];
  job.view = {.name = name, .purpose = std::move(purpose), .every_s = every.count()};
  job.run = std::move(run);
}

void begin(SchedulerSelf self, const std::string& name) {
  auto& job = self->state.jobs.at(name);
  if (job.view.running) return;
  job.view.running = true;
  job.view.last_started = self->state.settings.clock();
  job.started = self->state.settings.steady();
  job.run();
}

bool runs_at_start(const SchedulerState& state, const std::string& job) {
  return job == check_invariants || (job == "history" && state.settings.history_at_start);
}

/// Reads when each job last ran, and plans the next run of each.
void plan(SchedulerSelf self) {
  self->request(self->state.settings.books_checker, self->state.settings.answer_max, ReadKeptJobs{})
      .then(
          [=](const JobsReport& kept) {
            auto& state = self->state;
            for (const JobView& k : kept.jobs) {
              const auto job = state.jobs.find(k.name);
              if (job == state.jobs.end()) continue;
              auto& view = job->second.view;
              view.last_started = k.last_started;
              view.last_ended = k.last_ended;
              view.last_result = k.last_result;
              view.last_phrase = k.last_phrase;
              view.last_ok = k.last_ok;
              view.runs = k.runs;
              if (!view.last_ok) state.settings.on_job(view);
            }
            for (const auto& [name, job] : state.jobs) {
              const auto every = interval_of(job.view);
              const auto due = job.view.last_started + every;
              // The ledger is checked at every start, without a pause. If the clock was set back, the last
              // run lies in the future: wait for one interval at most.
              const auto wait = std::clamp<Micros>(due - state.settings.clock(), 0,
                                                   runs_at_start(self->state, name) ? 0 : every);
              self->delayed_send(self, std::chrono::microseconds(wait), JobDue{name, job.view.runs});
            }
          },
          [=](const caf::error&) {
            // No payment is sent before the first check, so that one starts at once.
            for (const auto& [name, job] : self->state.jobs)
              self->delayed_send(
                  self, std::chrono::seconds(runs_at_start(self->state, name) ? 0 : job.view.every_s),
                  JobDue{name, job.view.runs});
          });
}
}  // namespace

SchedulerWithClock::behavior_type scheduler(SchedulerSelf self, SchedulerSettings settings) {
  auto& state = self->state;
  state.settings = std::move(settings);
  const auto& s = state.settings;
  state.checked_at = s.steady();
  add(self, "retry",
      "take up parked settlements; ask banks again about orders that ended unpaid; find losses that payers "
      "owe",
      s.retry_every, [=] { retry(self); });
  add(self, "cleanup", "move ended fund locks to the archive", s.cleanup_every, [=] {
    const auto& at = self->state.settings;
    ask<Count>(self, "cleanup", at.books_checker, ArchiveFinished{at.clock() - micros(at.archive_after)},
               [](const Count& moved) { return say_job("job_locks", moved.value); });
  });
  add(self, "escalate_unknowns",
      "open a break for every doubt, every order in process at a bank and all money in transit that is older "
      "than the limit",
      s.escalate_every, [=] {
        const auto& at = self->state.settings;
        ask<Count>(self, "escalate_unknowns", at.ledger,
                   EscalateUnknowns{at.clock() - micros(at.unknown_limit)},
                   [](const Count& opened) { return say_job("job_breaks", opened.value); });
      });
  add(self, "lock_expiry", "let holds expire whose order has not left in time and that nobody looks after",
      s.lock_expiry_every, [=] {
        const auto& at = self->state.settings;
        ask<Count>(self, "lock_expiry", at.intake,
                   LookAfterLocks{at.clock() - micros(at.transaction_timeout)},
                   [](const Count& taken) { return say_job("job_holds", taken.value); });
      });
  add(self, "daily_report", "keep the report of each day that has ended", s.report_every, [=] {
    const auto& at = self->state.settings;
    ask<Count>(self, "daily_report", at.books_checker,
               KeepDays{at.report_zones, at.believed() - micros(at.report_after)},
               [](const Count& kept) { return say_job("job_reports", kept.value); });
  });
  if (s.reconciler)
    add(self, "reconcile", "fetch the banks' statements, and compare the books with them", s.reconcile_every,
        [=] { reconcile(self); });
  if (s.treasurer)
    add(self, "treasury",
        "follow treasury transfers, propose top-ups, ask operators for their balances, and sign the "
        "safeguarding check",
        std::chrono::minutes(10),
        [=] { ask_for_round(self, "treasury", self->state.settings.treasurer, LookAfterTreasury{}); });
  if (s.settler) {
    add(self, "merchants", "pay out the wallets of merchants whose time has come", std::chrono::minutes(10),
        [=] { ask_for_round(self, "merchants", self->state.settings.settler, SettleMerchants{}); });
    add(self, "nettings",
        "follow open nettings, and net the orders that wait for funds where their window says so",
        std::chrono::minutes(1),
        [=] { ask_for_round(self, "nettings", self->state.settings.settler, LookAfterNettings{}); });
  }
  if (s.historian)
    add(self, "history", "make the partitions of the next month, and watch over the seals",
        std::chrono::minutes(1),
        [=] { ask_archivist<LookAfterHistory>(self, "history", self->state.settings.historian); });
  if (s.archivist)
    add(self, "archive",
        "move old months to the archive, read its files again, and purge them after the retention",
        std::chrono::hours(24),
        [=] { ask_archivist<MoveToArchive>(self, "archive", self->state.settings.archivist); });
  add(self, check_invariants, "check that the books are right; stop sending when they are not", s.check_every,
      [=] { check(self); });
  plan(self);
  return {
      [=](const ReadJobs&) { return report_of(self->state); },
      [=](const RunJob& request) -> caf::result<JobsReport> {
        const auto job = self->state.jobs.find(request.name);
        if (job == self->state.jobs.end()) {
          std::string names;
          for (const auto& [name, known] : self->state.jobs) names += (names.empty() ? "" : ", ") + name;
          return JobsReport{
              {},
              {Errc::not_found, "path:id", say_account("no_job", request.name), verbatim(std::move(names))}};
        }
        auto promise = self->make_response_promise<JobsReport>();
        job->second.waiting.push_back(promise);
        if (!request.caller.key.empty())  // by hand
          self->request(self->state.settings.ledger, caf::infinite,
                        NoteEvent{.kind = "job.run",
                                  .payload = JsonObject{}.text("job", request.name).done(),
                                  .caller = request.caller})
              .then([](const EventNoted&) {}, [](const caf::error&) {});
        // If a check is spread over time, tell the books checker to finish it now.
        if (job->second.view.running && request.name == check_invariants)
          self->request(self->state.settings.books_checker, self->state.settings.books_checker_max,
                        CheckInvariants{true})
              .then([](const InvariantReport&) {}, [](const caf::error&) {});
        begin(self, request.name);
        return promise;
      },
      [=](const ReadInvariants&) {
        auto report = self->state.invariants;
        report.stale = report.checked && stale(self->state);
        return report;
      },
      [=](const JobDue& due) {
        if (due.run == self->state.jobs.at(due.name).view.runs) begin(self, due.name);
      },
  };
}
}  // namespace settled
