#include "apps/settlectl/client/api_client.hpp"

#include "apps/settlectl/terminal.hpp"
#include "port/limits.hpp"
#include "security/tls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/install.hpp"

#include <httplib.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <random>
#include <thread>

namespace settled::ctl {
namespace {
constexpr int connect_seconds = 5;
constexpr int answer_seconds = 60;
/// The server sends a comment every 15 s. A longer silence means that the connection is dead.
constexpr int stream_silence_seconds = 40;

Answer answer_of(const httplib::Result& result) {
  Answer answer;
  if (!result) {
    answer.error = httplib::to_string(result.error());
    return answer;
  }
  answer.status = result->status;
  answer.body = result->body;
  answer.replayed = result->get_header_value("Idempotent-Replayed") == "true";
  const auto wait = result->get_header_value("Retry-After");
  if (!wait.empty() && wait.size() < 6 &&
      std::all_of(wait.begin(), wait.end(), [](char c) { return c >= '0' && c <= '9'; }))
    answer.retry_after_seconds = std::stoi(wait);
  return answer;
}

/// A request above the client's rate limit has done nothing. So each may wait for its turn, up to the time
/// limit.
Answer in_its_turn(const Context& context, const std::function<httplib::Result()>& call) {
  for (int waited = 0;;) {
    const auto result = call();
    Answer answer = answer_of(result);
    const int pause = std::max(1, answer.retry_after_seconds);
    waited += pause;
    if (answer.status != 429 || !result->get_header_value("RateLimit").starts_with("\"client\"") ||
        waited > context.timeout_seconds)
      return answer;
    std::this_thread::sleep_for(std::chrono::seconds(pause));
  }
}

/// REQUIRES: `server` lives as long as the client.
std::unique_ptr<httplib::Client> client_of(const Context& context, const Endpoint& server) {
  const auto& key = context.client_key.empty() ? context.client_certificate : context.client_key;
  auto client = std::make_unique<httplib::Client>(server.http, context.client_certificate, key);
  if (!client->is_valid())
    throw Stop(exit_config, key.empty()
                                ? say_ctl("ctl_bad_url", server.http)
                                : say_install("bad_client_certificate", context.client_certificate, key));
  if (!context.ca_file.empty()) {
    client->set_ca_cert_path(context.ca_file);
  } else if (!server.certificate.empty() && client->ssl_context()) {
    // The server of the data folder: its certificate need not name the address that we use.
    client->enable_server_certificate_verification(false);
    trust_only(client->ssl_context(), server.certificate);
  }
  client->set_keep_alive(true);
  client->set_tcp_nodelay(true);
  client->set_connection_timeout(connect_seconds, 0);
  client->set_read_timeout(answer_seconds, 0);
  client->set_write_timeout(answer_seconds, 0);
  return client;
}
}  // namespace

struct ApiClient::Http {
  Endpoint server;
  std::unique_ptr<httplib::Client> client;
  httplib::Headers headers;
};

ApiClient::ApiClient(const Context& context) : context_(context), http_(std::make_unique<Http>()) {
  connect();
}
ApiClient::~ApiClient() = default;

void ApiClient::connect() {
  const Endpoint& endpoint = http_->server = find_server(context_);
  url_ = endpoint.http;
  http_->client = client_of(context_, endpoint);
  if (waits_long_) wait_long();
  http_->headers.clear();
  if (!endpoint.api_key.empty()) http_->headers.emplace("X-API-Key", endpoint.api_key);
  http_->headers.emplace("Accept-Language", std::string(to_string(own_lang())));
  if (!url_.starts_with("https://")) return;
  // Trying again would not help, so this must not look like a server that is away.
  const auto error = http_->client->Get("/api/v1/health/live").error();
  if (error == httplib::Error::SSLLoadingCerts)
    throw Stop(exit_config, say_install("bad_ca_file", context_.ca_file));
  if (error == httplib::Error::SSLServerVerification)
    throw Stop(exit_config, say_install("not_trusted", url_));
}

void ApiClient::wait_long() {
  waits_long_ = true;
  http_->client->set_read_timeout(std::max(answer_seconds, context_.timeout_seconds), 0);
}

void ApiClient::look_again() {
  try {
    const auto now = find_server(context_);
    if (now.http != url_ || now.certificate != http_->server.certificate) connect();
  } catch (const Stop&) {
    // The server is away. It may be restarting and have no endpoint.json yet, so the old address stays.
  }
}

Answer ApiClient::get(const std::string& path) {
  return in_its_turn(context_, [&] { return http_->client->Get(path, http_->headers); });
}

Answer ApiClient::post(const std::string& path, const std::string& body, const std::string& idempotency_key) {
  auto headers = http_->headers;
  if (!idempotency_key.empty()) headers.emplace("Idempotency-Key", idempotency_key);
  return in_its_turn(context_, [&] { return http_->client->Post(path, headers, body, "application/json"); });
}

Answer ApiClient::upload(const std::string& path, const FileBytes& content) {
  const auto provide = [&](std::size_t at, std::size_t, httplib::DataSink& sink) {
    const auto piece = content.read(at);
    return sink.write(piece.data(), piece.size());
  };
  return answer_of(
      http_->client->Post(path, http_->headers, content.size(), provide, "application/octet-stream"));
}

Answer ApiClient::send(const std::string& method, const std::string& path, const std::string& body) {
  httplib::Request request;
  request.method = method;
  request.path = path;
  request.headers = http_->headers;
  if (!body.empty()) {
    request.headers.emplace("Content-Type", "application/json");
    request.body = body;
  }
  return in_its_turn(context_, [&] { return http_->client->send(request); });
}

Answer ApiClient::stream(const std::string& path, const std::string& last_event_id,
                         const std::function<bool(std::string_view)>& on_bytes) {
  auto headers = http_->headers;
  headers.emplace("Accept", "text/event-stream");
  if (!last_event_id.empty()) headers.emplace("Last-Event-ID", last_event_id);
  auto client = client_of(context_, http_->server);
  client->set_read_timeout(stream_silence_seconds, 0);
  int status = 0;
  std::string refused;
  const auto result = client->Get(
      path, headers,
      [&](const httplib::Response& response) {
        status = response.status;
        return true;
      },
      [&](const char* data, std::size_t size) {
        if (status == 200) return on_bytes({data, size});
        refused.append(data, std::min<std::size_t>(size, 64 * 1024));
        return refused.size() < 64 * 1024;
      });
  Answer answer;
  answer.status = status;
  answer.body = std::move(refused);
  if (!result) answer.error = httplib::to_string(result.error());
  return answer;
}

Answer call_url(const Context& context, const std::string& base, const std::string& path,
                const std::string& body, const std::vector<std::pair<std::string, std::string>>& headers) {
  const auto client = client_of(context, {.http = base});
  return answer_of(body.empty() ? client->Get(path)
                                : client->Post(path, httplib::Headers(headers.begin(), headers.end()), body,
                                               "application/json"));
}

Answer with_patience(const Context& context, ApiClient& client, const std::function<Answer()>& call) {
  using namespace std::chrono;
  const auto until = steady_clock::now() + seconds(context.timeout_seconds);
  milliseconds pause{100};
  for (;;) {
    auto answer = call();
    if (!answer.transient()) return answer;
    const auto wait = std::max<milliseconds>(pause, seconds(answer.retry_after_seconds));
    if (steady_clock::now() + wait > until) return answer;
    std::this_thread::sleep_for(wait);
    pause = std::min<milliseconds>(pause * 2, seconds(2));
    if (answer.status == 0) client.look_again();
  }
}

Answer send_file(const Context& context, ApiClient& client, const std::string& path,
                 const std::string& filters, const FileBytes& content) {
  // The server closes the connection when it refuses a very large body, and its answer is lost. So the key is
  // checked first.
  if (content.size() > HttpLimits{}.discard_declared_bytes)
    if (auto answer = client.post(path, ""); exit_code_of(answer) == exit_not_allowed) return answer;
  const auto target = filters.empty() ? path : path + '?' + filters.substr(1);
  return with_patience(context, client, [&] { return client.upload(target, content); });
}

int exit_code_of(const Answer& answer) {
  if (answer.ok()) return exit_ok;
  if (answer.status == 0) return exit_away;
  if (answer.status == 401 || answer.status == 403) return exit_not_allowed;
  if (answer.status == 429 || answer.status == 502 || answer.status == 503) return exit_try_again;
  if (answer.status >= 500) return exit_our_fault;
  return exit_data;
}

std::string sentences_of(const Answer& answer, const std::string& url) {
  if (answer.status == 0)
    return in_own(say_ctl("ctl_no_answer", url, answer.error)) +
           (url.starts_with("https://") ? '\n' + in_own(say_install("perhaps_client_certificate")) : "");
  const auto problem = nlohmann::json::parse(answer.body, nullptr, false);
  const auto text = [](const nlohmann::json& of, const char* key) {
    if (!of.is_object()) return std::string{};
    const auto at = of.find(key);
    return at != of.end() && at->is_string() ? at->get<std::string>() : std::string{};
  };
  std::string out = std::to_string(answer.status) + ": ";
  const auto detail = text(problem, "detail");
  out += !detail.empty()                  ? detail
         : text(problem, "title").empty() ? in_own(say_ctl("ctl_no_explanation"))
                                          : text(problem, "title");
  if (problem.is_object() && problem.contains("errors") && problem["errors"].is_array()) {
    const auto& errors = problem["errors"];
    for (const auto& e : errors) {
      // The detail already contains the only error.
      if (errors.size() > 1) out += "\n  " + text(e, "pointer") + ": " + text(e, "reason");
      if (const auto allowed = text(e, "allowed"); !allowed.empty())
        out += (errors.size() > 1 ? " (" : "\n(") + in_own(say_ctl("ctl_allowed", allowed)) + ")";
    }
  }
  if (answer.status == 401) out += '\n' + in_own(say_ctl("ctl_set_api_key"));
  if (!text(problem, "code").empty()) out += "\ncode " + text(problem, "code");
  if (!text(problem, "trace_id").empty()) out += " · trace " + text(problem, "trace_id");
  return out;
}

void require(const Answer& answer, const std::string& url) {
  if (!answer.ok()) throw Stop(exit_code_of(answer), sentences_of(answer, url));
}

std::string fresh_key() {
  std::random_device chance;
  char key[48];
  std::snprintf(key, sizeof key, "settlectl-%08x%08x%08x", chance(), chance(), chance());
  return key;
}
}  // namespace settled::ctl
