// settlectl server invariants, job, recovery: the service's own checks and jobs.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdio>
#include <memory>
#include <thread>

namespace settled::ctl {
namespace {
int invariants(const Context& context) {
  ApiClient client(context);
  const auto report = fetch(client, "/api/v1/invariants");
  const auto ok = report.find("ok");
  const bool checked = ok != report.end() && ok->is_boolean();
  const auto failure = text(report, "failure");
  const bool now = checked && failure.empty() && !report.value("stale", false);
  const int code = now && ok->get<bool>() ? exit_ok : exit_failed;
  if (context.json) {
    std::puts(dumped(report).c_str());
    return code;
  }
  if (!checked) {
    print(failure.empty() ? say_ctl("ctl_not_checked") : say_ctl("ctl_could_not_check", failure));
    return code;
  }
  print_table(report.value("invariants", json::array()),
              {{heading("col_invariant"),
                [](const json& each) {
                  return coloured(text(each, "name"),
                                  text(each, "violations") == "0" ? Colour::plain : Colour::red);
                }},
               {right("violations"), "violations"},
               {heading("col_example"), "example"}});
  const auto verdict = !ok->get<bool>() ? coloured(say_ctl("ctl_rules_broken"), Colour::red)
                       : now            ? coloured(say_ctl("ctl_rules_hold"), Colour::green)
                                        : coloured(say_ctl("ctl_rules_held"), Colour::yellow);
  print(say_ctl("ctl_checked_at", verdict, moment(report, "checked_at"), text(report, "seconds")));
  if (!failure.empty())
    print(say_ctl("ctl_check_failed", failure), Colour::red);
  else if (!now)
    print(say_ctl("ctl_check_too_old"), Colour::red);
  return code;
}

void print_jobs(const json& jobs) {
  print_table(
      jobs,
      {{heading("col_job"), "name"},
       {right(heading("col_every")), [](const json& job) { return age(job.value("every_seconds", json())); }},
       {heading("col_last_run"),
        [](const json& job) {
          return job.value("running", false)         ? in_own(say_ctl("ctl_job_running"))
                 : moment(job, "last_ended").empty() ? in_own(say_ctl("ctl_never"))
                                                     : moment(job, "last_ended");
        }},
       {"",
        [](const json& job) {
          return job.value("last_ok", json()) == false ? coloured(say_ctl("ctl_job_failed"), Colour::red)
                                                       : "";
        }},
       {right(heading("col_runs")), "runs"},
       {heading("col_result"), "last_result"},
       {heading("col_purpose"), "purpose"}});
}

int list_jobs(const Context& context) {
  ApiClient client(context);
  const auto jobs = fetch(client, "/api/v1/jobs").at("data");
  if (context.json)
    print_json(jobs.get<std::vector<json>>());
  else
    print_jobs(jobs);
  return exit_ok;
}

/// For a run that has outlasted its request. Null: a restart has ended it.
json await_job(ApiClient& client, const std::string& name) {
  const auto look = [&] {
    for (const auto& job : fetch(client, "/api/v1/jobs").value("data", json::array()))
      if (text(job, "name") == name) return job;
    return json::object();
  };
  auto job = look();
  const auto started = text(job, "last_started");
  while (job.value("running", false) && text(job, "last_started") == started) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    job = look();
  }
  return text(job, "last_started") == started && text(job, "last_ended") >= started ? job : json();
}

int run_job(const Context& context, const std::string& name) {
  ApiClient client(context);
  const auto answer = client.post("/api/v1/jobs/" + percent_encoded(name) + "/run", "{}");
  const bool goes_on = answer.status == 503 && answer.body.find("\"still_working\"") != std::string::npos;
  auto job = goes_on ? await_job(client, name) : json();
  if (job.is_null()) job = parsed(answer, client.url());
  if (context.json)
    std::puts(dumped(job).c_str());
  else
    print_jobs(json::array({job}));
  return job.value("last_ok", json()).is_boolean() && !job["last_ok"].get<bool>() ? exit_failed : exit_ok;
}

int recovery(const Context& context) {
  ApiClient client(context);
  const auto report = fetch(client, "/api/v1/recovery");
  const bool done = report.value("done", false);
  if (context.json) {
    std::puts(dumped(report).c_str());
    return done ? exit_ok : exit_pending;
  }
  const auto started = moment(report, "started_at");
  if (done)
    print(say_ctl("ctl_recovery_ended", coloured(say_ctl("ctl_done"), Colour::green), started,
                  moment(report, "ended_at")));
  else
    print(say_ctl("ctl_recovery_started", coloured(say_ctl("ctl_under_way"), Colour::yellow), started));
  Table table({heading("col_taken_up_at_the_start"), right(heading("col_settlements"))});
  table.add({in_own(say_ctl("ctl_in_all")), text(report, "taken_up")});
  const auto found = report.value("found", json::object());
  for (const auto& [state, count] : found.items()) table.add({"  " + state, count.dump()});
  table.add({in_own(say_ctl("ctl_final_by_now")), text(report, "resolved")});
  table.add({in_own(say_ctl("ctl_still_open")), text(report, "left")});
  table.add({in_own(say_ctl("ctl_parked")), text(report, "parked")});
  table.print();
  return done ? exit_ok : exit_pending;
}
}  // namespace

void add_checks(CLI::App& app, Line& line) {
  auto* books =
      command(app, "server invariants", "Show the result of the server's own last check of the books",
              "  settlectl server invariants\n\n"
              "Exit codes: 0 all hold, 1 one is broken and nothing is sent, or the\n"
              "last check is missing, too old or could not run.\n");
  books->callback([&line] { line.run = [&line] { return invariants(line.context); }; });

  auto* jobs = command(app, "server job", "Background jobs, and their last runs",
                       "  settlectl server job\n"
                       "  settlectl server job run check_invariants\n");
  add_list(*jobs, line, "List the background jobs, with their last runs",
           [&line] { return list_jobs(line.context); });
  const auto name = std::make_shared<std::string>();
  auto* now = command(*jobs, "run", "Run a background job now, and wait for it",
                      "  settlectl server job run check_invariants\n\n"
                      "Exit codes: 0 it ran, 1 it ran and failed, 65 there is no such job.\n");
  now->add_option("NAME", *name, "A job of the list")->required();
  now->callback([&line, name] { line.run = [&line, name] { return run_job(line.context, *name); }; });

  auto* start =
      command(app, "server recovery", "Show what the last start found unfinished, and what is left of it",
              "  settlectl server recovery --json\n\n"
              "Exit codes: 0 done, 2 under way.\n");
  start->callback([&line] { line.run = [&line] { return recovery(line.context); }; });
}
}  // namespace settled::ctl
