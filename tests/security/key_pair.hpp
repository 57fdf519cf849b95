// A pair of RSA keys, as the other side has it.
#pragma once
#include "text/encoding/base64.hpp"

#include <openssl/evp.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include <memory>
#include <string>

namespace settled::tests {

struct KeyPair {
  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key{EVP_RSA_gen(1024), &EVP_PKEY_free};

  std::string public_key() const {
    unsigned char* der = nullptr;
    const int size = i2d_PUBKEY(key.get(), &der);
    const std::string bytes(reinterpret_cast<char*>(der), static_cast<std::size_t>(size));
    OPENSSL_free(der);
    return base64_text(bytes);
  }
  std::string decrypted(const std::string& text) const {
    const auto bytes = bytes_from_base64(text).value();
    const std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)> context(
        EVP_PKEY_CTX_new(key.get(), nullptr), &EVP_PKEY_CTX_free);
    EVP_PKEY_decrypt_init(context.get());
    EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_PADDING);
    std::string out(1024, '\0');
    auto size = out.size();
    const bool good =
        (EVP_PKEY_decrypt(context.get(), reinterpret_cast<unsigned char*>(out.data()), &size,
                          reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size()) == 1);
    if (!good) return "not for this key";
    out.resize(size);
    return out;
  }
};

}  // namespace settled::tests
