// An HTTP client for the ports of settled and of the bank, as tests, drill and bench use them.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace settled::tools {

using Headers = std::vector<std::pair<std::string, std::string>>;

struct Reply {
  int status = 0;  // 0: no answer
  std::string body;
  std::map<std::string, std::string> headers;  // names in small letters

  std::string header(const std::string& name) const;
  bool replayed() const { return header("idempotent-replayed") == "true"; }
  /// A client cannot rely on this answer: it sends the same key again.
  bool indefinite() const { return status == 0 || status == 429 || status >= 500; }
  nlohmann::json json() const;  // "discarded" if the body is no JSON
  /// The member "status" or "failure/code" or "data/0/id" as text; empty if there is none.
  std::string text(const std::string& member) const;
};

/// One connection that is kept alive. For one thread at a time.
class Web {
 public:
  explicit Web(const std::string& url, std::string api_key = {},
               std::chrono::milliseconds patience = std::chrono::seconds(5));
  ~Web();
  Web(Web&&) noexcept;
  Web& operator=(Web&&) noexcept;

  Reply get(const std::string& path);
  Reply post(const std::string& path, const std::string& body, const std::string& idempotency_key = {});
  Reply remove(const std::string& path);
  /// With these headers only, without the API key.
  Reply send(const std::string& method, const std::string& path, const Headers& headers,
             const std::string& body);
  const std::string& url() const { return url_; }

 private:
  struct Client;
  std::string url_, api_key_;
  std::unique_ptr<Client> client_;
};

}  // namespace settled::tools
