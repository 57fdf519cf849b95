// Tries for the lease without end, renews it while this node has it, and keeps the list of nodes.
#pragma once
#include "cluster/mesh.hpp"
#include "cluster/succession.hpp"
#include "runtime/cluster/follower.hpp"
#include "storage/cluster/pg_roster.hpp"

namespace settled {

/// Thread-safe.
class LeaseWatch {
 public:
  /// `open_breakers` gives nothing until this node's actors own the ledger.
  LeaseWatch(Process& process, const Follower& follower, Mesh& mesh,
             std::function<std::optional<std::vector<std::string>>()> open_breakers);
  /// Takes this node off the list.
  ~LeaseWatch();
  LeaseWatch(const LeaseWatch&) = delete;
  LeaseWatch& operator=(const LeaseWatch&) = delete;

  /// Throws StartFailure if the database answers and is not fit for a cluster.
  void start();

  struct State {
    Term claimed;          // last, by this node
    bool holds = false;    // it is neither released nor lost
    std::string asked_by;  // the address of a node that wants the ledger
    NodeView self;
    bool has_our_schema = false, has_our_settings = false;
    ClusterView cluster;
  };
  std::shared_ptr<const State> state() const { return shown_.get(); }

  /// `successor` is an address, or empty.
  void release(const std::string& successor) { release_to_.set(successor); }
  /// Call when the actors of a term have ended. The next claim waits for it. `failure`: why they did not
  /// start.
  void term_is_over(const std::string& failure);

 private:
  using Time = std::chrono::steady_clock::time_point;

  void step();
  void connect();
  void keep_term();
  void judge_self(const LeaseSight& sight, Micros asked_at);
  void claim(const LeaseSight& sight);
  void exchange_news(const LeaseSight& sight);

  Process& process_;
  const ClusterConfig& config_ = process_.config.cluster;
  const Follower& follower_;
  Mesh& mesh_;
  const std::function<std::optional<std::vector<std::string>>()> open_breakers_;
  const MoneySettings settings_;
  SharedValue<std::shared_ptr<const State>> shown_;
  SharedValue<std::optional<std::string>> release_to_;
  SharedValue<std::pair<std::string, Time>> failure_;
  std::atomic<bool> has_actors_{false};
  // For the thread.
  State state_;
  std::unique_ptr<PgRoster> roster_;
  Succession succession_{config_.address, config_.lease};
  Time looked_at_, news_due_;
  std::string holder_;
  int claims_ = 0;
  std::jthread thread_;
};

inline const std::string& name_of(const ClusterConfig& node) {
  return node.name.empty() ? node.address : node.name;
}
}  // namespace settled
