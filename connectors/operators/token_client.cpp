#include "connectors/operators/token_client.hpp"

#include <algorithm>
#include <exception>
#include <future>
#include <mutex>
#include <utility>
#include <vector>

namespace settled {
namespace {
using namespace std::chrono_literals;
using Kind = HttpResponse::Kind;

/// The response to a request that had no token. `why` is the answer to the request for one.
HttpResponse without_token(const HttpResponse& why) {
  HttpResponse out;
  out.kind = Kind::not_sent;
  out.code = why.kind != Kind::answered ? why.code
             : why.status == 200        ? "token_unreadable"
                                        : "token_http_" + std::to_string(why.status);
  out.detail = "no access token: " + (why.detail.empty() ? out.code : why.detail);
  out.retry_after = why.retry_after;
  out.duration = why.duration;
  return out;
}
}  // namespace

/// Callbacks run on the client's thread, so `client` lives as long as they run.
struct TokenClient::State : std::enable_shared_from_this<State> {
  State(HttpClient& c, TokenSettings s) : client(c), settings(std::move(s)) {}

  /// Gets the token, or none and why. It is called once.
  using Use = std::function<void(const std::string& token, const HttpResponse& why_none)>;

  HttpClient& client;
  const TokenSettings settings;
  std::mutex mutex;
  std::string token;
  BootClock::time_point ends;
  bool fetching = false;
  std::vector<Use> waiting;

  void with_token(Use use) {
    std::string valid;
    {
      const std::lock_guard lock(mutex);
      if (BootClock::now() < ends) {
        valid = token;
      } else {
        waiting.push_back(std::move(use));
        if (std::exchange(fetching, true)) return;
      }
    }
    if (!valid.empty()) return use(valid, {});
    HttpRequest request;
    try {
      request = settings.request();
    } catch (const std::exception& e) {
      HttpResponse failure;
      failure.kind = Kind::not_sent;
      failure.code = "token_request";
      failure.detail = e.what();
      return fetched(failure);
    }
    client.perform(std::move(request),
                   [self = shared_from_this()](const HttpResponse& answer) { self->fetched(answer); });
  }

  std::optional<AccessToken> token_in(const HttpResponse& answer) const {
    if (answer.kind != Kind::answered || (answer.status != 200 && answer.status != 201)) return std::nullopt;
    try {
      auto found = settings.read(answer.body);
      return found && !found->text.empty() ? std::move(found) : std::nullopt;
    } catch (const std::exception&) {
      return std::nullopt;
    }
  }

  void fetched(const HttpResponse& answer) {
    const auto found = token_in(answer);
    std::vector<Use> all;
    {
      const std::lock_guard lock(mutex);
      fetching = false;
      all.swap(waiting);
      if (found) {
        token = found->text;
        const auto lasts = std::clamp<std::chrono::seconds>(found->lasts, 0s, 24h);
        ends = BootClock::now() + lasts - std::min<std::chrono::seconds>(lasts / 10, 60s);
      }
    }
    for (const Use& use : all) use(found ? found->text : std::string(), answer);
  }

  /// Other calls may have a newer one already.
  void drop(const std::string& refused) {
    const std::lock_guard lock(mutex);
    if (token == refused) ends = {};
  }

  /// `refusal` is the answer to the first try, if the token was refused.
  void perform(std::shared_ptr<const HttpRequest> request, std::optional<HttpResponse> refusal,
               HttpClient::Done done) {
    with_token([self = shared_from_this(), request = std::move(request), refusal = std::move(refusal),
                done = std::move(done)](const std::string& valid, const HttpResponse& why_none) mutable {
      if (valid.empty()) return done(refusal ? *refusal : without_token(why_none));
      HttpRequest signed_in = *request;
      signed_in.headers.push_back("Authorization: Bearer " + valid);
      const bool first = !refusal;
      self->client.perform(
          std::move(signed_in), [self, request, valid, first, done = std::move(done)](HttpResponse answer) {
            if (!first || answer.kind != Kind::answered || !self->settings.refuses_token(answer))
              return done(std::move(answer));
            self->drop(valid);
            self->perform(request, std::move(answer), done);
          });
    });
  }
};

TokenClient::TokenClient(HttpClient& client, TokenSettings settings)
    : state_(std::make_shared<State>(client, std::move(settings))) {}

HttpResponse TokenClient::await(HttpRequest request) const {
  const auto answered = std::make_shared<std::promise<HttpResponse>>();
  perform(std::move(request), [answered](const HttpResponse& got) { answered->set_value(got); });
  return answered->get_future().get();
}

void TokenClient::perform(HttpRequest request, HttpClient::Done done) const {
  if (const std::string& token = state_->settings.fixed; !token.empty()) {
    request.headers.push_back("Authorization: Bearer " + token);
    return state_->client.perform(std::move(request), std::move(done));
  }
  state_->perform(std::make_shared<const HttpRequest>(std::move(request)), std::nullopt, std::move(done));
}
}  // namespace settled
