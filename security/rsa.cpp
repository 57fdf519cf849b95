#include "security/rsa.hpp"

#include "security/openssl_owner.hpp"
#include "text/encoding/base64.hpp"

#include <openssl/evp.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include <stdexcept>

namespace settled {
namespace {
using Key = OpensslOwner<EVP_PKEY, EVP_PKEY_free>;
using Context = OpensslOwner<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;

Key key_from(std::string_view text) {
  const auto der = bytes_from_base64(text);
  if (!der || der->empty()) return nullptr;
  const auto* at = reinterpret_cast<const unsigned char*>(der->data());
  Key key(d2i_PUBKEY(nullptr, &at, static_cast<long>(der->size())));
  return key && EVP_PKEY_get_base_id(key.get()) == EVP_PKEY_RSA ? std::move(key) : nullptr;
}
}  // namespace

bool is_rsa_public_key(std::string_view key) { return key_from(key) != nullptr; }

std::string rsa_encrypted(std::string_view text, std::string_view key) {
  const auto fail = [] { return std::runtime_error("OpenSSL cannot encrypt with this RSA key"); };
  const Key known = key_from(key);
  if (!known) throw fail();
  const Context context(EVP_PKEY_CTX_new(known.get(), nullptr));
  const auto* bytes = reinterpret_cast<const unsigned char*>(text.data());
  std::size_t size = 0;
  if (!context || EVP_PKEY_encrypt_init(context.get()) != 1 ||
      EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_PADDING) != 1 ||
      EVP_PKEY_encrypt(context.get(), nullptr, &size, bytes, text.size()) != 1)
    throw fail();
  std::string out(size, '\0');
  if (EVP_PKEY_encrypt(context.get(), reinterpret_cast<unsigned char*>(out.data()), &size, bytes,
                       text.size()) != 1)
    throw fail();
  out.resize(size);
  return base64_text(out);
}
}  // namespace settled
