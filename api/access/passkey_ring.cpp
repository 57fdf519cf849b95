#include "api/access/passkey_ring.hpp"

#include "security/access_key.hpp"
#include "security/digest.hpp"
#include "security/webauthn.hpp"
#include "text/catalogue/house/people.hpp"

#include <algorithm>
#include <charconv>

namespace settled {

void PasskeyRing::know(const Records& records) {
  Known known;
  for (const auto name : records.names(invitation_type.name)) {
    const std::string id(name);
    known.invitations.emplace(id, invitation_from(records, id).value());
    if (auto key = access_key_from(records, id); key && key->passkey)
      known.passkeys.emplace(id, std::move(*key));
  }
  known_.set(std::move(known));
}

std::string PasskeyRing::challenge(Micros now) const {
  const auto start = std::to_string(now) + '.' + random_hex(16) + '.';
  return start + hmac_sha256_hex(secret_, start);
}

std::optional<Refusal> PasskeyRing::use_up(std::string_view challenge, Micros now) const {
  const auto start = challenge.substr(0, challenge.rfind('.') + 1);
  Micros made_at = 0;
  std::from_chars(start.data(), start.data() + start.size(), made_at);
  if (!equal_in_constant_time(challenge.substr(start.size()), hmac_sha256_hex(secret_, start)) ||
      made_at < now - challenge_lasts)
    return refused_passkey(say_people("passkey_too_late"));
  const std::lock_guard lock(mutex_);
  // They are kept for twice their time, because the requests of several threads have slightly different
  // clocks.
  used_.erase(used_.begin(), used_.lower_bound({now - 2 * challenge_lasts, ""}));
  if (used_.emplace(made_at, challenge).second) return std::nullopt;
  return refused_passkey(say_people("passkey_replayed"));
}

std::optional<AccessKey> PasskeyRing::find(const std::string& id) const {
  const auto known = known_.get();
  const auto at = known->passkeys.find(id);
  return at == known->passkeys.end() ? std::nullopt : std::optional(at->second);
}

Result<AccessKey> PasskeyRing::check(const std::string& id, std::string_view assertion,
                                     std::string_view subject, Micros now) const {
  const auto key = find(id);
  if (!key) {
    const auto known = known_.get();
    const auto at = known->invitations.find(id);
    if (at != known->invitations.end() && at->second.state == InvitationState::waiting)
      return Refusal{Errc::passkey_refused, "", say_people("passkey_waits")};
    const auto why = at == known->invitations.end() ? say_people("passkey_unknown")
                                                    : say_people("invitation_cancelled", id);
    return Refusal{Errc::passkey_refused, "", why, say_people("a_new_invitation")};
  }
  const auto signed_text = challenge_of_assertion(key->passkey.value(), assertion);
  if (!signed_text) return signed_text.refusal();
  if (key->has_ended(now))
    return Refusal{Errc::passkey_refused, "", say_people("passkey_revoked"), say_people("a_new_invitation")};
  const std::string_view both = *signed_text;
  const auto colon = both.find(':');
  if (colon == both.npos || both.substr(colon + 1) != subject)
    return refused_passkey(say_people("passkey_other_challenge"));
  if (auto refusal = use_up(both.substr(0, colon), now)) return std::move(*refusal);
  return *key;
}

Result<Invitation> PasskeyRing::invitation_of(std::string_view token, Micros now) const {
  const auto known = known_.get();
  const auto at = known->invitations.find(std::string(token.substr(0, key_id_letters)));
  if (at == known->invitations.end() || !same_digest(at->second.digest, sha256(token)))
    return Refusal{Errc::invitation_invalid, "", say_people("invitation_unknown"),
                   say_people("invitation_whole_link")};
  if (auto refusal = cannot_accept(at->second, now)) return std::move(*refusal);
  return at->second;
}

std::vector<Invitation> PasskeyRing::pending_invitations(Micros now) const {
  const auto known = known_.get();
  std::vector<Invitation> pending;
  for (const auto& [id, invitation] : known->invitations)
    if (invitation.is_pending(now)) pending.push_back(invitation);
  std::ranges::sort(pending, {}, &Invitation::invited_at);
  return pending;
}

}  // namespace settled
