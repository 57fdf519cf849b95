#pragma once
#include <openssl/types.h>

#include <string_view>

namespace settled {

/// Returns true if the holder of `key` has signed `message`. The signature is in the form that OpenSSL makes,
/// which is DER for ECDSA. An Ed25519 key has its own hash function, and ignores `digest`.
bool has_signed(EVP_PKEY* key, const EVP_MD* digest, std::string_view message, std::string_view signature);

}  // namespace settled
