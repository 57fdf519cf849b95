// What stands behind "vault:PATH#KEY": Vault, or in development a local store.
#pragma once
#include "security/secret.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

struct SecretName {
  std::string path;
  std::string key;  // empty: the only one at this path

  /// Of "PATH#KEY". Throws SecurityError.
  static SecretName from(std::string_view text);
  std::string text() const { return key.empty() ? path : path + '#' + key; }
};

struct DatabaseLogin {
  std::string user, password;
};

/// Thread-safe. Each function may block, and throws SecurityError.
class SecretStore {
 public:
  virtual ~SecretStore() = default;
  virtual SecretVersion read(const SecretName& name) = 0;

  /// Encrypts a key with one that never leaves the store. The result is printable.
  virtual std::string wrap(const std::string& key) = 0;
  virtual std::string unwrap(const std::string& wrapped) = 0;

  /// Renews our access if that is due. Call it every second.
  virtual void stay_signed_in() {}
  /// Renews the login's lease if that is due, and gets another login before this one ends. Call it every
  /// second. Nothing: the store gives none.
  virtual std::optional<DatabaseLogin> database_login() { return std::nullopt; }
};
}  // namespace settled
