// The Ed25519 key that signs seals and evidence. It follows from SECRET_KEY, which the database never sees.
// Keys and signatures are hexadecimal.
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <vector>

struct evp_pkey_st;  // OpenSSL's EVP_PKEY

namespace settled {

/// Copies share the key, and any thread may use it.
class SealKey {
 public:
  /// `former`: the public keys of earlier secrets, with commas between them.
  explicit SealKey(std::string_view secret_key, std::string_view former = {});

  std::string sign(std::string_view text) const;
  const std::string& public_key() const { return trusted_.front(); }
  /// This one and the former ones.
  const std::vector<std::string>& trusted() const { return trusted_; }

 private:
  std::shared_ptr<evp_pkey_st> key_;
  std::vector<std::string> trusted_;
};

bool is_signed_by(std::string_view text, std::string_view public_key, std::string_view signature);
}  // namespace settled
