// What the service does by itself: the jobs, the check of the books, and the recovery of the last start.
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/accounts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace settled {
namespace {
void job_shape(Shape out, const JobView& job, Lang lang) {
  out.named("Job");
  out.text("name", job.name);
  out.text("purpose", job.purpose);
  out.number("every_seconds", job.every_s);
  out.flag("running", job.running);
  out.number("runs", job.runs);
  out.time("last_started", job.last_started);
  out.time("last_ended", job.last_ended);
  out.flag_or_null("last_ok", job.last_ended != 0, job.last_ok);
  out.text_or_null("last_result", job.last_result);
  out.text_or_null("last_result_words",
                   Text::from_stored(job.last_phrase).value_or(verbatim(job.last_result)).in(lang),
                   {"The same in the language of the request."});
}

Task list_jobs(Call& call) {
  query_of(call);
  return ask<JobsReport>(&FrontActors::scheduler, ReadJobs{},
                         [](PendingRequest& asker, const JobsReport& report) {
                           if (refused(asker, report.refusal)) return;
                           answer_list(asker, report.jobs, with(job_shape, asker.lang));
                         });
}

Task run(Call& call) {
  const auto name = name_in_path(call);
  expect_no_body(call);
  const auto show = [name](PendingRequest& asker, const JobsReport& report) {
    if (refused(asker, report.refusal)) return;
    const auto job = std::find_if(report.jobs.begin(), report.jobs.end(),
                                  [&](const JobView& each) { return each.name == name; });
    if (job == report.jobs.end()) {
      refused(asker, {Errc::not_found, "path:id", say_account("no_job", name), say_account("a_job")});
      return;
    }
    answer_with(asker, 200, job_shape, *job, asker.lang);
  };
  return ask<JobsReport>(&FrontActors::scheduler, RunJob{call.acting(), name}, show, &FrontLimits::job_max);
}

void recovery_shape(Shape out, const RecoveryReport& report) {
  out.named("Recovery");
  out.flag("done", report.done);
  out.time("started_at", report.started_at);
  out.time("ended_at", report.ended_at);
  out.number("taken_up", report.taken_up);
  out.object("found",
             [&] {
               out.number("FUNDS_LOCKED", report.funds_locked);
               out.number("EXECUTING", report.executing);
               out.number("CONFIRMING", report.confirming);
               out.number("waiting", report.waiting);
             },
             {"Of those taken up, how many in which state."});
  out.number("resolved", report.resolved, {"Final by now."});
  out.number("left", report.left);
  out.number("parked", report.parked);
}

Task recovery(Call& call) {
  query_of(call);
  return ask<RecoveryReport>(&FrontActors::intake, ReadRecovery{},
                             [](PendingRequest& asker, const RecoveryReport& report) {
                               answer_with(asker, 200, recovery_shape, report);
                             });
}

void invariants_shape(Shape out, const InvariantReport& report) {
  out.named("Invariants");
  out.flag_or_null("ok", report.checked, report.ok,
                   {"Null: nothing was checked yet. False stops all sends."});
  out.time("checked_at", report.at);
  out.json("seconds", fmt::format("{:.3f}", report.seconds), {.more = R"({"type":"number"})"});
  out.list("invariants", report.invariants, [&](const InvariantView& each) {
    out.text("name", each.name);
    out.number("violations", each.violations);
    out.text_or_null("example", each.example);
  });
  out.text_or_null("failure", report.failure,
                   {"Why the last check could not run; the rest is then of the one before. Repeated, it "
                    "stops all sends."});
  out.flag("stale", report.stale, {"Three checks should have run since."});
}

Task invariants(Call& call) {
  query_of(call);
  return ask<InvariantReport>(&FrontActors::scheduler, ReadInvariants{},
                              [](PendingRequest& asker, const InvariantReport& report) {
                                answer_with(asker, 200, invariants_shape, report);
                              });
}
}  // namespace

Resource job_resource() {
  return {.shapes = {described<job_shape>, described<recovery_shape>, described<invariants_shape>},
          .lists = {{"Jobs", "Job"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/recovery",
               .summary = "The recovery of the last start",
               .needs = Scope::operations_read,
               .answer = "Recovery",
               .read = recovery},
              {.method = "GET",
               .pattern = "/api/v1/jobs",
               .summary = "The jobs and their last runs",
               .needs = Scope::operations_read,
               .answer = "Jobs",
               .read = list_jobs,
               .whole_list = true},
              {.method = "POST",
               .pattern = "/api/v1/jobs/{name}/run",
               .summary = "Run a job now",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::no_body,
               .answer = "Job",
               .refusals = {Errc::not_found},
               .read = run},
              {.method = "GET",
               .pattern = "/api/v1/invariants",
               .summary = "The last check of the books",
               .needs = Scope::operations_read,
               .answer = "Invariants",
               .read = invariants},
          }};
}
}  // namespace settled
