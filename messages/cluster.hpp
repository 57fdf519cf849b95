// The cluster as one node sees it. What crosses the network is in cluster/wire.hpp.
#pragma once
#include "domain/digest.hpp"
#include "domain/refusal.hpp"
#include "messages/transport/interface.hpp"
#include "text/time.hpp"

#include <map>
#include <set>
#include <vector>

namespace settled {

enum class NodeRole : std::uint8_t { owner, standby, away };
constexpr std::string_view to_string(NodeRole role) {
  return role == NodeRole::owner ? "owner" : role == NodeRole::standby ? "standby" : "away";
}

struct NodeView {
  std::string address, name, version;
  int schema = 0;
  bool may_own = false;
  Text trouble = {};     // with `may_own`, it takes over only if no other node can
  std::int64_t lag = 0;  // events that its replica lacks
  NodeRole role = NodeRole::standby;
  Micros seen_at = 0;

  bool can_take_over() const { return role == NodeRole::standby && may_own; }
};

/// A standby of PostgreSQL.
struct ReplicaView {
  std::string name;
  std::string state;  // "sync", "async" …; empty: our role may not see it, nor the lag
  std::int64_t lag_bytes = 0, lag_ms = 0;
};

struct ClusterView {
  std::string node;  // the name of this one; empty: it is in no cluster
  bool reaches_owner = true;
  /// A load balancer should send requests here.
  bool serves = true;
  std::vector<NodeView> nodes = {};
  std::vector<ReplicaView> replicas = {};
  bool synchronous = false;
  std::string database_trouble = {};  // then the lists are old
};

struct ReadCluster {};
struct HandOver {
  std::string to;  // a node's name; empty: any
};
struct HandingOver {
  std::string from, to;
  Refusal refusal = {};
};

/// runtime/cluster/node: answers from memory.
using ClusterActor = caf::typed_actor<caf::replies_to<ReadCluster>::with<ClusterView>,
                                      caf::replies_to<HandOver>::with<HandingOver>>;

/// One look at the lease in the database.
struct LeaseSight {
  std::int64_t term = 0, renewals = 0;
  std::string address;  // of its holder; empty: it is free
  std::string successor;
  bool renewer_is_there = false;  // the holder has a session
  bool writer_is_there = false;   // some process has the ledger writer's lock
  int schema = 0, revision = 0;
  std::string other_settings;  // the names of some that differ from ours
  bool synchronous = false;
  Micros database_time = 0;
};

/// A browser's session, as the nodes share it.
struct BrowserSession {
  Digest key{};
  Micros opened_at = 0, used_at = 0;
};
/// By the SHA-256 of the cookie.
using BrowserSessions = std::map<Digest, BrowserSession>;
struct SessionChanges {
  BrowserSessions opened, used;
  std::set<Digest> closed;
};
}  // namespace settled
