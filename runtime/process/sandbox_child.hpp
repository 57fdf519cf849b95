// Runs settled-sandbox as a child process. If it ends unexpectedly, it is started again on the same port.
#pragma once
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

namespace settled {

class SandboxChild {
 public:
  struct Settings {
    std::filesystem::path program;   // settled-sandbox
    std::filesystem::path data_dir;  // its own folder
    std::uint16_t port = 0;          // 0: any free port; it stays the same when the child is restarted
    std::string key_id, key;
    std::function<void(const std::string& what)> on_event = [](const std::string&) {};
  };
  explicit SandboxChild(Settings settings);
  ~SandboxChild();
  SandboxChild(const SandboxChild&) = delete;
  SandboxChild& operator=(const SandboxChild&) = delete;

  /// Blocks until the sandbox is ready. Throws std::runtime_error if it cannot be started.
  void start();
  void stop();
  std::string url() const;
  int pid() const { return pid_; }

 private:
  void keep();
  int launch();

  Settings settings_;
  std::string url_, failure_;
  std::atomic<int> pid_{0};
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  std::thread thread_;  // starts the child; the kernel's signal "your parent died" follows this thread
};

}  // namespace settled
