// Signatures with a private key, which is in an HSM or, for development, in memory.
#pragma once
#include "security/secret.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace settled {

enum class SignatureAlgorithm : std::uint8_t { rsa_sha256, rsa_sha512, ecdsa_sha256 };
inline constexpr std::array signature_algorithms{
    SignatureAlgorithm::rsa_sha256, SignatureAlgorithm::rsa_sha512, SignatureAlgorithm::ecdsa_sha256};

constexpr std::string_view to_string(SignatureAlgorithm algorithm) {
  constexpr std::array<std::string_view, 3> names{"RSA-SHA256", "RSA-SHA512", "ECDSA-SHA256"};
  return names.at(static_cast<std::size_t>(algorithm));
}

/// Thread-safe. Each function blocks, and throws SecurityError.
class Signer {
 public:
  virtual ~Signer() = default;
  /// PKCS#1 v1.5, or DER for ECDSA: what `openssl dgst -verify` reads.
  virtual std::string sign(std::string_view bytes) = 0;
  /// The document with an enveloped signature in its empty element Sgntr or Envlp, where ISO 20022 allows
  /// one, or else as the last child of its root. The signature shows `certificate` (PEM), unless that is
  /// empty.
  virtual std::string sign_xml(std::string_view document, const std::string& certificate) = 0;
};

/// [hsm]
struct HsmSettings {
  std::string module;  // the PKCS#11 library; empty: there is no HSM
  std::string token;   // its label
  Secret pin;
};

/// "hsm:LABEL" names a key in the HSM.
inline constexpr std::string_view hsm_scheme = "hsm:";

/// Calls `log_in`, unless it knows that the token refuses this PIN. False: it is refused.
using PinGuard = std::function<bool(const std::string& pin, const std::function<bool()>& log_in)>;

class Pkcs11Token;

/// Makes signers. It logs in to the HSM when the first key there is needed.
class Signers {
 public:
  Signers(HsmSettings hsm, bool allows_software_keys, PinGuard guard = {});
  /// `key` is "hsm:LABEL", or a private key as PEM. Blocks, and throws SecurityError.
  std::shared_ptr<Signer> open(const std::string& key, SignatureAlgorithm algorithm) const;

 private:
  std::shared_ptr<Pkcs11Token> token_;
  bool allows_software_keys_;
};
}  // namespace settled
