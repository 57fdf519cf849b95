// The X-Signature of a request to a bank.
#pragma once
#include "security/hmac.hpp"

namespace settled {

inline std::string sign_request(std::string_view method, std::string_view path, std::int64_t timestamp,
                                std::string_view nonce, std::string_view body, std::string_view key) {
  return hmac_sha256_hex(key, canonical_request(method, path, timestamp, nonce, body));
}

}  // namespace settled
