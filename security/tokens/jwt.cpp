#include "security/tokens/jwt.hpp"

#include "domain/records/json_fields.hpp"
#include "security/hmac.hpp"
#include "text/encoding/base64.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>

namespace settled {
namespace {
std::optional<JsonValue> object_in_token(std::string_view part) {
  auto value = json_value_from(bytes_from_base64url(part).value_or(""));
  if (!value || value->kind != JsonKind::object) return std::nullopt;
  std::set<std::string_view> names;
  for (const JsonValue& member : value->below)
    if (!names.insert(member.name).second) return std::nullopt;
  return value;
}

}  // namespace

std::string Jwt::claim(std::string_view name) const {
  const JsonValue* value = claims.member(name);
  return value && value->kind == JsonKind::text ? value->text : std::string();
}

std::optional<Jwt> read_jwt(std::string_view text) {
  if (std::ranges::count(text, '.') != 2) return std::nullopt;
  const auto first = text.find('.'), last = text.rfind('.');
  const auto header = object_in_token(text.substr(0, first));
  auto claims = object_in_token(text.substr(first + 1, last - first - 1));
  auto signature = bytes_from_base64url(text.substr(last + 1));
  if (!header || !claims || !signature || header->member("crit")) return std::nullopt;
  return Jwt{text_of(*header, "alg"), text_of(*header, "kid"), std::move(*claims),
             std::string(text.substr(0, last)), std::move(*signature)};
}

std::string jwt_with_secret(std::string_view claims, std::string_view secret) {
  const auto signed_part = base64url_text(R"({"alg":"HS256"})") + '.' + base64url_text(claims);
  return signed_part + '.' + base64url_text(hmac_sha256(secret, signed_part));
}

bool is_signed_with(const Jwt& token, std::string_view secret) {
  return token.algorithm == "HS256" && !secret.empty() &&
         equal_in_constant_time(token.signature, hmac_sha256(secret, token.signed_part));
}

bool is_weak_jwt_secret(std::string_view secret) {
  constexpr std::size_t bytes_min = 32, different_min = 8;
  constexpr std::array words_of_examples{"secret", "change", "example", "password", "qwerty", "123456789"};
  std::string small(secret);
  for (char& c : small) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return small.size() < bytes_min || std::set(small.begin(), small.end()).size() < different_min ||
         std::ranges::any_of(words_of_examples,
                             [&](const char* word) { return small.find(word) != small.npos; });
}
}  // namespace settled
