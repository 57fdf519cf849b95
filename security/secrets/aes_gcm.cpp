#include "security/secrets/aes_gcm.hpp"

#include "domain/refusal.hpp"
#include "security/hmac.hpp"
#include "security/openssl_owner.hpp"
#include "security/secret.hpp"
#include "text/catalogue/secrets.hpp"
#include "text/encoding/hex.hpp"

#include <openssl/evp.h>

#include <array>

namespace settled {
namespace {
/// In place. The last bytes of `text` are its tag, or the room for it.
bool run_gcm(bool encrypts, const Digest& key, std::uint64_t number, std::string& text) {
  std::array<unsigned char, 12> nonce{};
  for (auto at = nonce.rbegin(); number != 0; number >>= 8U) *at++ = static_cast<unsigned char>(number);
  const OpensslOwner<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> owner(EVP_CIPHER_CTX_new());
  EVP_CIPHER_CTX* cipher = owner.get();
  auto* bytes = reinterpret_cast<unsigned char*>(text.data());
  const auto size = static_cast<int>(text.size() - gcm_tag_size);
  const auto tag = [&](int how) { return EVP_CIPHER_CTX_ctrl(cipher, how, gcm_tag_size, bytes + size) == 1; };
  int written = 0;
  return cipher &&
         EVP_CipherInit_ex(cipher, EVP_aes_256_gcm(), nullptr, key.data(), nonce.data(), encrypts ? 1 : 0) ==
             1 &&
         EVP_CipherUpdate(cipher, bytes, &written, bytes, size) == 1 &&
         (encrypts || tag(EVP_CTRL_GCM_SET_TAG)) && EVP_CipherFinal_ex(cipher, bytes + size, &written) == 1 &&
         (!encrypts || tag(EVP_CTRL_GCM_GET_TAG));
}
}  // namespace

Digest derived_key(std::string_view master, std::string_view purpose) {
  Digest key{};
  read_hex(hmac_sha256_hex(master, purpose), key);
  return key;
}

std::string gcm_encrypted(const Digest& key, std::uint64_t number, std::string plain) {
  ensure(run_gcm(true, key, number, plain.append(gcm_tag_size, '\0')), "OpenSSL has AES-256-GCM");
  return plain;
}

std::string gcm_decrypted(const Digest& key, std::uint64_t number, std::string encrypted) {
  if (encrypted.size() < gcm_tag_size || !run_gcm(false, key, number, encrypted))
    throw SecurityError(say_secret("not_decrypted"));
  encrypted.resize(encrypted.size() - gcm_tag_size);
  return encrypted;
}
}  // namespace settled
