// One connection between two nodes, without its socket: TLS, then a Hello each way, then messages.
#pragma once
#include "cluster/wire.hpp"
#include "security/tls_channel.hpp"

namespace settled {

class NodeLink {
 public:
  NodeLink(TlsChannel tls, wire::Hello ours);

  /// Takes bytes of the network. Throws std::runtime_error with the reason why the peer is refused.
  std::vector<wire::Message> receive(std::string_view bytes);
  /// The peer is a node of this cluster.
  bool is_trusted() const { return trusted_; }
  /// REQUIRES: it is trusted.
  void send(wire::Message message) { wire::append_frame(unsent_, std::move(message)); }
  /// For the network: all messages since the last call, in few records.
  std::string take_output();

 private:
  void check(const wire::Hello* theirs) const;

  TlsChannel tls_;
  wire::Hello ours_;
  bool trusted_ = false;
  std::string unread_;
  std::vector<char> unsent_;
};
}  // namespace settled
