// The sandbox's HTTP/1.1 server on 127.0.0.1. It can do two things that an ordinary server does not offer. It
// lets thousands of requests wait for as long as a script says. And it can carry out a request and then reset
// the connection instead of answering. One thread serves all connections. Handlers run on it and must not
// block.
#pragma once
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

struct ssl_ctx_st;  // OpenSSL's SSL_CTX

namespace settled::sandbox {

struct Request {
  std::string method;
  std::string target;  // as sent, with the query, because the client has signed it
  std::string body;
  std::string id;  // the text in place of {id} or {path}
  std::map<std::string, std::string> query;
  std::map<std::string, std::string> headers;  // names in lower case
  /// Empty if there is no such header. REQUIRES: `name` is in lower case.
  std::string_view header(const std::string& name) const;
};

struct Answer {
  int status = 200;
  std::string body{};
  std::string content_type = "application/json";
  bool drop = false;  // no answer: the connection is reset
  /// For a later answer. `wait` makes sure that `go_on` is called once, on any thread. Then `then` gives the
  /// answer.
  std::function<void(std::function<void()> go_on)> wait{};
  std::function<Answer()> then{};
  std::vector<std::pair<std::string, std::string>> headers{};
};
/// {"code":…} with "field" and "detail", if they are given.
Answer problem(int status, std::string_view code, std::string_view detail = "", std::string_view field = "");

struct HttpServerSettings {
  int port = 0;  // 0: any free port
  std::size_t body_max = 64 * 1024;
  std::size_t file_max = 32U << 20U;   // of a body below /files/
  std::chrono::seconds idle_max{300};  // wait for the head of the next request
  std::chrono::seconds io_max{30};     // for reading a body, and for sending an answer
  std::shared_ptr<ssl_ctx_st> tls{};   // null: plain HTTP
};

class HttpServer {
 public:
  using Handler = std::function<Answer(const Request&)>;

  /// Opens the port. Throws std::runtime_error if it cannot. Answers no request before start().
  explicit HttpServer(HttpServerSettings settings);
  ~HttpServer();
  /// `path` is exact, or ends in "/{id}", or in "/{path}" for all paths below it. An empty method stands for
  /// all of them. The first route that fits is used. REQUIRES: start() was not called yet.
  void route(std::string method, std::string path, Handler handler);
  void start();
  /// Ends all waits of `after`, and finishes the answers in progress. May be called twice.
  void stop();
  int port() const;
  /// For handlers: the answer of `then` is sent after `time`, or at stop().
  Answer after(std::chrono::milliseconds time, std::function<Answer()> then);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace settled::sandbox
