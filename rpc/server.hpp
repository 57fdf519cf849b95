// The gRPC front: the service of proto/settlement.proto, with health and reflection. It turns each call into
// a Request, which rpc/gate.hpp takes on this node or on the ledger's owner.
#pragma once
#include "port/exchange.hpp"
#include "security/tls_files.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>

namespace settled::rpc {

struct ServerSettings {
  std::string address;                                       // "127.0.0.1:50056"
  std::function<TlsTexts()> tls = {};                        // not set: plain text
  std::function<bool(const std::string& peer)> admits = {};  // not set: all are let in
  RequestHandler handle = {};
  std::function<std::string(const Request&)> share_of = {};  // domain/shares.hpp
  /// Calls its argument, from any thread.
  std::function<void(const std::function<void(bool)>&)> ask_readiness = {};
  /// For the calls that are open at the end.
  std::chrono::seconds grace{2};
};

class Server {
 public:
  explicit Server(ServerSettings settings);
  /// Ends the calls that are open.
  ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  /// 0: it could not be opened.
  std::uint16_t port() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};
}  // namespace settled::rpc
