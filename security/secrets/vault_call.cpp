#include "security/secrets/vault_call.hpp"

#include "text/catalogue/secrets.hpp"
#include "text/encoding/plain_text.hpp"

#include <curl/curl.h>

namespace settled {
namespace {
std::size_t take_from_vault(const char* bytes, std::size_t size, std::size_t count, void* into) {
  constexpr std::size_t answer_max = 1U << 20U;
  return static_cast<std::string*>(into)->append(bytes, size * count).size() > answer_max ? 0 : size * count;
}
}  // namespace

const JsonValue& VaultAnswer::at(std::initializer_list<std::string_view> path) const {
  static const JsonValue none;
  const JsonValue* found = &body;
  for (const auto name : path) found = found ? found->member(name) : nullptr;
  return found ? *found : none;
}

std::string VaultAnswer::cause() const {
  auto words = "HTTP " + std::to_string(status);
  for (const JsonValue& error : at({"errors"}).below)
    words.append(", ").append(without_outer_blanks(error.text));
  return in_one_line(std::move(words));
}

VaultAnswer call_vault(const VaultSettings& vault, const std::string& token, const std::string& path,
                       const std::string& body) {
  // Not at the start: the machine may have VAULT_ADDR for other programs.
  if (!vault.address.starts_with("https://") && !(vault.may_use_http && vault.address.starts_with("http://")))
    throw SecurityError(say_secret("vault_without_tls"));
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl(curl_easy_init(), curl_easy_cleanup);
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(
      curl_slist_append(nullptr, "X-Vault-Request: true"), curl_slist_free_all);
  if (!curl || !headers) throw std::bad_alloc();
  if (!token.empty()) curl_slist_append(headers.get(), ("X-Vault-Token: " + token).c_str());
  if (!vault.name_space.empty())
    curl_slist_append(headers.get(), ("X-Vault-Namespace: " + vault.name_space).c_str());

  const auto set = [&](CURLoption option, auto value) { curl_easy_setopt(curl.get(), option, value); };
  std::string text;
  set(CURLOPT_URL,
      (vault.address.substr(0, vault.address.find_last_not_of('/') + 1) + "/v1/" + path).c_str());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_PROXY, "");
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_CONNECTTIMEOUT_MS, 2'000L);
  set(CURLOPT_TIMEOUT_MS, 5'000L);
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_WRITEFUNCTION, &take_from_vault);
  set(CURLOPT_WRITEDATA, &text);
  if (!body.empty()) set(CURLOPT_POSTFIELDS, body.c_str());
  if (!vault.ca_file.empty()) {
    set(CURLOPT_CAINFO, vault.ca_file.c_str());
    set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  }
  if (const CURLcode code = curl_easy_perform(curl.get()); code != CURLE_OK)
    throw SecretsAway(say_secret("vault_away", curl_easy_strerror(code)));

  VaultAnswer answer{.body = json_value_from(text).value_or(JsonValue{})};
  curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &answer.status);
  // A redirect is not followed, because the token would go with it.
  if (!answer.ok() && (answer.status < 400 || answer.status > 405))
    throw SecretsAway(say_secret("vault_away", answer.cause()));
  return answer;
}
}  // namespace settled
