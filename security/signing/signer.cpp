#include "domain/refusal.hpp"
#include "security/pem.hpp"
#include "security/signing/nss.hpp"
#include "text/catalogue/secrets.hpp"

#include <cryptohi.h>
#include <functional>
#include <nss/nss.h>
#include <prerror.h>

namespace settled {
namespace {
NssKey software_key(const std::string& pem) {
  auto der = written_by([&](BIO* out) { i2d_PKCS8PrivateKeyInfo_bio(out, read_private_key(pem).get()); });
  SECItem item{siBuffer, reinterpret_cast<unsigned char*>(der.data()), static_cast<unsigned>(der.size())};
  const NssSlot memory(PK11_GetInternalSlot());
  SECKEYPrivateKey* key = nullptr;
  if (PK11_ImportDERPrivateKeyInfoAndReturnKey(memory.get(), &item, nullptr, nullptr, PR_FALSE, PR_FALSE,
                                               KU_ALL, &key, nullptr) != SECSuccess)
    signing_failed();
  return {key, SECKEY_DestroyPrivateKey};
}

std::string signature_of(std::string_view bytes, const NssKey& key, SignatureAlgorithm algorithm) {
  constexpr std::array tags{SEC_OID_PKCS1_SHA256_WITH_RSA_ENCRYPTION,
                            SEC_OID_PKCS1_SHA512_WITH_RSA_ENCRYPTION,
                            SEC_OID_ANSIX962_ECDSA_SHA256_SIGNATURE};
  SECItem made{};
  if (SEC_SignData(&made, reinterpret_cast<const unsigned char*>(bytes.data()),
                   static_cast<int>(bytes.size()), key.get(),
                   tags.at(static_cast<std::size_t>(algorithm))) != SECSuccess)
    signing_failed();
  std::string signature(reinterpret_cast<const char*>(made.data), made.len);
  SECITEM_FreeItem(&made, PR_FALSE);
  return signature;
}

class NssSigner final : public Signer {
 public:
  NssSigner(std::function<NssKey()> find, SignatureAlgorithm algorithm)
      : find_(std::move(find)), algorithm_(algorithm), key_(find_()) {
    const bool fits = algorithm == SignatureAlgorithm::ecdsa_sha256
                          ? key_->keyType == ecKey
                          : key_->keyType == rsaKey && PK11_GetPrivateModulusLen(key_.get()) >= 2048 / 8;
    if (!fits) throw SecurityError(say_secret("key_of_other_algorithm", to_string(algorithm)));
  }

  std::string sign(std::string_view bytes) override {
    return with_key([&] { return signature_of(bytes, key_, algorithm_); });
  }

  std::string sign_xml(std::string_view document, const std::string& certificate) override {
    return with_key([&] { return signed_xml(document, key_, algorithm_, certificate); });
  }

 private:
  /// An HSM in the network ends idle sessions, and their handles with them.
  std::string with_key(const std::function<std::string()>& work) {
    const std::lock_guard lock(mutex_);
    try {
      return work();
    } catch (const SecurityError&) {
      key_ = find_();
      return work();
    }
  }

  const std::function<NssKey()> find_;
  const SignatureAlgorithm algorithm_;
  std::mutex mutex_;
  NssKey key_;
};
}  // namespace

void start_nss() {
  static const bool started = NSS_NoDB_Init(nullptr) == SECSuccess;
  ensure(started, "NSS starts");
}

void signing_failed() {
  const char* name = PR_ErrorToName(PR_GetError());
  throw SecurityError(say_secret("not_signed", name ? name : "?"));
}

Signers::Signers(HsmSettings hsm, bool allows_software_keys, PinGuard guard)
    : token_(std::make_shared<Pkcs11Token>(std::move(hsm), std::move(guard))),
      allows_software_keys_(allows_software_keys) {}

std::shared_ptr<Signer> Signers::open(const std::string& key, SignatureAlgorithm algorithm) const {
  start_nss();
  if (key.starts_with(hsm_scheme))
    return std::make_shared<NssSigner>(
        [token = token_, label = key.substr(hsm_scheme.size())] { return token->key(label); }, algorithm);
  if (!allows_software_keys_) throw SecurityError(say_secret("software_key_refused"));
  return std::make_shared<NssSigner>([kept = software_key(key)] { return kept; }, algorithm);
}
}  // namespace settled
