// Tokens in place of keys. Each is checked anew for each request, without a call to anybody.
//
//   made by                signed with            stands for
//   the identity provider  one of its keys        the client of its identity
//   another service        the shared secret      the same, but never a person
//   us, for a page         a secret of our own    one collection of the client that asked for it
#pragma once
#include "api/access/identity_provider.hpp"
#include "api/access/key_ring.hpp"
#include "domain/settlements/settlement.hpp"
#include "security/secret.hpp"

namespace settled {

struct ProviderNames {
  std::string issuer = {};
  std::string audience = {};  // of tokens for the API
  /// Of the console at the provider, and where a browser comes back. Empty: people sign in with keys.
  std::string client_id = {}, redirect_uri = {};
};

struct TokenRules {
  Secret shared_secret = {};  // empty: such tokens are refused
  std::string shared_audience = {};
  std::shared_ptr<IdentityProvider> provider = {};  // null: there is none
  ProviderNames names = {};
  std::string own_secret = {};
  /// In production, a login is fresh, and a person's token is of one of the applications.
  bool strict_for_people = false;
  std::vector<std::string> applications = {};
};

/// A collection that lacks only its payer.
struct PaymentGrant {
  std::string id;
  SettlementOrder order;
};

struct CheckedToken {
  Credential credential;
  std::shared_ptr<const Client> client;
  std::optional<PaymentGrant> grant = {};  // if there is one, it allows nothing else
  Micros logged_in_at = 0;  // of an ID token: when the person has proved itself. 0: it does not say
};

/// By so much the clock of another issuer may differ from ours.
inline constexpr Micros clock_leeway = 30 * one_second;

/// For a token with a grant that is shown anywhere else.
Refusal only_for_checkout();

bool looks_like_token(std::string_view text);
/// Errors: unauthorized, peer_unavailable.
Result<CheckedToken> check_token(std::string_view text, const TokenRules& rules, const KeyRing& keys,
                                 Micros now);
/// The provider's answer to the sign-in with this nonce.
Result<CheckedToken> check_id_token(std::string_view text, const std::string& nonce,
                                    const ProviderNames& names, const KeySet& published, const KeyRing& keys,
                                    Micros now);

/// It ends with the key of its maker, too. Whoever has it can read the terms in it.
std::string make_payment_token(const SettlementOrder& terms, const Caller& maker, Micros ends_at,
                               const std::string& own_secret);
}  // namespace settled
