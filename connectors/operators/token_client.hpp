// Calls to an API that wants an access token, as those of wallet operators do. The token is fetched when a
// call needs one. All calls share it, and it is renewed shortly before its end.
#pragma once
#include "connectors/http_client.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace settled {

struct AccessToken {
  std::string text;  // goes behind "Authorization: Bearer "
  std::chrono::seconds lasts{0};
};

/// `request` and `read` may throw. Then there is no token.
struct TokenSettings {
  /// Makes the request for a token.
  std::function<HttpRequest()> request;
  /// Finds the token in a good answer. Nothing: there is none.
  std::function<std::optional<AccessToken>(const std::string& body)> read;
  /// True if an answer says that our token is not valid. The other side has then done nothing.
  std::function<bool(const HttpResponse&)> refuses_token = [](const HttpResponse& answer) {
    return answer.status == 401;
  };
  /// A token that does not end. Then the functions above are not used.
  std::string fixed = {};
};

class TokenClient {
 public:
  /// REQUIRES: `client` lives longer than this object.
  TokenClient(HttpClient& client, TokenSettings settings);

  /// Performs the request with a token. If the token is refused, it gets a new one and performs the same
  /// request once more. Without a token nothing of the request leaves: the response is `not_sent`.
  void perform(HttpRequest request, HttpClient::Done done) const;
  /// The same, for a thread that may block.
  HttpResponse await(HttpRequest request) const;

 private:
  struct State;
  std::shared_ptr<State> state_;  // shared with the calls under way
};

}  // namespace settled
