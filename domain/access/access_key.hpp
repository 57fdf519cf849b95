// The key that proves a client to the API. A client may have several, so that a new one can be in use before
// the old one ends. Nothing else depends on a key: orders and decisions belong to the client.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/access/passkey.hpp"
#include "domain/digest.hpp"
#include "domain/records/record.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct AccessKey {
  std::string id;  // the visible part of the key: "a1b2c3d4" of sk_live_a1b2c3d4…
  std::string client;
  Digest digest{};        // SHA-256 of the key. The key itself is stored nowhere
  Micros expires_at = 0;  // 0: never
  Micros made_until = 0;  // the same when it was made; a key that was replaced expires earlier
  std::string created_by;
  Micros created_at = 0;
  Micros revoked_at = 0;  // 0: it is not revoked
  /// It waits for its second half, and proves nothing yet. `digest` is that of the first half.
  bool proposed = false;
  /// Another client that has seen the whole key, or the key that has made it. Empty: none has.
  std::string made_alone_by = {};
  std::string made_with = {};  // the key of the request that made it. Empty: it is older than this member
  /// Of a rotation: the key before, and how long that one stays valid beside this one.
  std::string replaces = {};
  Micros overlap = 0;
  bool test = false;                    // it was made outside production
  std::optional<Passkey> passkey = {};  // Then no text proves the client, but a signature.

  bool has_ended(Micros now) const { return revoked_at != 0 || (expires_at != 0 && expires_at <= now); }
  void end_by(Micros at) { expires_at = expires_at == 0 ? at : std::min(expires_at, at); }
};
inline constexpr std::string_view key_start = "sk_live_", test_key_start = "sk_test_";

/// The value of its record, as JSON.
std::string value_of(const AccessKey& key);
/// Of its record; nothing if there never was such a key.
std::optional<AccessKey> access_key_from(const Records& records, std::string_view id);
/// All keys that ever were, the oldest first.
std::vector<AccessKey> access_keys(const Records& records);

/// Returns AccessKey::made_alone_by for a key that `maker` makes for `client` without an approver.
const std::string& made_alone_by(const Caller& maker, const std::string& client);

/// What production's rules have against a key.
enum class KeyFault : std::uint8_t {
  none,
  of_one_person,  // one client of the house has made it alone, so it only reads
  test            // production refuses it
};
KeyFault fault_of(const AccessKey& key, const Records& records, bool in_production);

// A client of a participant looks after its own keys. `own` are all that it ever had.

/// A key that is being replaced may have leaked, so it decides about none. Nor does a token.
std::optional<Refusal> cannot_change_own_keys(const Caller& caller, const std::vector<AccessKey>& own);
/// A rotation does not add to the keys that the house has given.
std::optional<Refusal> cannot_rotate_own(const AccessKey& key, const std::vector<AccessKey>& own, Micros now);

/// A removed client takes its keys with it. If a client of this name comes back, it gets new ones. So does a
/// system that two people have made a person: one admin has seen its keys.
/// Returns when; 0: it has not.
Micros ended_with_client(const Records& records, std::string_view client, Micros made_at);

extern const RecordType key_type;

Refusal key_is_revoked();
/// Refuses a request that was on its way while its key was revoked, or its client removed. So nothing comes
/// after the list of what a stolen key has made.
std::optional<Refusal> revoked_meanwhile(const Records& records, const Caller& caller);

}  // namespace settled
