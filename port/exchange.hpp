// A request as the port hands it on, and the ways to answer it: once, from any thread, without blocking.
// Nothing here depends on the HTTP library.
#pragma once
#include "domain/bulk/file_bytes.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {

struct Client;        // domain/access/access.hpp
struct CheckedToken;  // api/access/tokens.hpp

/// Compares two texts. Ignores the case of ASCII letters.
bool same_ignoring_case(std::string_view a, std::string_view b);

struct Request {
  struct Header {
    std::string name;
    std::string value;
  };
  std::string method;
  std::string path;   // as sent, up to the '?'
  std::string query;  // as sent, without the '?'
  std::vector<Header> headers;
  std::string body;
  FileBytes file;    // in place of `body`, if `takes_file`
  std::string peer;  // address of the client
  bool from_loopback = false;
  /// It came over the gRPC port. Then `headers` are its metadata, and `body` is its message.
  bool grpc = false;
  std::string request_id;
  std::chrono::steady_clock::time_point received_at;

  // Set by the screen, which checks the head. Used by the handler.
  int route = -1;
  std::shared_ptr<const Client> client;  // null on a route that needs no key
  std::string caller;                    // its id
  std::string trace_id;
  bool takes_file = false;
  std::string share = {};                     // domain/shares.hpp
  bool is_probe = false;                      // it is answered when the port is full
  std::shared_ptr<const CheckedToken> token;  // null: it has a key or a cookie
  /// The port adds them to the answer, whoever makes it.
  std::vector<Header> answer_headers;

  /// Returns null if there is no such header. The port has already checked that there is no second one, where
  /// only one is allowed.
  const std::string* header(std::string_view name) const {
    for (const Header& h : headers)
      if (same_ignoring_case(h.name, name)) return &h.value;
    return nullptr;
  }
};

class Responder;

struct Response {
  int status = 200;
  std::string content_type = "application/json";
  std::vector<std::pair<std::string, std::string>> headers;
  std::string body;
  /// For a body of any size. When the client has taken this piece, the port calls it for the next one, which
  /// may have a `rest` again. An error in its place cuts the connection. It must not block.
  std::function<void(Responder)> rest = {};
};

/// Called on a thread of the port, so neither function may block.
struct StreamEvents {
  std::function<void()> on_drained;  // all text so far was written to the client's socket
  std::function<void()> on_closed;   // the last call: the client is gone or was too slow, or the server stops
};

/// The port's side of a stream.
class StreamSink {
 public:
  virtual ~StreamSink() = default;
  virtual bool send(std::string text) = 0;
  virtual std::size_t buffered() const = 0;
  virtual bool closed() const = 0;
  virtual void close() = 0;
};

/// Sends text to one client, in order. May be called from any thread.
class StreamWriter {
 public:
  StreamWriter() = default;
  explicit StreamWriter(std::shared_ptr<StreamSink> sink) : sink_(std::move(sink)) {}
  /// Returns false if the stream is closed. If more text than the limit would wait for the client, it closes
  /// the stream.
  bool send(std::string text) { return sink_ && sink_->send(std::move(text)); }
  /// Bytes that wait for the client.
  std::size_t buffered() const { return sink_ ? sink_->buffered() : 0; }
  bool closed() const { return !sink_ || sink_->closed(); }
  void close() {
    if (sink_) sink_->close();
  }

 private:
  std::shared_ptr<StreamSink> sink_;
};

/// The port's side of one request.
class Exchange {
 public:
  virtual ~Exchange() = default;
  virtual bool answer(Response response) = 0;
  virtual std::shared_ptr<StreamSink> stream(Response head, StreamEvents events) = 0;
};

/// Answers one request, from any thread. Only the first answer counts. If the last copy is destroyed without
/// an answer, the client gets a 500, so that it does not wait for ever.
class Responder {
 public:
  Responder() = default;
  explicit Responder(std::shared_ptr<Exchange> exchange) : exchange_(std::move(exchange)) {}
  bool operator()(Response response) const { return exchange_ && exchange_->answer(std::move(response)); }
  /// Sends the head now, and more text later. The body of `head` is the first text.
  StreamWriter stream(Response head, StreamEvents events) const {
    return exchange_ ? StreamWriter(exchange_->stream(std::move(head), std::move(events))) : StreamWriter();
  }

  /// For an Exchange that stands before this one.
  const std::shared_ptr<Exchange>& exchange() const { return exchange_; }

 private:
  std::shared_ptr<Exchange> exchange_;
};

using RequestHandler = std::function<void(Request, Responder)>;

}  // namespace settled
