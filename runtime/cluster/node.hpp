// One node of a cluster (docs/operate/cluster.md). Its ports and its readers run all the time. While it has
// the lease, it also runs all actors of an owner. Each term gets new ones, so nothing in memory is left from
// an earlier term.
#pragma once
#include "runtime/cluster/lease_watch.hpp"
#include "runtime/system.hpp"

namespace settled {

class Node {
 public:
  explicit Node(Process& process);
  /// Hands the ledger over, and answers the requests that are open. REQUIRES: `process.ending`.
  ~Node();
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  /// Returns when the ports are open, with or without an owner.
  void start();

  // From any thread.

  /// Finds the front that answers a request of our ports.
  void pass_on(Request request, Responder responder);
  bool knows_all_keys() const;
  ClusterView view() const;
  Metrics::Cluster figures() const;
  /// Only begins it.
  HandingOver hand_over(const HandOver& asked);

 private:
  class OrElseTheOwner;

  MeshSettings mesh_settings();
  void to_the_owner(Request request, Responder responder);
  void look_at_certificates();
  /// So that this node notices a replaced seal when it takes over.
  void follow_seals() const;

  // On the thread of the terms.
  void serve_term(const Term& term);
  /// Returns why the actors did not start; empty: they take requests.
  std::string begin_term(const Term& term, PartContext& owner);
  /// Returns the address of the successor, if there is one.
  std::string await_end_of_term(PartContext& owner);
  void answer_open_requests(PartContext& owner);

  Process& process_;
  Follower follower_;
  OwnerGate gate_;
  Mesh mesh_{gate_, mesh_settings()};
  const std::unique_ptr<PartContext> reader_;
  SharedValue<std::shared_ptr<PartContext>> owner_;  // once it has started
  LeaseWatch lease_;
  SharedText hand_over_to_;
  std::atomic<Micros> certificate_ends_at_{0};
  std::jthread terms_, certificates_, seals_;
};
}  // namespace settled
