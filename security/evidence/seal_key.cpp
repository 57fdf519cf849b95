#include "security/evidence/seal_key.hpp"

#include "domain/refusal.hpp"
#include "security/hmac.hpp"
#include "security/pem.hpp"
#include "security/signature_check.hpp"
#include "security/unsigned_bytes.hpp"
#include "text/encoding/hex.hpp"

#include <openssl/evp.h>

#include <sstream>

namespace settled {
namespace {
using SigningContext = OpensslOwner<EVP_MD_CTX, EVP_MD_CTX_free>;
using PublicBytes = std::array<std::uint8_t, 32>;
using SignatureBytes = std::array<std::uint8_t, 64>;
}  // namespace

SealKey::SealKey(std::string_view secret_key, std::string_view former) {
  const auto seed = hmac_sha256(secret_key, "seals\n");
  key_.reset(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, unsigned_bytes(seed), seed.size()),
             EVP_PKEY_free);
  PublicBytes own{};
  auto size = own.size();
  ensure(key_ && EVP_PKEY_get_raw_public_key(key_.get(), own.data(), &size) == 1, "OpenSSL has Ed25519");
  trusted_.push_back(hex_of(own));
  std::istringstream list{std::string(former)};
  for (std::string one; std::getline(list >> std::ws, one, ',');) trusted_.push_back(one);
}

std::string SealKey::sign(std::string_view text) const {
  const SigningContext context(EVP_MD_CTX_new());
  SignatureBytes signature{};
  auto size = signature.size();
  ensure(EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key_.get()) == 1 &&
             EVP_DigestSign(context.get(), signature.data(), &size, unsigned_bytes(text), text.size()) == 1,
         "Ed25519 signs");
  return hex_of(signature);
}

bool is_signed_by(std::string_view text, std::string_view public_key, std::string_view signature) {
  PublicBytes theirs{};
  SignatureBytes bytes{};
  if (!read_hex(public_key, theirs) || !read_hex(signature, bytes)) return false;
  const OwnedKey key(EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, theirs.data(), theirs.size()));
  return has_signed(key.get(), nullptr, text, std::string(bytes.begin(), bytes.end()));
}
}  // namespace settled
