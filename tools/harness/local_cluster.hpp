// A whole cluster on this machine: three nodes, their PostgreSQL under Patroni, and one sandbox.
#pragma once
#include "tools/harness/patroni.hpp"
#include "tools/harness/running_settled.hpp"
#include "tools/harness/web.hpp"

#include <deque>

namespace settled::tools {

struct LocalClusterSettings {
  std::filesystem::path folder;   // keys that are there already are kept
  std::filesystem::path program;  // settled, in a build folder
  bool isolated = false;          // see Machines
  int patroni_ttl_s = 20;
  int sandbox_port = free_port();
  std::vector<std::string> flags = {}, environment = {};  // for each node
};

/// Node n runs on machine n. REQUIRES: one thread makes, changes and destroys it.
class LocalCluster {
 public:
  static constexpr int size = 3;

  /// Starts all but the nodes. Throws std::runtime_error.
  explicit LocalCluster(LocalClusterSettings settings);
  ~LocalCluster();
  LocalCluster(const LocalCluster&) = delete;
  LocalCluster& operator=(const LocalCluster&) = delete;

  /// Mends the network, starts what does not run, and waits until all of it could take over.
  void make_whole();
  void launch(int n);
  /// Waits until a node other than `not_this` takes requests as the owner.
  int owner(int not_this = -1) const;
  void cut_from_database(int from) const;
  void lose_primary();
  void hang_primary() { patroni_.freeze(patroni_.primary()); }

  RunningSettled& node(int n) { return nodes_.at(static_cast<std::size_t>(n)); }
  const Machines& machines() const { return machines_; }

  // From any thread.
  int port(int n) const { return ports_.at(static_cast<std::size_t>(n)).http; }
  std::string url(int n) const { return "http://" + machines_.address(n) + ':' + std::to_string(port(n)); }
  std::string sandbox_url() const { return "http://127.0.0.1:" + std::to_string(settings_.sandbox_port); }
  std::string database_url() const { return patroni_.url(); }
  const std::string& api_key() const { return api_key_; }

 private:
  struct Ports {
    int http = free_port(), cluster = free_port();
  };
  void make_keys();

  const LocalClusterSettings settings_;
  Machines machines_;
  Patroni patroni_;
  const std::array<Ports, size> ports_{};
  std::deque<RunningSettled> nodes_;
  std::string api_key_;
  pid_t sandbox_ = 0;
};
}  // namespace settled::tools
