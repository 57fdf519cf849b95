// An HTTP client for the server, with one connection. Only the .cpp includes cpp-httplib.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "domain/bulk/file_bytes.hpp"
#include "text/encoding/hex.hpp"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled::ctl {

struct Answer {
  int status = 0;  // 0: no answer; `error` says why
  std::string body;
  std::string error;
  bool replayed = false;
  int retry_after_seconds = 0;
  bool ok() const { return status >= 200 && status < 300; }
  /// True if the same request may succeed soon. When a bank or a bucket has failed, the user must hear of it.
  bool transient() const {
    return status == 0 || status == 429 ||
           (status >= 500 && body.find("\"peer_unavailable\"") == std::string::npos);
  }
};

class ApiClient {
 public:
  explicit ApiClient(const Context& context);
  ~ApiClient();
  ApiClient(const ApiClient&) = delete;
  ApiClient& operator=(const ApiClient&) = delete;

  Answer get(const std::string& path);
  /// Without a key, no Idempotency-Key is sent.
  Answer post(const std::string& path, const std::string& body, const std::string& idempotency_key = {});
  /// Sends the file piece by piece.
  Answer upload(const std::string& path, const FileBytes& content);
  /// PUT, PATCH or DELETE.
  Answer send(const std::string& method, const std::string& path, const std::string& body);
  /// Streams the answer to a GET. `on_bytes` returns false to end it.
  Answer stream(const std::string& path, const std::string& last_event_id,
                const std::function<bool(std::string_view)>& on_bytes);
  /// For a request that the server answers only when it has done much work.
  void wait_long();
  /// Call after a broken connection: a restarted server may have another port.
  void look_again();
  const std::string& url() const { return url_; }

 private:
  struct Http;
  void connect();
  Context context_;
  std::string url_;
  bool waits_long_ = false;
  std::unique_ptr<Http> http_;
};

/// GET of an absolute URL, or POST if there is a body; without an API key. `headers` are those of a POST.
Answer call_url(const Context& context, const std::string& base, const std::string& path,
                const std::string& body = {},
                const std::vector<std::pair<std::string, std::string>>& headers = {});

/// Repeats `call` with growing pauses while its answer is transient, for at most the context's time limit.
Answer with_patience(const Context& context, ApiClient& client, const std::function<Answer()>& call);

/// Sends a file, with patience. REQUIRES: the same file may come twice.
Answer send_file(const Context& context, ApiClient& client, const std::string& path,
                 const std::string& filters, const FileBytes& content);
/// Throws Stop if the answer is not a success. Its text is that of the problem.
void require(const Answer& answer, const std::string& url);
/// The exit code for an answer.
int exit_code_of(const Answer& answer);
/// Problem+json as sentences: detail, each field, trace id. Any other answer as its status.
std::string sentences_of(const Answer& answer, const std::string& url);

/// A random idempotency key. REQUIRES: all repeats of a call use the same one.
std::string fresh_key();

}  // namespace settled::ctl
