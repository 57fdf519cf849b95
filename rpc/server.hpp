// The gRPC front: the service of proto/settlement.proto, with health and reflection. It stands on the same
// door as REST.
#pragma once
#include "security/tls_files.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>

namespace settled {
struct Door;
}

namespace settled::rpc {

struct ServerSettings {
  std::string address;                                       // "127.0.0.1:50056"
  std::function<TlsTexts()> tls = {};                        // not set: plain text
  std::function<bool(const std::string& peer)> admits = {};  // not set: all are let in
};

class Server {
 public:
  Server(Door& door, ServerSettings settings);
  /// Ends the calls that are open. REQUIRES: the door is draining, or the port was not opened.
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
