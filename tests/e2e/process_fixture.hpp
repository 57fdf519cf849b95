// The real settled with all that comes with it (its PostgreSQL, its sandbox), as a child of the test:
// driven over its port, killed at will, started again on the same folder, and judged from outside.
#pragma once
#include "storage/check/verify.hpp"
#include "tools/harness/running_settled.hpp"

#include <atomic>
#include <chrono>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <sys/types.h>
#include <thread>
#include <vector>

namespace settled::tests {

using tools::eventually;
using tools::Headers;
using tools::Reply;

/// A client that is patient enough for a build with sanitizers. It compares each answer with /openapi.json.
class Http : private tools::Web {
 public:
  explicit Http(const std::string& url, std::string api_key = {})
      : Web(url, std::move(api_key), std::chrono::seconds(90)) {}

  Reply get(const std::string& path);
  Reply post(const std::string& path, const std::string& body, const std::string& idempotency_key = {});
  Reply remove(const std::string& path);
  /// With these headers only, without the API key.
  Reply send(const std::string& method, const std::string& path, const Headers& headers,
             const std::string& body);
  using Web::url;
};

/// Collects what an event stream says, until it goes.
class EventStream {
 public:
  EventStream(const std::string& url, const std::string& api_key, const std::string& path);
  ~EventStream();
  EventStream(const EventStream&) = delete;
  EventStream& operator=(const EventStream&) = delete;
  std::string seen() const;
  /// The server has closed it.
  bool ended() const { return ended_; }

 private:
  struct Client;
  std::unique_ptr<Client> client_;
  mutable std::mutex mutex_;
  std::string seen_;
  std::atomic<bool> ended_{false};
  std::thread reader_;
};

class Settled {
 public:
  /// A fresh folder, nothing started. `flags` come on top of --data-dir and free ports.
  explicit Settled(std::vector<std::string> flags = {});
  /// Ends whatever is left of it and removes the folder; shows the log when the test has failed.
  ~Settled();
  Settled(const Settled&) = delete;
  Settled& operator=(const Settled&) = delete;

  /// Returns at once. From the thread that made this object: the kernel ends the child with that thread.
  void launch();
  /// Throws with the log when it ended instead.
  void await_ready();
  /// The same; false when it ended instead.
  bool comes_up();
  /// FAILPOINT of the next launches; empty for none.
  void arm(std::string failpoint) { failpoint_ = std::move(failpoint); }
  /// Looks whether it has died.
  bool has_ended() { return !process_.running() || process_.ended().has_value(); }
  void start() {
    launch();
    await_ready();
  }
  /// Sends the signal and waits: the exit code, or minus the signal that ended it.
  int end(int signal) { return process_.end(signal); }
  /// The same without a signal of ours.
  int await_end() { return process_.await_end(); }
  /// With SIGTERM; the exit code must be 0 and no sanitizer may have said a word.
  void end_in_order();
  bool running() const { return process_.running(); }
  /// kill -9, by the pid that the child wrote down; waits until it has one that was not killed yet.
  void kill_postmaster();
  void kill_sandbox();

  // As endpoint.json had it at the last start; from any thread.
  std::string url() const { return process_.endpoint("http"); }
  std::string api_key() const { return process_.endpoint("api_key"); }
  std::string sandbox_url() const { return process_.endpoint("sandbox"); }
  std::string database_url() const { return process_.endpoint("database_url"); }
  Http http() const { return Http(url(), api_key()); }
  pid_t pid() const { return process_.pid(); }
  long resident_kb() const;
  const std::filesystem::path& folder() const { return folder_; }
  std::string log() const { return process_.log(); }

  /// Scripts a fault at the bank: "error", {{"rate", 0.3}, …}.
  void fault(const std::string& kind, const std::string& more) const;
  void clear_faults() const;
  /// How often the scripts in force have struck, all of them or those of one kind.
  int faults_fired(const std::string& kind = "") const;
  /// The books against the bank's log.
  Verdict verify(const std::vector<std::string>& acknowledged) const;

 private:
  const std::filesystem::path folder_;
  const std::vector<std::string> flags_;
  std::string failpoint_;
  tools::RunningSettled process_;
  pid_t postmaster_killed_ = 0, sandbox_killed_ = 0;
};

}  // namespace settled::tests
