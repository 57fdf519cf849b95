#include "security/signing/verifier.hpp"

#include "security/pem.hpp"

#include <openssl/err.h>

namespace settled {
Verifier::Verifier(const std::string& certificates) {
  for (auto& one : read_certificates(certificates)) certificates_.emplace_back(std::move(one));
}

bool Verifier::accepts(std::string_view bytes, std::string_view signature) const {
  const auto raw = [](std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); };
  for (const auto& certificate : certificates_)
    for (const EVP_MD* digest : {EVP_sha256(), EVP_sha512()}) {
      const OpensslOwner<EVP_MD_CTX, EVP_MD_CTX_free> check(EVP_MD_CTX_new());
      if (check &&
          EVP_DigestVerifyInit(check.get(), nullptr, digest, nullptr, X509_get0_pubkey(certificate.get())) ==
              1 &&
          EVP_DigestVerify(check.get(), raw(signature), signature.size(), raw(bytes), bytes.size()) == 1)
        return true;
      ERR_clear_error();  // it would spoil this thread's next handshake
    }
  return false;
}
}  // namespace settled
