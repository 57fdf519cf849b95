// The passkeys and invitations as the front knows them, and the challenges that passkeys sign. A stranger's
// attempt is checked here, without the ledger and without the database.
#pragma once
#include "api/published.hpp"
#include "domain/access/invitation.hpp"
#include "security/hmac.hpp"

#include <map>
#include <mutex>
#include <set>

namespace settled {

/// Thread-safe.
class PasskeyRing {
 public:
  static constexpr Micros challenge_lasts = 300 * one_second;

  /// Takes over all passkeys and invitations. From one thread at a time.
  void know(const Records& records);

  /// Returns a new challenge. It has its time and our signature, so nothing is kept for a stranger who asks.
  std::string challenge(Micros now) const;
  /// Returns the key with this id if it is a passkey, also if it is revoked.
  std::optional<AccessKey> find(const std::string& id) const;
  /// Returns the passkey if it has signed one of our challenges, followed by `subject`. That uses the
  /// challenge up. The subject is the digest of an approval, and is empty for a sign-in. Refusal:
  /// passkey_refused.
  Result<AccessKey> check(const std::string& id, std::string_view assertion, std::string_view subject,
                          Micros now) const;

  /// Returns the invitation of a link, if a passkey can be registered with it. Refusal: invitation_invalid.
  Result<Invitation> invitation_of(std::string_view token, Micros now) const;
  /// Returns the invitations that wait for their person or for an approver, the oldest first.
  std::vector<Invitation> pending_invitations(Micros now) const;

 private:
  struct Known {
    std::map<std::string, AccessKey> passkeys;
    std::map<std::string, Invitation> invitations;
  };
  std::optional<Refusal> use_up(std::string_view challenge, Micros now) const;

  Published<Known> known_{Known{}};
  // The used challenges are only in memory. So the secret is not shared or stored either: a process accepts
  // none but its own challenges. In a cluster, the owner of the ledger answers all these requests.
  const std::string secret_ = random_hex(32);
  mutable std::mutex mutex_;
  mutable std::set<std::pair<Micros, std::string>> used_;
};

}  // namespace settled
