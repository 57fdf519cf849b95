// Calls to the identity provider. A thread of its own reads what the provider publishes, so no request and no
// start waits for it.
#pragma once
#include "api/access/identity_provider.hpp"
#include "config/config.hpp"

namespace settled {

/// REQUIRES: the settings were checked, and have an issuer.
std::shared_ptr<IdentityProvider> oidc_provider(const OidcConfig& config);
}  // namespace settled
