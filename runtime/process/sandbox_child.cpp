#include "runtime/process/sandbox_child.hpp"

#include "postgres/child_process.hpp"
#include "telemetry/demo_clock.hpp"
#include "text/json/json_value.hpp"

#include <chrono>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <signal.h>
#include <stdexcept>
#include <unistd.h>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// The URL that this child wrote down when it was ready. Empty: not ready yet.
std::string ready_url(const std::filesystem::path& file, int pid) {
  std::ifstream in(file);
  const auto json = json_value_from(std::string(std::istreambuf_iterator<char>(in), {}));
  const JsonValue *of = json ? json->member("pid") : nullptr, *at = json ? json->member("url") : nullptr;
  // The file may be that of an earlier sandbox.
  if (!of || !at || of->text != std::to_string(pid)) return {};
  const auto& url = at->text;
  return url.starts_with("http://127.0.0.1:") ? url : std::string();
}
}  // namespace

SandboxChild::SandboxChild(Settings settings) : settings_(std::move(settings)) {}
SandboxChild::~SandboxChild() { stop(); }

void SandboxChild::start() {
  std::filesystem::create_directories(settings_.data_dir);
  thread_ = std::thread([this] { keep(); });
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return !url_.empty() || !failure_.empty(); });
  if (!failure_.empty()) throw std::runtime_error("the sandbox did not start: " + failure_);
}

void SandboxChild::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  if (thread_.joinable()) thread_.join();
}

std::string SandboxChild::url() const {
  const std::lock_guard lock(mutex_);
  return url_;
}

int SandboxChild::launch() {
  ChildSpec spec;
  spec.command = {settings_.program.string(),
                  "--data-dir",
                  settings_.data_dir.string(),
                  "--port",
                  std::to_string(settings_.port),
                  "--key-id",
                  settings_.key_id};
  spec.environment = {"PATH=/usr/bin:/bin", "TZ=UTC", "SETTLED_SANDBOX_KEY=" + settings_.key};
  // Passes on the options of the sanitizers, in case the sandbox was built with one.
  for (const char* name : {"ASAN_OPTIONS", "LSAN_OPTIONS", "TSAN_OPTIONS", demo_clock_variable})
    if (const char* value = std::getenv(name)) spec.environment.push_back(std::string(name) + '=' + value);
  spec.log = settings_.data_dir / "sandbox.log";
  spec.death_signal = SIGTERM;
  return spawn_child(spec);
}

void SandboxChild::keep() {
  auto pause = 50ms;
  for (bool first = true;; first = false) {
    std::string why;
    try {
      pid_ = launch();
    } catch (const std::exception& e) {
      why = e.what();
    }
    const auto started = std::chrono::steady_clock::now();
    bool told = false;
    std::unique_lock lock(mutex_);
    while (why.empty()) {
      if (!told) {
        const auto url = ready_url(settings_.data_dir / "sandbox.json", pid_);
        if (!url.empty()) {
          told = true;
          url_ = url;
          settings_.port = static_cast<std::uint16_t>(std::stoul(url.substr(url.rfind(':') + 1)));
          changed_.notify_all();
          if (!first) settings_.on_event("back at " + url);
        }
      }
      if (const auto status = child_ended(pid_)) {
        why = describe_end(*status);
        break;
      }
      if (changed_.wait_for(lock, told ? 50ms : 5ms, [this] { return stopping_; })) {
        ::kill(pid_, SIGTERM);
        bool ended = false;
        for (int i = 0; i < 400 && !(ended = child_ended(pid_).has_value()); ++i)
          std::this_thread::sleep_for(5ms);
        if (!ended) ::kill(pid_, SIGKILL);
        return;
      }
    }
    pid_ = 0;
    if (first && !told) {
      failure_ = why + ", see " + (settings_.data_dir / "sandbox.log").string();
      changed_.notify_all();
      return;
    }
    settings_.on_event(why + "; starting it again");
    // A child that ran for a while is started again at once. After a failure at the start, the pause grows.
    pause = std::chrono::steady_clock::now() - started > 5s ? 50ms : std::min(pause * 2, 2000ms);
    if (changed_.wait_for(lock, pause, [this] { return stopping_; })) return;
  }
}
}  // namespace settled
