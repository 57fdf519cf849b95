// HashiCorp Vault as the store of secrets: KV version 2, transit, and logins for the database.
//
// A token or a lease is renewed when a third of its time is over, so that two thirds are left to outlast a
// sealed Vault. When Vault grants less than at first, its end is near, and it is replaced.
#pragma once
#include "security/secrets/secret_store.hpp"
#include "security/secrets/store_settings.hpp"

namespace settled {
std::shared_ptr<SecretStore> make_vault_store(VaultSettings settings);
}  // namespace settled
