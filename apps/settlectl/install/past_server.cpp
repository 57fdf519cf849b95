#include "apps/settlectl/install/past_server.hpp"

#include "config/places.hpp"
#include "postgres/child_process.hpp"
#include "telemetry/demo_clock.hpp"
#include "text/catalogue/office.hpp"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <fstream>
#include <sys/wait.h>
#include <thread>

namespace settled::ctl {

PastServer::PastServer(const Context& context, Micros start) {
  namespace fs = std::filesystem;
  const auto data = fs::absolute(context.data_dir), folder = data / "demo";
  fs::create_directories(folder);
  fs::permissions(data, fs::perms::owner_all);
  clock_file_ = folder / "clock";
  std::ofstream(clock_file_) << std::string(sizeof(Micros), '\0');
  behind_ = &map_demo_clock(clock_file_.c_str());
  *behind_ = wall_time() - start;

  // With a file of its own, no configuration of this machine can lead it to a real database or bank.
  const auto config = folder / "settled.toml";
  std::ofstream(config) << "environment = \"development\"\n[settlement]\ninquiry_first_ms = 10\n";
  ChildSpec spec{.command = {program_folder() / "settled", "--config", config, "--data-dir", data,
                             "--http-port", "0", "--grpc-port", "0"},
                 .environment = {std::string(demo_clock_variable) + '=' + clock_file_.string()},
                 .log = folder / "settled.log",
                 .death_signal = SIGTERM,
                 .become = {}};
  for (const char* name : {"PATH", "ASAN_OPTIONS", "LSAN_OPTIONS"})
    if (const char* value = std::getenv(name)) spec.environment.push_back(std::string(name) + '=' + value);
  pid_ = spawn_child(spec);
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(context.timeout_seconds);
  for (; !read_endpoint(context); std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
    if (child_ended(pid_)) pid_ = 0;
    if (pid_ != 0 && std::chrono::steady_clock::now() < until) continue;
    stop();
    throw Stop(exit_away, say_office("month_no_server", spec.log.string()));
  }
}

void PastServer::move_to(Micros time) {
  const std::atomic_ref behind(*behind_);
  behind.store(std::clamp<Micros>(wall_time() - time, 0, behind.load()));
}

void PastServer::stop() {
  if (pid_ != 0 && ::kill(pid_, SIGTERM) == 0) ::waitpid(pid_, nullptr, 0);
  std::error_code ignored;
  std::filesystem::remove(clock_file_, ignored);
}
}  // namespace settled::ctl
