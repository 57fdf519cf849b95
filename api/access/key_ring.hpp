// Which client a key belongs to. Each request asks: that takes one hash and one look-up, without a lock and
// without the database. The ledger writer reports each change of clients and keys before it answers the
// person who made it. So a key that is revoked is refused from then on.
#pragma once
#include "api/access/passkey_ring.hpp"
#include "api/access/session_table.hpp"
#include "api/published.hpp"
#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "security/hmac.hpp"

#include <atomic>
#include <cstring>
#include <limits>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

/// A key of the configuration.
struct ApiKey {
  std::string id;   // of its client, which is an admin of the house
  Digest digest{};  // SHA-256 of the key: the key itself is nowhere
};

/// What a request has proved, for a stream that asks again later.
struct Credential {
  Digest key{};  // for KeyRing::find
  Micros ends_at = std::numeric_limits<Micros>::max();
};

/// What the key rings of a cluster have in common, so that a session holds on each node.
struct SharedSignIn {
  std::shared_ptr<SessionTable> sessions = std::make_shared<SessionTable>();
  std::string secret = random_hex(32);
};

class KeyRing {
 public:
  /// `in_development`: any key can do all that its client can, and the clients of the configuration always
  /// count as persons. Otherwise they do only until one other person with a key can ask for a decision, and
  /// another one can approve it. `refuses_test_keys` is for production. Staging's keys are test keys.
  /// `issuer` is the identity provider; empty: there is none.
  KeyRing(std::vector<ApiKey> configured, bool in_development, std::string issuer = {},
          const SharedSignIn& shared = {}, bool refuses_test_keys = false);

  /// Takes over all clients and keys. From one thread at a time.
  void know(const Records& records);

  /// True if one person of the house could enrol people now, and another one approve it.
  bool has_two_people(Micros now) const;

  struct Found {
    std::shared_ptr<const Client> client;  // null: the key is not valid
    Text why_not;
    Micros session_ends_at = 0;  // 0: it was a key, not the cookie of a session
  };
  /// `key` is the SHA-256 of the key, or of a session's cookie. A session is valid as long as its key is.
  Found find(const Digest& key, Micros now) const;

  /// What `find` takes for the holder of a token that was checked. No text of a client has such a digest.
  Digest of_identity(const std::string& issuer, const std::string& subject) const;
  /// The same for a key or an identity by its name in Caller::key.
  Digest of_named_key(const std::string& client, const std::string& key_id) const;

  /// To the minute, since this process has started; 0: not since then.
  Micros last_used(const std::string& key_id) const;

  /// Returns the text of its cookie.
  std::string open_session(const Digest& key, Micros now) const;
  SessionTable& sessions() const { return *sessions_; }
  const PasskeyRing& passkeys() const { return passkeys_; }

 private:
  using LastUse = std::shared_ptr<std::atomic<Micros>>;
  struct Holder {
    std::shared_ptr<const Client> client;
    Micros expires_at = 0, revoked_at = 0;
    LastUse last_use;
    bool is_refused_test_key = false;
  };
  struct DigestHash {
    std::size_t operator()(const Digest& digest) const noexcept {
      std::size_t start = 0;
      std::memcpy(&start, digest.data(), sizeof start);
      return start;
    }
  };
  using Holders = std::unordered_map<Digest, Holder, DigestHash>;
  struct KeyOfClient {
    AccessKey key;
    std::optional<Client> client;  // as it acts with the key. Nothing: it is gone
    bool is_refused = false;
  };
  /// An identity is one more key of its client. Those of the configuration's clients have no client yet.
  std::vector<KeyOfClient> keys_in(const Records& records) const;
  /// Those of the house, once for each key that was not revoked, and had not expired at that time.
  static std::vector<Client> people_with(const std::vector<KeyOfClient>& keys, Micros at);
  Holders holders_of(const Records& records, std::vector<KeyOfClient> keys);

  const std::vector<ApiKey> configured_;
  const bool in_development_;
  const bool refuses_test_keys_;
  const std::string issuer_;
  const Digest salt_;
  mutable std::mutex uses_mutex_;
  std::map<std::string, LastUse> uses_;  // by the key's id
  PasskeyRing passkeys_;
  Published<Holders> holders_;
  Published<std::vector<KeyOfClient>> keys_{{}};
  const std::shared_ptr<SessionTable> sessions_;
};

}  // namespace settled
