#include "security/secrets/store_settings.hpp"

#include "security/secrets/local_store.hpp"
#include "security/secrets/secret_cache.hpp"
#include "security/secrets/vault_store.hpp"

#include <array>

namespace settled {
std::string_view to_string(VaultAuth auth) {
  constexpr std::array<std::string_view, 3> names{"token", "approle", "kubernetes"};
  return names.at(static_cast<std::size_t>(auth));
}

std::shared_ptr<SecretCache> make_secret_cache(const VaultSettings& vault, const std::string& data_dir) {
  std::shared_ptr<SecretStore> store;
  if (!vault.address.empty())
    store = make_vault_store(vault);
  else if (!data_dir.empty())
    store = std::make_shared<LocalStore>(data_dir);
  return std::make_shared<SecretCache>(std::move(store), vault.cache_max);
}
}  // namespace settled
