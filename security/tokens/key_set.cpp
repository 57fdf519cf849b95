#include "security/tokens/key_set.hpp"

#include "domain/records/json_fields.hpp"
#include "security/openssl_owner.hpp"
#include "security/signature_check.hpp"
#include "security/unsigned_bytes.hpp"
#include "text/encoding/base64.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>

#include <algorithm>
#include <array>

namespace settled {
namespace {
using PublishedKey = OpensslOwner<EVP_PKEY, EVP_PKEY_free>;
using KeyParts = OpensslOwner<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free>;
using BigNumber = OpensslOwner<BIGNUM, BN_free>;

std::string key_part(const JsonValue& key, std::string_view name) {
  return bytes_from_base64url(text_of(key, name)).value_or("");
}

BigNumber big_number(std::string_view bytes) {
  return BigNumber(BN_bin2bn(unsigned_bytes(bytes), static_cast<int>(bytes.size()), nullptr));
}

PublishedKey key_of_parts(const char* type, const KeyParts& parts) {
  const OpensslOwner<OSSL_PARAM, OSSL_PARAM_free> parameters(OSSL_PARAM_BLD_to_param(parts.get()));
  const OpensslOwner<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(
      EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr));
  EVP_PKEY* key = nullptr;
  if (parameters && context && EVP_PKEY_fromdata_init(context.get()) == 1)
    EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get());
  return PublishedKey(key);
}

PublishedKey rsa_key(const JsonValue& published) {
  constexpr int bits_min = 2'048;
  const auto modulus = big_number(key_part(published, "n")), exponent = big_number(key_part(published, "e"));
  const KeyParts parts(OSSL_PARAM_BLD_new());
  if (!parts || !modulus || !exponent || BN_num_bits(modulus.get()) < bits_min ||
      BN_num_bits(exponent.get()) < 2)
    return nullptr;
  OSSL_PARAM_BLD_push_BN(parts.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(parts.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  return key_of_parts("RSA", parts);
}

PublishedKey p256_key(const JsonValue& published) {
  std::string point(1, char{POINT_CONVERSION_UNCOMPRESSED});
  point.append(key_part(published, "x")).append(key_part(published, "y"));
  const KeyParts parts(OSSL_PARAM_BLD_new());
  if (!parts) return nullptr;
  OSSL_PARAM_BLD_push_utf8_string(parts.get(), OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0);
  OSSL_PARAM_BLD_push_octet_string(parts.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  return key_of_parts("EC", parts);
}

PublishedKey ed25519_key(const JsonValue& published) {
  const auto point = key_part(published, "x");
  return PublishedKey(
      EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, unsigned_bytes(point), point.size()));
}

struct KeyType {
  std::string_view algorithm, type, curve;
  PublishedKey (*read)(const JsonValue&);
};
constexpr std::array<KeyType, 3> key_types{{{"RS256", "RSA", "", rsa_key},
                                            {"ES256", "EC", "P-256", p256_key},
                                            {"EdDSA", "OKP", "Ed25519", ed25519_key}}};

/// A token has the two numbers of an ECDSA signature side by side, and OpenSSL wants them in DER.
std::string ecdsa_in_der(std::string_view both) {
  constexpr std::size_t half = 32;
  if (both.size() != 2 * half) return {};
  const OpensslOwner<ECDSA_SIG, ECDSA_SIG_free> signature(ECDSA_SIG_new());
  auto r = big_number(both.substr(0, half)), s = big_number(both.substr(half));
  if (!signature || !r || !s) return {};
  ECDSA_SIG_set0(signature.get(), r.release(), s.release());
  std::array<unsigned char, 3 * half> der{};
  unsigned char* end = der.data();
  i2d_ECDSA_SIG(signature.get(), &end);
  return {der.data(), end};
}

bool has_signed_token(EVP_PKEY* key, const Jwt& token) {
  const auto signature = token.algorithm == "ES256" ? ecdsa_in_der(token.signature) : token.signature;
  return has_signed(key, EVP_sha256(), token.signed_part, signature);
}
}  // namespace

KeySet::KeySet(const JsonValue& published) {
  const JsonValue* all = published.member("keys");
  if (!all) return;
  for (const JsonValue& one : all->below) {
    const auto allows = [&](const char* name, std::string_view wanted) {
      return !one.member(name) || text_of(one, name) == wanted;
    };
    for (const KeyType& type : key_types) {
      if (text_of(one, "kty") != type.type || text_of(one, "crv") != type.curve ||
          !allows("alg", type.algorithm) || !allows("use", "sig"))
        continue;
      if (auto key = type.read(one)) keys_.push_back({text_of(one, "kid"), type.algorithm, std::move(key)});
    }
  }
  ERR_clear_error();
}

bool KeySet::knows_algorithm(std::string_view name) {
  return std::ranges::count(key_types, name, &KeyType::algorithm) > 0;
}

KeySet::Check KeySet::check(const Jwt& token) const {
  Check found = Check::unknown_key;
  for (const Key& one : keys_) {
    if (one.algorithm != token.algorithm || (!token.key_id.empty() && one.id != token.key_id)) continue;
    if (has_signed_token(one.key.get(), token)) return Check::good;
    found = Check::wrong;
  }
  return found;
}
}  // namespace settled
