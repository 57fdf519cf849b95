// [vault], and the cache of secrets that follows from it.
#pragma once
#include "security/secret.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

namespace settled {

enum class VaultAuth : std::uint8_t { token, approle, kubernetes };
std::string_view to_string(VaultAuth auth);

struct VaultSettings {
  std::string address;  // empty: there is no Vault
  std::string name_space, ca_file;
  bool may_use_http = false;  // follows from the address and the environment
  VaultAuth auth = VaultAuth::token;
  std::string auth_mount;  // empty: the name of `auth`
  Secret token;
  std::string role_id;  // approle
  Secret secret_id;
  std::string role;  // kubernetes
  std::string jwt_file = "/var/run/secrets/kubernetes.io/serviceaccount/token";
  std::string kv_mount = "secret";
  std::string transit_mount = "transit", transit_key = "settled";
  /// "database/creds/settled". Empty: the login is in database.url.
  std::string database_credentials;
  /// Secrets are read again this often, also those in files.
  std::chrono::seconds refresh{10};
  /// So long a secret is used while Vault does not confirm it.
  std::chrono::seconds cache_max{86'400};
};

class SecretCache;

/// Without a Vault, the local store in `data_dir` stands in, unless that is empty. It makes no call yet.
std::shared_ptr<SecretCache> make_secret_cache(const VaultSettings& vault, const std::string& data_dir);
}  // namespace settled
