#include "security/pem.hpp"

#include "security/secret.hpp"
#include "text/catalogue/secrets.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>

namespace settled {
namespace {
OwnedBio reader_of(const std::string& pem) {
  const auto begin =
      std::min(pem.find("-----BEGIN"), pem.size());  // Windows may put a byte order mark before it
  return OwnedBio(BIO_new_mem_buf(pem.data() + begin, static_cast<int>(pem.size() - begin)));
}

/// Without it, OpenSSL would ask on the terminal.
int without_passphrase(char*, int, int, void*) { return -1; }
}  // namespace

std::vector<OwnedCertificate> read_certificates(const std::string& pem) {
  const auto in = reader_of(pem);
  std::vector<OwnedCertificate> all;
  while (X509* one = PEM_read_bio_X509(in.get(), nullptr, without_passphrase, nullptr)) all.emplace_back(one);
  ERR_clear_error();
  if (all.empty()) throw SecurityError(say_secret("no_pem_certificate"));
  return all;
}

OwnedKey read_private_key(const std::string& pem) {
  OwnedKey key(PEM_read_bio_PrivateKey(reader_of(pem).get(), nullptr, without_passphrase, nullptr));
  ERR_clear_error();
  if (!key) throw SecurityError(say_secret("no_pem_key"));
  return key;
}
}  // namespace settled
