// The public port: Boost.Beast, with one coroutine per connection on a few threads. No thread waits for a
// handler. The handler answers through its Responder when it is ready.
#pragma once
#include "port/access.hpp"
#include "port/exchange.hpp"
#include "port/limits.hpp"
#include "port/response_text.hpp"
#include "text/text.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace settled {

struct ServerSettings {
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;  // 0 picks a free one
  int threads = 2;
  PortAccess access;
  HttpLimits limits;
  /// For the large bodies of requests that take a file.
  std::string upload_folder = "/tmp";
  /// The largest body that this request may have, once it is screened. Not set: limits.body_bytes.
  std::function<std::size_t(const Request&)> body_max;
  /// Checks the head before the body is read. An answer here refuses the request, and its body is dropped. So
  /// only known clients can make us keep bytes.
  std::function<std::optional<Response>(Request&)> screen;
  std::function<void(Request, Responder)> handle;
  /// Makes the answers to requests that the port itself refuses. `request` is null if the port does not know
  /// the request.
  std::function<Response(int status, Text detail, const Request* request)> refuse = plain_refusal;
};

class Server {
 public:
  explicit Server(ServerSettings settings);
  /// Stops without a grace period if `stop` was not called.
  ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  /// Binds the port and serves it. Throws std::system_error if the port is not available.
  void start();
  /// The port that is bound.
  std::uint16_t port() const;
  /// Accepts no new connections, closes idle ones and streams, and answers the requests in progress. After
  /// `grace` it closes everything.
  void stop(std::chrono::milliseconds grace);
  std::size_t connections() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace settled
