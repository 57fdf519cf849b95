#include "security/signing/verifier.hpp"

#include "security/pem.hpp"
#include "security/signature_check.hpp"

namespace settled {
Verifier::Verifier(const std::string& certificates) {
  for (auto& one : read_certificates(certificates)) certificates_.emplace_back(std::move(one));
}

bool Verifier::accepts(std::string_view bytes, std::string_view signature) const {
  for (const auto& certificate : certificates_)
    for (const EVP_MD* digest : {EVP_sha256(), EVP_sha512()})
      if (has_signed(X509_get0_pubkey(certificate.get()), digest, bytes, signature)) return true;
  return false;
}
}  // namespace settled
