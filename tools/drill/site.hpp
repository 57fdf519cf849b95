// The programs of one drill: settled, its PostgreSQL and the sandbox's bank. The drill starts them, kills
// them, and starts them again on the same folder.
#pragma once
#include "tools/drill/status_watch.hpp"
#include "tools/harness/local_cluster.hpp"
#include "tools/harness/running_settled.hpp"

#include <atomic>
#include <chrono>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <random>
#include <stdexcept>
#include <string>
#include <sys/types.h>
#include <thread>
#include <vector>

namespace settled::drill {
using tools::content_of;
using tools::eventually;
using tools::free_port;
using tools::Reply;
using tools::Web;

/// The drill could not do its own part, or settled did not come back: the sentence says which.
struct Broken : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Endpoint {
  std::string http, sandbox, database_url, api_key;
};

struct SiteSettings {
  std::filesystem::path folder, program_folder;
  std::string program = "settled";
  /// On top of --data-dir, --config and the ports.
  std::vector<std::string> flags = {};
  /// "NAME=value"
  std::vector<std::string> environment = {};
  /// Short time limits, so that a round takes about a second. The rules are the same.
  bool quick = true;
  /// More lines of [settlement].
  std::string settlement = {};
  /// The whole settled.toml, in place of ours.
  std::string toml = {};
  /// Of a bank that settled does not start itself; empty: the sandbox that it starts.
  std::string bank_url = {};
  /// Three nodes in place of one process. Then `start` makes the cluster whole, and `cluster` has the
  /// processes.
  bool cluster = false;
  /// It outlives the site. Null: none.
  StatusWatch* watch = nullptr;
  std::chrono::milliseconds watch_every{200};
};

class Site {
 public:
  explicit Site(SiteSettings settings);
  /// Its destructor ends all processes that are left. The folder stays.

  /// From the thread that made this object: the kernel ends the child with that thread.
  void launch(const std::vector<std::string>& environment = {});
  /// Throws Broken when it ends instead, or takes longer than two minutes.
  void await_endpoint();
  /// Its port is open and it says that it takes work.
  void await_ready();
  /// What settled itself reports as wrong.
  std::string complaints() const;
  void start() {
    if (cluster_) return cluster_->make_whole();
    launch();
    await_endpoint();
  }
  /// Sends the signal and waits: the exit code, or minus the signal that ended it.
  int end(int signal);
  /// The exit code, where it has ended by itself.
  std::optional<int> ended() { return process_.ended(); }
  bool running() const { return process_.running(); }
  /// Its port is open.
  bool serves() const { return std::filesystem::exists(data() / "endpoint.json"); }
  pid_t pid() const { return process_.pid(); }

  /// Each returns whether there was one to kill.
  bool kill_postmaster(int signal);
  bool kill_backend(std::mt19937_64& chance);
  bool kill_sandbox();
  void kill_everything();
  /// Stops, or lets go on, every process of the database.
  void freeze_database(bool frozen);

  /// Null without one.
  tools::LocalCluster* cluster() const { return cluster_.get(); }
  /// As a load balancer does with a node that is silent. -1: none.
  void avoid(int node) { avoided_ = node; }

  /// As endpoint.json had it at the last start. Of a cluster: any node. From any thread.
  Endpoint endpoint() const;
  std::unique_ptr<Web> web() const;
  /// The bank's port for scripts and its log; waits until it answers.
  Reply bank(const std::string& method, const std::string& path, const std::string& body = {}) const;
  std::string log() const;
  const std::filesystem::path& folder() const { return settings_.folder; }
  const std::filesystem::path& data() const { return process_.data(); }
  const std::filesystem::path& program_folder() const { return settings_.program_folder; }
  /// The fault is over: ends the watch, if there is one, and waits until `status` says this word.
  void end_watch(const std::string& word = "well");
  int starts() const { return starts_; }

 private:
  void write_settings();

  const SiteSettings settings_;
  tools::RunningSettled process_;
  const int sandbox_port_ = free_port();
  std::unique_ptr<tools::LocalCluster> cluster_;
  std::atomic<int> avoided_{-1};
  int starts_ = 0;
  std::jthread watching_;
};

}  // namespace settled::drill
