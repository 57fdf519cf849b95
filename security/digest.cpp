#include "security/digest.hpp"

#include "domain/bulk/file_bytes.hpp"
#include "domain/refusal.hpp"

#include <openssl/crypto.h>
#include <openssl/evp.h>

#include <memory>

namespace settled {
namespace {
// By default OpenSSL takes itself apart at exit(), while the thread of a detached actor may still be ending.
// This must be its first call, so it stands before main(), in the file that each of our programs links.
[[maybe_unused]] const int openssl_stays = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

// Fetching the algorithm and making a context takes longer than hashing an event. So each thread keeps both.
struct Hasher {
  std::unique_ptr<EVP_MD, decltype(&EVP_MD_free)> algorithm{EVP_MD_fetch(nullptr, "SHA256", nullptr),
                                                            EVP_MD_free};
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context{EVP_MD_CTX_new(), EVP_MD_CTX_free};
};

template <class Bytes>
bool add_to_hash(EVP_MD_CTX* context, const Bytes& bytes) {
  return EVP_DigestUpdate(context, bytes.data(), bytes.size()) == 1;
}
bool add_to_hash(EVP_MD_CTX* context, const FileBytes& file) {
  for (std::size_t at = 0; at < file.size(); at += FileBytes::piece)
    if (!add_to_hash(context, file.read(at))) return false;
  return true;
}

template <class... Parts>
Digest hash_of(const Parts&... parts) {
  thread_local Hasher hasher;
  Digest digest{};
  unsigned size = 0;
  bool ok = EVP_DigestInit_ex2(hasher.context.get(), hasher.algorithm.get(), nullptr) == 1;
  ((ok = ok && add_to_hash(hasher.context.get(), parts)), ...);
  ok = ok && EVP_DigestFinal_ex(hasher.context.get(), digest.data(), &size) == 1;
  ensure(ok && size == digest.size(), "SHA-256 works");
  return digest;
}
}  // namespace

Digest sha256(std::string_view bytes) { return hash_of(bytes); }
Digest sha256(const Digest& before, std::string_view bytes) { return hash_of(before, bytes); }
Digest sha256_of_file(const FileBytes& file) { return hash_of(file); }
bool same_digest(const Digest& a, const Digest& b) {
  return CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

RunningSha256::RunningSha256() : context_(EVP_MD_CTX_new(), EVP_MD_CTX_free) {
  ensure(context_ && EVP_DigestInit_ex2(context_.get(), EVP_sha256(), nullptr) == 1, "SHA-256 works");
}
void RunningSha256::add(std::string_view bytes) {
  ensure(add_to_hash(context_.get(), bytes), "SHA-256 works");
}
Digest RunningSha256::finish() {
  Digest digest{};
  ensure(EVP_DigestFinal_ex(context_.get(), digest.data(), nullptr) == 1, "SHA-256 works");
  return digest;
}
}  // namespace settled
