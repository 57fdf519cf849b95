// The public keys of an identity provider (JWKS, RFC 7517). OpenSSL checks the signatures.
#pragma once
#include "security/tokens/jwt.hpp"

#include <cstdint>
#include <memory>
#include <vector>

struct evp_pkey_st;  // OpenSSL's EVP_PKEY

namespace settled {

/// A key has one algorithm, which follows from its type. So a token cannot choose how it is checked.
/// Thread-safe.
class KeySet {
 public:
  /// Takes the keys for signatures: RSA of 2,048 bits or more, P-256 and Ed25519. Leaves out all others.
  explicit KeySet(const JsonValue& published);

  bool empty() const { return keys_.empty(); }
  static bool knows_algorithm(std::string_view name);

  enum class Check : std::uint8_t { good, wrong, unknown_key };
  Check check(const Jwt& token) const;

 private:
  struct Key {
    std::string id;
    std::string_view algorithm;
    std::shared_ptr<evp_pkey_st> key;
  };
  std::vector<Key> keys_;
};
}  // namespace settled
