// Who may connect to the port, and how. Both functions are called for each new connection, on any thread.
#pragma once
#include <functional>
#include <memory>
#include <string>

struct ssl_ctx_st;  // OpenSSL's SSL_CTX

namespace settled {

struct PortAccess {
  /// With the certificate that is in force now. Not set: plain HTTP.
  std::function<std::shared_ptr<ssl_ctx_st>()> tls;
  /// Gets the client's address. Not set: all are let in.
  std::function<bool(const std::string& peer)> admits;
};

}  // namespace settled
