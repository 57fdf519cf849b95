#include "tools/harness/web.hpp"

#include <httplib.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>

namespace settled::tools {
std::string Reply::header(const std::string& name) const {
  const auto at = headers.find(name);
  return at == headers.end() ? std::string{} : at->second;
}

nlohmann::json Reply::json() const { return nlohmann::json::parse(body, nullptr, false); }

std::string Reply::text(const std::string& member) const {
  const auto all = json();
  const nlohmann::json::json_pointer at('/' + member);
  if (!all.is_object() || !all.contains(at)) return {};
  return all[at].is_string() ? all[at].get<std::string>() : all[at].dump();
}

struct Web::Client {
  explicit Client(const std::string& url) : http(url) {}
  httplib::Client http;
};

Web::Web(const std::string& url, std::string api_key, std::chrono::milliseconds patience)
    : url_(url), api_key_(std::move(api_key)), client_(std::make_unique<Client>(url)) {
  auto& http = client_->http;
  http.enable_server_certificate_verification(false);  // the server is our own child
  http.set_keep_alive(true);
  http.set_tcp_nodelay(true);
  http.set_connection_timeout(std::chrono::seconds(5));
  http.set_read_timeout(patience);
  http.set_write_timeout(patience);
}
Web::~Web() = default;
Web::Web(Web&&) noexcept = default;
Web& Web::operator=(Web&&) noexcept = default;

Reply Web::get(const std::string& path) { return send("GET", path, {{"X-API-Key", api_key_}}, ""); }
Reply Web::remove(const std::string& path) { return send("DELETE", path, {{"X-API-Key", api_key_}}, ""); }
Reply Web::post(const std::string& path, const std::string& body, const std::string& idempotency_key) {
  Headers headers{{"X-API-Key", api_key_}, {"Content-Type", "application/json"}};
  if (!idempotency_key.empty()) headers.emplace_back("Idempotency-Key", idempotency_key);
  return send("POST", path, headers, body);
}

Reply Web::send(const std::string& method, const std::string& path, const Headers& headers,
                const std::string& body) {
  httplib::Request request;
  request.method = method;
  request.path = path;
  request.body = body;
  for (const auto& [name, value] : headers) request.headers.emplace(name, value);
  const auto result = client_->http.send(request);
  Reply reply;
  if (!result) return reply;
  reply.status = result->status;
  reply.body = result->body;
  for (const auto& [name, value] : result->headers) {
    std::string small = name;
    std::transform(small.begin(), small.end(), small.begin(),
                   [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    reply.headers[small] = value;
  }
  return reply;
}
}  // namespace settled::tools
