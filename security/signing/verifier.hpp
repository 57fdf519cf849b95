// Checks the signatures of a bank. Its certificates are pinned: a key that a message brings with it counts
// for nothing.
#pragma once
#include "security/signing/signer.hpp"

#include <vector>

struct x509_st;  // OpenSSL's X509

namespace settled {

/// Thread-safe.
class Verifier {
 public:
  /// PEM. With several, each may sign, so that the bank can rotate its key. Throws SecurityError.
  explicit Verifier(const std::string& certificates);

  /// `signature` is in the form of Signer::sign, by any of its algorithms.
  bool accepts(std::string_view bytes, std::string_view signature) const;

  /// What the signature covers: the document without its signature and its comments. Read nothing else.
  /// Throws SecurityError.
  std::string verified_xml(std::string_view document) const;

 private:
  std::vector<std::shared_ptr<x509_st>> certificates_;
};
}  // namespace settled
