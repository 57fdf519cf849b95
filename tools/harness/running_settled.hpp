// The one place that starts a real `settled` as a child process, for tests, drill and bench. It finds the
// process's own children (PostgreSQL, the sandbox's bank) by what they wrote down, kills them on request, and
// leaves nothing behind.
#pragma once
#include "tools/harness/web.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <sys/types.h>
#include <thread>
#include <vector>

namespace settled::tools {

/// Returns false if the condition did not come true in time. It looks every 4 ms at first, and less often
/// as the wait goes on, because most looks are requests that take the server's CPU.
template <class Condition>
bool eventually(Condition condition, std::chrono::milliseconds most = std::chrono::seconds(120)) {
  using std::chrono::milliseconds, std::chrono::steady_clock;
  const auto began = steady_clock::now();
  while (!condition()) {
    const auto waited = std::chrono::duration_cast<milliseconds>(steady_clock::now() - began);
    if (waited > most) return false;
    std::this_thread::sleep_for(std::clamp(waited / 10, milliseconds(4), milliseconds(100)));
  }
  return true;
}

std::string content_of(const std::filesystem::path& file);

/// A free port on 127.0.0.1, outside the range from which the kernel takes ports for connections: it is still
/// free when a bank opens it again. Ports are given in turn, because a server may bind its own much later.
int free_port();

class RunningSettled {
 public:
  /// `data` is the --data-dir of each start, `log` takes what the program prints.
  RunningSettled(std::filesystem::path data, std::filesystem::path log);
  /// Calls end_all. The folder stays.
  ~RunningSettled();
  RunningSettled(const RunningSettled&) = delete;
  RunningSettled& operator=(const RunningSettled&) = delete;

  /// Starts `program` with --data-dir and free ports, then `flags`. Returns at once. `environment` has lines
  /// NAME=value; the program sees these, a path, and what the sanitizers need. REQUIRES: the thread that made
  /// this object. The kernel ends the child together with that thread.
  void launch(const std::filesystem::path& program, const std::vector<std::string>& flags,
              const std::vector<std::string>& environment = {}, int http_port = 0);
  /// Waits until its port is open. Returns the exit code if it ended instead, and throws after two minutes.
  std::optional<int> await_port();
  /// Sends the signal and waits. Returns the exit code, or minus the signal that ended it.
  int end(int signal);
  int await_end();
  /// The exit code, if it has ended by itself since the last look.
  std::optional<int> ended();
  bool running() const { return pid_ > 0; }
  pid_t pid() const { return pid_; }

  /// 0 if there is none.
  pid_t postmaster() const;
  pid_t sandbox() const;
  /// All processes of its private PostgreSQL.
  std::vector<pid_t> database_processes() const;

  /// A member of endpoint.json as it was at the last start: "http", "api_key", "sandbox", "database_url".
  /// From any thread.
  std::string endpoint(const std::string& name) const;
  /// Ends all processes that are left, in order if they can.
  void end_all();

  std::string log() const { return content_of(log_); }
  const std::filesystem::path& data() const { return data_; }

 private:
  const std::filesystem::path data_, log_;
  pid_t pid_ = 0;
  mutable std::mutex mutex_;
  std::map<std::string, std::string> endpoint_;
};

}  // namespace settled::tools
