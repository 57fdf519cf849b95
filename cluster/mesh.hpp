// MESH: this node's links to all others. A broker of CAF's network layer.
//
// Spawned by   runtime/cluster/node, in an actor system of its own, which outlives the actors of an owner.
// Remembers    the calls that are under way. The database says which nodes there are.
// Links        Each node dials each other one, and forwards over the links that it has dialled.
// On failure   A refused or silent link is closed and dialled again. If the actor fails, the process ends.
#pragma once
#include "cluster/forwarder.hpp"
#include "cluster/receiver.hpp"
#include "security/tls_files.hpp"

namespace settled {

struct MeshSettings {
  std::string name, host;
  std::uint16_t port = 0;
  TlsFiles tls;
  std::chrono::milliseconds silence_max;
  /// For an owner. When there was none for so long, requests are refused at once.
  std::chrono::milliseconds wait_max;
  ForwardingRules forwarding;
  ReceivingRules receiving;
  /// All of a heartbeat but its term.
  std::function<wire::Heartbeat()> own_heartbeat;
  std::function<void(const wire::Heartbeat&)> on_owners_heartbeat;
  std::function<void()> on_failure;
};

/// What the database says.
struct MeshRoster {
  std::string installation;         // empty: not known yet
  std::vector<std::string> others;  // addresses
  std::int64_t term = 0;            // an owner of an earlier one is deposed
};

struct MeshStatus {
  bool has_peers = false, reaches_owner = false;
  bool had_owner = false;        // within `wait_max`
  std::int64_t others_term = 0;  // of another node that says that it is the owner
  std::string refusal;           // why a node does not talk to us, if none does
};

/// Thread-safe.
class Mesh {
 public:
  /// Opens the port. Throws std::runtime_error.
  Mesh(OwnerGate& gate, const MeshSettings& settings);
  /// REQUIRES: the ports and the owner's actors are gone.
  ~Mesh();
  Mesh(const Mesh&) = delete;
  Mesh& operator=(const Mesh&) = delete;

  void know(const MeshRoster& roster);
  /// Call when the gate has opened or closed.
  void gate_changed();
  /// To the owner, wherever it is or will be.
  void submit(Request request, Responder responder);
  /// No owner is to be expected any more.
  void stop_waiting();
  MeshStatus status() const;

 private:
  class Broker;
  struct Impl;
  std::unique_ptr<Impl> impl_;
};
}  // namespace settled
