// Certificates and keys in memory as objects of OpenSSL. For security/ only.
#pragma once
#include "security/openssl_owner.hpp"

#include <openssl/x509.h>

#include <string>
#include <vector>

namespace settled {

using OwnedBio = OpensslOwner<BIO, BIO_free>;
using OwnedCertificate = OpensslOwner<X509, X509_free>;
using OwnedKey = OpensslOwner<EVP_PKEY, EVP_PKEY_free>;

/// At least one. Both throw SecurityError.
std::vector<OwnedCertificate> read_certificates(const std::string& pem);
OwnedKey read_private_key(const std::string& pem);

/// What `write(BIO*)` writes.
template <class Write>
std::string written_by(Write write) {
  const OwnedBio out(BIO_new(BIO_s_mem()));
  write(out.get());
  char* bytes = nullptr;
  const auto size = BIO_get_mem_data(out.get(), &bytes);
  return {bytes, static_cast<std::size_t>(size)};
}
}  // namespace settled
