#include "runtime/oidc_provider.hpp"

#include "connectors/http_client.hpp"
#include "domain/records/json_fields.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/access.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"

#include <condition_variable>
#include <future>
#include <thread>
#include <utility>

namespace settled {
namespace {
class OidcProvider final : public IdentityProvider {
 public:
  explicit OidcProvider(OidcConfig config)
      : config_(std::move(config)),
        // Anybody can begin a sign-in, so only a few calls may wait.
        client_(HttpClientSettings{.http_to_loopback = config_.issuer.starts_with("http://"),
                                   .queue_max = call_max,
                                   .connections_per_host = 8,
                                   .queued_per_host = 32,
                                   .answer_bytes_max = 1U << 20U,
                                   .ca_file = config_.ca_file}),
        own_client_(client_.settings()),
        reader_([this](const std::stop_token& stop) { keep_reading(stop); }) {}

  std::shared_ptr<const ProviderFacts> facts() const override {
    const std::lock_guard lock(mutex_);
    return std::chrono::steady_clock::now() - read_at_ < keys_last ? facts_ : nullptr;
  }

  void look_again() override {
    const std::lock_guard lock(mutex_);
    if (!std::exchange(wanted_, true)) wake_.notify_one();
  }

  void redeem(const ProviderFacts& at, const std::string& code, const std::string& verifier,
              Redeemed then) override {
    HttpRequest request{.method = "POST",
                        .url = at.token_endpoint,
                        .headers = {"Content-Type: application/x-www-form-urlencoded"},
                        .body = "grant_type=authorization_code&code=" + percent_encoded(code) +
                                "&code_verifier=" + percent_encoded(verifier) +
                                "&redirect_uri=" + percent_encoded(config_.redirect_uri),
                        .total_max = call_max};
    const auto client_id = percent_encoded(config_.client_id);
    if (const Secret secret = config_.client_secret.latest(); secret.empty())
      request.body += "&client_id=" + client_id;
    else
      request.headers.push_back("Authorization: Basic " +
                                base64_text(client_id + ':' + percent_encoded(secret.reveal())));
    client_.perform(std::move(request),
                    [then = std::move(then)](const HttpResponse& answer) { then(id_token_in(answer)); });
  }

 private:
  static constexpr std::chrono::seconds call_max{5}, pause_min{5}, read_every{300};
  /// Without an answer. A key that the provider has withdrawn must not hold for ever.
  static constexpr std::chrono::hours keys_last{24};

  static std::string fault_in(const HttpResponse& answer) {
    return answer.kind == HttpResponse::Kind::answered ? "HTTP " + std::to_string(answer.status)
                                                       : answer.code + ": " + answer.detail;
  }

  static Result<std::string> id_token_in(const HttpResponse& answer) {
    const auto body = json_value_from(answer.body).value_or(JsonValue{});
    if (answer.status == 200 && body.member("id_token")) return text_of(body, "id_token");
    if (body.member("error"))
      return Refusal{Errc::unauthorized, "", say_access("provider_refuses", excerpt(text_of(body, "error")))};
    log_warning("identity_provider_failed", {{"why", "no ID token: " + fault_in(answer)}});
    return Refusal{Errc::peer_unavailable, "", say_access("provider_away")};
  }

  JsonValue fetch(const std::string& url) {
    const auto answered = std::make_shared<std::promise<HttpResponse>>();
    auto pending = answered->get_future();
    own_client_.perform({.url = url, .total_max = call_max},
                        [answered](HttpResponse got) { answered->set_value(std::move(got)); });
    const HttpResponse answer = pending.get();
    auto body = json_value_from(answer.body);
    if (answer.status != 200 || !body)
      throw std::runtime_error("no JSON from " + url + ": " + fault_in(answer));
    return std::move(*body);
  }

  ProviderFacts read_facts() {
    const std::string& issuer = config_.issuer;
    const auto about =
        fetch(issuer + (issuer.ends_with('/') ? "" : "/") + ".well-known/openid-configuration");
    if (text_of(about, "issuer") != issuer)
      throw std::runtime_error("it calls itself " + text_of(about, "issuer") +
                               ". Write exactly that as oidc.issuer");
    ProviderFacts found{KeySet(fetch(text_of(about, "jwks_uri"))), text_of(about, "authorization_endpoint"),
                        text_of(about, "token_endpoint")};
    if (!config_.client_id.empty() && !found.authorization_endpoint.starts_with("http"))
      throw std::runtime_error("it names no authorization_endpoint");
    if (found.keys.empty())
      log_warning("identity_provider_failed", {{"why", "it has no key for RS256, ES256 or EdDSA"}});
    return found;
  }

  void keep_reading(const std::stop_token& stop) {
    std::string trouble;
    while (!stop.stop_requested()) {
      try {
        auto found = std::make_shared<const ProviderFacts>(read_facts());
        if (!std::exchange(trouble, {}).empty())
          log_info("identity_provider_answers", {{"issuer", config_.issuer}});
        const std::lock_guard lock(mutex_);
        facts_ = std::move(found);
        read_at_ = std::chrono::steady_clock::now();
      } catch (const std::exception& e) {
        if (std::exchange(trouble, e.what()).empty())
          log_warning("identity_provider_failed", {{"why", trouble}});
      }
      std::unique_lock lock(mutex_);
      wake_.wait_for(lock, stop, pause_min, [] { return false; });
      wake_.wait_for(lock, stop, read_every - pause_min, [&] { return wanted_ || !trouble.empty(); });
      wanted_ = false;
    }
  }

  const OidcConfig config_;
  mutable std::mutex mutex_;
  std::condition_variable_any wake_;
  std::shared_ptr<const ProviderFacts> facts_;
  std::chrono::steady_clock::time_point read_at_;
  bool wanted_ = false;
  HttpClient client_;      // for sign-ins
  HttpClient own_client_;  // for the keys, which must not wait behind those
  std::jthread reader_;
};
}  // namespace

std::shared_ptr<IdentityProvider> oidc_provider(const OidcConfig& config) {
  return std::make_shared<OidcProvider>(config);
}
}  // namespace settled
