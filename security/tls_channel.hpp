// TLS without a socket: bytes in, bytes out.
#pragma once
#include <memory>
#include <string>
#include <string_view>

struct ssl_ctx_st;
struct ssl_st;

namespace settled {

class TlsChannel {
 public:
  enum class Side : bool { client, server };
  TlsChannel(ssl_ctx_st* context, Side side);

  /// Takes bytes of the network, and appends their clear text. Throws std::runtime_error with OpenSSL's
  /// reason.
  void receive(std::string_view bytes, std::string& clear);
  /// The handshake is over.
  bool is_open() const;
  /// REQUIRES: it is open.
  void send(std::string_view clear);
  /// For the network. After an error, this is the alert for the peer.
  std::string take_output();

 private:
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> ssl_;
};
}  // namespace settled
