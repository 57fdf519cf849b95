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
void append_job(std::string& out, const JobView& job) {
  out += '{';
  append_json_member(out, "name", job.name);
  append_json_member(out, "purpose", job.purpose);
  append_json_number(out, "every_seconds", job.every_s);
  append_json_bool(out, "running", job.running);
  append_json_number(out, "runs", job.runs);
  append_json_time(out, "last_started", job.last_started);
  append_json_time(out, "last_ended", job.last_ended);
  append_json_name(out, "last_ok");
  out += job.last_ended == 0 ? "null" : job.last_ok ? "true" : "false";
  append_json_nullable(out, "last_result", job.last_result);
  out += '}';
}

Task list_jobs(Call& call) {
  query_of(call);
  return ask<JobsReport>(&FrontActors::scheduler, ReadJobs{},
                         [](PendingRequest& asker, const JobsReport& report) {
                           if (refused(asker, report.refusal)) return;
                           answer_list(asker, "jobs", report.jobs, append_job);
                         });
}

Task run(Call& call) {
  const auto name = name_in_path(call);
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
  const auto show = [name](PendingRequest& asker, const JobsReport& report) {
    if (refused(asker, report.refusal)) return;
    const auto job = std::find_if(report.jobs.begin(), report.jobs.end(),
                                  [&](const JobView& each) { return each.name == name; });
    if (job == report.jobs.end()) {
      refused(asker, {Errc::not_found, "path:id", say_account("no_job", name), say_account("a_job")});
      return;
    }
    answer_json(asker, 200, [&](std::string& out) { append_job(out, *job); });
  };
  return ask<JobsReport>(&FrontActors::scheduler, RunJob{call.acting(), name}, show, &FrontLimits::job_max);
}

void append_recovery(std::string& out, const RecoveryReport& report) {
  out += '{';
  append_json_bool(out, "done", report.done);
  append_json_time(out, "started_at", report.started_at);
  append_json_time(out, "ended_at", report.ended_at);
  append_json_number(out, "taken_up", report.taken_up);
  append_json_name(out, "found");
  out += '{';
  append_json_number(out, "FUNDS_LOCKED", report.funds_locked);
  append_json_number(out, "EXECUTING", report.executing);
  append_json_number(out, "CONFIRMING", report.confirming);
  append_json_number(out, "waiting", report.waiting);
  out += '}';
  append_json_number(out, "resolved", report.resolved);
  append_json_number(out, "left", report.left);
  append_json_number(out, "parked", report.parked);
  out += '}';
}

Task recovery(Call& call) {
  query_of(call);
  return ask<RecoveryReport>(
      &FrontActors::intake, ReadRecovery{}, [](PendingRequest& asker, const RecoveryReport& report) {
        answer_json(asker, 200, [&](std::string& out) { append_recovery(out, report); });
      });
}

void append_invariants(std::string& out, const InvariantReport& report) {
  out += '{';
  append_json_name(out, "ok");
  out += !report.checked ? "null" : report.ok ? "true" : "false";
  append_json_time(out, "checked_at", report.at);
  append_json_name(out, "seconds");
  fmt::format_to(std::back_inserter(out), "{:.3f}", report.seconds);
  append_json_name(out, "invariants");
  out += '[';
  for (const InvariantView& each : report.invariants) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "name", each.name);
    append_json_number(out, "violations", each.violations);
    append_json_nullable(out, "example", each.example);
    out += '}';
  }
  out += ']';
  append_json_nullable(out, "failure", report.failure);
  append_json_bool(out, "stale", report.stale);
  out += '}';
}

Task invariants(Call& call) {
  query_of(call);
  return ask<InvariantReport>(
      &FrontActors::scheduler, ReadInvariants{}, [](PendingRequest& asker, const InvariantReport& report) {
        answer_json(asker, 200, [&](std::string& out) { append_invariants(out, report); });
      });
}
}  // namespace

Resource job_resource() {
  return {.schemas = R"json({
"Recovery": {"type": "object", "required": ["done", "taken_up", "found", "resolved", "left", "parked"], "properties": {
  "done": {"type": "boolean"}, "started_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"},
  "taken_up": {"type": "integer"}, "found": {"type": "object", "description": "Of those taken up, how many in which state.", "properties": {
    "FUNDS_LOCKED": {"type": "integer"}, "EXECUTING": {"type": "integer"}, "CONFIRMING": {"type": "integer"}, "waiting": {"type": "integer"}}},
  "resolved": {"type": "integer", "description": "Final by now."}, "left": {"type": "integer"}, "parked": {"type": "integer"}}},
"Job": {"type": "object", "required": ["name", "purpose", "every_seconds", "running", "runs", "last_started", "last_ended", "last_ok", "last_result"], "properties": {
  "name": {"type": "string"}, "purpose": {"type": "string"}, "every_seconds": {"type": "integer"}, "running": {"type": "boolean"}, "runs": {"type": "integer"},
  "last_started": {"$ref": "#/components/schemas/Time"}, "last_ended": {"$ref": "#/components/schemas/Time"},
  "last_ok": {"type": ["boolean", "null"]}, "last_result": {"type": ["string", "null"]}}},
"Jobs": {"type": "object", "required": ["jobs"], "properties": {"jobs": {"type": "array", "items": {"$ref": "#/components/schemas/Job"}}}},
"Invariants": {"type": "object", "required": ["ok", "checked_at", "seconds", "invariants", "failure", "stale"], "properties": {
  "ok": {"type": ["boolean", "null"], "description": "Null: nothing was checked yet. False stops all sends."},
  "checked_at": {"$ref": "#/components/schemas/Time"}, "seconds": {"type": "number"},
  "invariants": {"type": "array", "items": {"type": "object", "required": ["name", "violations", "example"], "properties": {
    "name": {"type": "string"}, "violations": {"type": "integer"}, "example": {"type": ["string", "null"]}}}},
  "failure": {"type": ["string", "null"], "description": "Why the last check could not run; the rest is then of the one before. Repeated, it stops all sends."},
  "stale": {"type": "boolean", "description": "Three checks should have run since."}}}
})json",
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
               .read = list_jobs},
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
