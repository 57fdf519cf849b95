#include "security/signature_check.hpp"

#include "security/openssl_owner.hpp"
#include "security/unsigned_bytes.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>

namespace settled {

bool has_signed(EVP_PKEY* key, const EVP_MD* digest, std::string_view message, std::string_view signature) {
  if (!key) return false;
  if (EVP_PKEY_is_a(key, "ED25519") == 1) digest = nullptr;
  const OpensslOwner<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  const bool is_valid = context && EVP_DigestVerifyInit(context.get(), nullptr, digest, nullptr, key) == 1 &&
                        EVP_DigestVerify(context.get(), unsigned_bytes(signature), signature.size(),
                                         unsigned_bytes(message), message.size()) == 1;
  ERR_clear_error();  // TLS on this thread would take an error for its own.
  return is_valid;
}

}  // namespace settled
