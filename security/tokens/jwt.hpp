// Signed JSON Web Tokens (RFC 7519): their form, and signatures with a shared secret.
#pragma once
#include "text/json/json_value.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Nothing in it is proved until its signature is checked.
struct Jwt {
  std::string algorithm, key_id;
  JsonValue claims;
  std::string signed_part, signature;

  /// Empty unless the claim is a text.
  std::string claim(std::string_view name) const;
};

/// Refuses a name that stands twice, and a header that demands an extension. Keys and addresses in the header
/// are never read.
std::optional<Jwt> read_jwt(std::string_view text);

/// HS256. `claims` is a JSON object.
std::string jwt_with_secret(std::string_view claims, std::string_view secret);
bool is_signed_with(const Jwt& token, std::string_view secret);

/// Whoever has one token can try secrets without end. So it must be long, and no example from a manual.
bool is_weak_jwt_secret(std::string_view secret);
}  // namespace settled
