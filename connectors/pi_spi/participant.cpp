#include "connectors/pi_spi/participant.hpp"

#include "domain/records/json_fields.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"
#include "text/whole_number.hpp"

#include <charconv>
#include <sstream>

namespace settled::pi_spi {
namespace {
std::string with_plain_texts(std::string_view json) {
  std::string plain;
  while (!json.empty()) {
    auto size = utf8_length(json);
    bool is_plain = size > 0 && !has_control(json.substr(0, 1));
    if (json.starts_with("\\u") && json.size() >= 6) {
      size = 6;
      unsigned unit = 0;
      std::from_chars(json.data() + 2, json.data() + size, unit, 16);
      is_plain = unit >= ' ' && unit != 0x7F && (unit < 0xD800 || unit > 0xDFFF);
    } else if (json.starts_with('\\') && json.size() >= 2) {
      size = 2;
      is_plain = json[1] == '"' || json[1] == '\\' || json[1] == '/';
    }
    plain += is_plain ? json.substr(0, size) : " ";
    json.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return plain;
}

std::string scopes_of(const Settings& settings) {
  std::string all;
  std::istringstream words(settings.scope);
  for (std::string one; words >> one;)
    all.append(all.empty() ? "" : " ")
        .append(one.starts_with(settings.scope_prefix) ? "" : settings.scope_prefix)
        .append(one);
  return all;
}
}  // namespace

HttpRequest Participant::request(std::string method, const std::string& path, std::string body) const {
  HttpRequest made{.method = std::move(method),
                   .url = settings.base_url + path,
                   .body = std::move(body),
                   .total_max = line.inquiry_max};
  if (!settings.api_key.empty()) made.headers.push_back("X-API-Key: " + settings.api_key.reveal());
  return made;
}

HttpRequest Participant::json_request(std::string method, const std::string& path, std::string body) const {
  constexpr std::size_t page_bytes_max = 1U << 20U;
  auto made = request(std::move(method), path, std::move(body));
  made.answer_bytes_max = page_bytes_max;
  made.headers.emplace_back("Accept: application/json");
  if (made.changes()) made.headers.emplace_back("Content-Type: application/json");
  return made;
}

// OAuth 2, client credentials. The tokens come from another host, which does not get the API key.
TokenSettings tokens_of(const Settings& settings, std::chrono::milliseconds patience) {
  const auto id = percent_encoded(settings.client_id),
             secret = percent_encoded(settings.client_secret.reveal());
  HttpRequest request{.method = "POST",
                      .url = settings.token_url,
                      .headers = {"Content-Type: application/x-www-form-urlencoded"},
                      .body = "grant_type=client_credentials",
                      .total_max = patience};
  if (settings.token_login == TokenLogin::body)
    request.body += "&client_id=" + id + "&client_secret=" + secret;
  else
    request.headers.push_back("Authorization: Basic " + base64_text(id + ':' + secret));
  if (!settings.scope.empty()) request.body += "&scope=" + percent_encoded(scopes_of(settings));
  return {.request = [copy = std::move(request)] { return copy; },
          .read =
              [](const std::string& body) {
                const auto said = json_value_from(body).value_or(JsonValue{});
                const auto lasts = text_of(said, "expires_in");
                return AccessToken{
                    text_of(said, "access_token"),
                    std::chrono::seconds(whole_number_in<int>(std::string_view(lasts)).value_or(60))};
              }};
}

bool is_forbidden(const HttpResponse& response) {
  if (response.status != 403) return false;
  const auto detail = said_in(response).at("detail");
  return !detail.empty() && detail.find("Authorization") == std::string::npos;
}

OperatorAnswer said_in(const HttpResponse& response) {
  return OperatorAnswer(with_plain_texts(response.body));
}

}  // namespace settled::pi_spi
