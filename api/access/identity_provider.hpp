// The OpenID Connect provider as the fronts see it. No function blocks, and each may be called on any thread.
#pragma once
#include "domain/refusal.hpp"
#include "security/tokens/key_set.hpp"

#include <functional>

namespace settled {

/// What the provider has published.
struct ProviderFacts {
  KeySet keys;
  std::string authorization_endpoint, token_endpoint;
};

class IdentityProvider {
 public:
  virtual ~IdentityProvider() = default;
  /// Null: it has not answered yet, or not for too long.
  virtual std::shared_ptr<const ProviderFacts> facts() const = 0;
  /// A token names a key that may be new.
  virtual void look_again() = 0;

  using Redeemed = std::function<void(const Result<std::string>& id_token)>;
  /// Ends the code flow. The token is not checked yet.
  virtual void redeem(const ProviderFacts& at, const std::string& code, const std::string& verifier,
                      Redeemed then) = 0;
};
}  // namespace settled
