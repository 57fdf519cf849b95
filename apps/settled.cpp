// settled: the settlement runtime. Reads its configuration, starts, settles until it is told to end.
#include "apps/init/init.hpp"
#include "config/load.hpp"
#include "config/places.hpp"
#include "connectors/registry.hpp"
#include "http/openapi/openapi.hpp"
#include "runtime/process/fit_database.hpp"
#include "runtime/process/service_manager.hpp"
#include "runtime/system.hpp"
#include "storage/migrations.hpp"
#include "telemetry/demo_clock.hpp"
#include "telemetry/failpoint.hpp"
#include "telemetry/log.hpp"

#include <chrono>
#include <csignal>
#include <filesystem>
#include <iostream>
#include <stop_token>
#include <thread>
#include <unistd.h>

extern char** environ;

namespace {
/// One name per line, as FAILPOINT takes it, and behind a tab what has happened there.
void print_failpoints() {
  for (const auto& place : settled::failpoints()) {
    if (!place.name.ends_with("_k")) {
      std::cout << place.name << '\t' << place.where << '\n';
      continue;
    }
    for (const auto& migration : settled::embedded_migrations())
      std::cout << place.name.substr(0, place.name.size() - 1) << migration.number << '\t' << "migration "
                << migration.name << " has run and is not committed\n";
  }
}

/// A start may hang, on a database that never answers say. A signal gives it two seconds more to come up and
/// then to end in order; after that it ends at once: nothing that counts is only in memory.
void end_a_start_that_hangs(const std::stop_token& started) {
  using namespace std::chrono_literals;
  constexpr std::chrono::milliseconds look_every = 50ms, patience = 2s;
  for (auto waited = 0ms; !started.stop_requested(); std::this_thread::sleep_for(look_every)) {
    sigset_t pending;
    sigpending(&pending);
    const int signal = sigismember(&pending, SIGINT) == 1 ? SIGINT : SIGTERM;
    if (sigismember(&pending, signal) != 1 || (waited += look_every) < patience) continue;
    std::cerr << "settled: ended by a signal while it was starting.\n";
    ::_exit(128 + signal);
  }
}

void say_ready(const settled::Config& config, const std::string& url, bool first_start) {
  // Then standard output has lines of the log only.
  if (config.log.to == settled::LogStream::out) return settled::log_info("ready", {{"url", url}});
  const auto& folder = config.storage.data_dir;
  if (first_start && config.sandbox.enabled) {
    const auto beside = settled::program_folder() / "settlectl";
    std::cerr << "The ledger is new. For accounts and payments to look at, run in another terminal: "
              << beside.string() << " --data-dir " << std::filesystem::absolute(folder) << " demo\n";
  }
  std::cout << "settled ready " << url << " (data in " << folder << "; stop with Ctrl-C)" << std::endl;
}
}  // namespace

int main(int argc, char** argv) {
  auto loaded = settled::load_config(argc, argv, environ, settled::connector_schemas());
  if (loaded.command == settled::Command::failpoints) {
    print_failpoints();
    return 0;
  }
  if (loaded.command == settled::Command::openapi) {
    std::cout << settled::openapi_document() << '\n';
    return 0;
  }
  if (loaded.command == settled::Command::init) return settled::init_installation(loaded.init);
  // A start that goes on examines its database itself.
  if (const bool goes_on =
          loaded.command == settled::Command::run && loaded.problems.empty() && loaded.risks.empty();
      loaded.has_all_values && settled::has_production_rules(loaded.config.environment) && !goes_on)
    loaded.risks.append_range(settled::objections_to_database_of(loaded.config));
  if (const int code = settled::answer_command(loaded, std::cout, std::cerr);
      code != 0 || loaded.command != settled::Command::run)
    return code;
  settled::arm_failpoints(loaded.config.failpoint);
  if (loaded.config.environment == settled::Environment::development) settled::follow_demo_clock();
  for (const auto& note : loaded.notes) std::cerr << note << '\n';

  // Blocked before the first thread, so that only wait_for_end takes them.
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN);

  std::error_code unknown;
  const bool first_start =
      !std::filesystem::exists(settled::lock_file_in(loaded.config.storage.data_dir), unknown);
  settled::System system(loaded.config, settled::program_folder());
  try {
    const std::jthread watch(end_a_start_that_hangs);
    system.start();
  } catch (const settled::StartFailure& failure) {
    std::cerr << "settled: " << failure.what() << " Not started (" << failure.code << ").\n";
    return failure.code;
  }
  say_ready(loaded.config, system.http_url(), first_start);
  settled::tell_service_manager("READY=1");
  const int code = system.wait_for_end();
  settled::tell_service_manager("STOPPING=1");
  system.stop();
  return code;
}
