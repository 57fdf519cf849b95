// NSS holds all private keys that sign, because xmlsec reaches a PKCS#11 token only through it
// (docs/decisions/build.md). For this folder only.
#pragma once
#include "security/openssl_owner.hpp"
#include "security/signing/signer.hpp"

#include <keyhi.h>
#include <mutex>
#include <pk11pub.h>
#include <vector>

namespace settled {

using NssKey = std::shared_ptr<SECKEYPrivateKey>;
using NssSlot = OpensslOwner<PK11SlotInfo, PK11_FreeSlot>;

/// May be called again.
void start_nss();
/// Throws SecurityError with the last error of NSS on this thread.
[[noreturn]] void signing_failed();

/// xml_signature.cpp
std::string signed_xml(std::string_view document, const NssKey& key, SignatureAlgorithm algorithm,
                       const std::string& certificate);

/// pkcs11_token.cpp. Thread-safe.
class Pkcs11Token {
 public:
  Pkcs11Token(HsmSettings settings, PinGuard guard)
      : settings_(std::move(settings)), guard_(std::move(guard)) {}
  /// Logs in if that is needed. Throws SecurityError.
  NssKey key(const std::string& label);

 private:
  NssSlot find_slot() const;
  void log_in(PK11SlotInfo* slot);

  const HsmSettings settings_;
  const PinGuard guard_;  // may be empty
  std::mutex mutex_;
  std::vector<std::string> refused_pins_;  // a token locks after a few wrong ones
};
}  // namespace settled
