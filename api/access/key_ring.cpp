#include "api/access/key_ring.hpp"

#include "domain/access/identity.hpp"
#include "security/digest.hpp"
#include "security/hmac.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>
#include <limits>

namespace settled {
namespace {
constexpr Micros minute = 60'000'000;
/// Clients and keys change at once, so the newest version holds.
constexpr Micros newest = std::numeric_limits<Micros>::max();

std::vector<AccessKey> made_keys(const Records& records) {
  auto keys = access_keys(records);
  std::erase_if(keys, [](const AccessKey& key) { return key.proposed; });
  return keys;
}

/// The client as it acts with this key. `all` are the keys of all clients; none where one key may do
/// everything.
Client with_key(Client client, const AccessKey& key, const std::vector<AccessKey>& all) {
  Caller& acting = client.acting;
  acting.client = client.id;
  acting.key = key.id;
  acting.participant = client.only_owner();
  acting.person = client.person;
  if (all.empty()) return client;
  acting.key_made_by = key.made_alone_by;
  if (!client.person) return client;
  if (!key.made_alone_by.empty()) acting.same_hands.push_back({key.made_alone_by, newest});
  // A participant's admin may have made the keys of both people.
  const auto has_same_maker = [&](const AccessKey& other) {
    return client.participant != house && !key.made_alone_by.empty() &&
           other.made_alone_by == key.made_alone_by;
  };
  for (const AccessKey& other : all)
    if (other.made_alone_by == client.id || has_same_maker(other))
      acting.same_hands.push_back({other.client, other.revoked_at != 0   ? other.revoked_at
                                                 : other.expires_at != 0 ? other.expires_at
                                                                         : newest});
  return client;
}

/// What production's rules leave of a client with this key.
void judge_by_effect(Client& client, KeyFault fault, const Records& records) {
  if (fault == KeyFault::of_one_person) {
    client.key_only_reads = true;
    client.scopes.keep_only(reading_scopes());
  }
  // A person who is turned into a system keeps the keys of that time.
  client.acting.is_house_system = fault == KeyFault::none && client.participant == house &&
                                  !is_built_in(client.id) && !was_ever_a_person(records, client.id);
}

/// True if one of these people can ask with this scope, and another one can approve it.
bool can_decide(const std::vector<Client>& people, Scope to_ask) {
  return std::any_of(people.begin(), people.end(), [&](const Client& asks) {
    return asks.scopes.has(to_ask) && std::any_of(people.begin(), people.end(), [&](const Client& approves) {
             return approves.scopes.has(Scope::approve) &&
                    !cannot_be_second(approves.acting, asks.id, newest);
           });
  });
}

std::string day(Micros at) { return rfc3339(at).substr(0, 16) + " UTC"; }
}  // namespace

KeyRing::KeyRing(std::vector<ApiKey> configured, bool in_development, std::string issuer,
                 const SharedSignIn& shared, bool refuses_test_keys)
    : configured_(std::move(configured)),
      in_development_(in_development),
      refuses_test_keys_(refuses_test_keys),
      issuer_(std::move(issuer)),
      salt_(sha256(shared.secret)),
      holders_(holders_of({}, {})),
      sessions_(shared.sessions) {}

Digest KeyRing::of_identity(const std::string& issuer, const std::string& subject) const {
  return sha256(salt_, "identity\n" + issuer + '\n' + subject);
}

Digest KeyRing::of_named_key(const std::string& client, const std::string& key_id) const {
  return sha256(salt_, "key\n" + client + '\n' + key_id);
}

void KeyRing::know(const Records& records) {
  // The passkeys come first, so that no session of one is taken for that of a key.
  passkeys_.know(records);
  auto keys = keys_in(records);
  holders_.set(holders_of(records, keys));
  keys_.set(std::move(keys));
}

std::vector<KeyRing::KeyOfClient> KeyRing::keys_in(const Records& records) const {
  const auto made = made_keys(records);
  const auto& to_compare = in_development_ ? std::vector<AccessKey>() : made;
  std::map<std::string, Client, std::less<>> clients;
  for (const Record* record : records.in_force(client_type.name, newest))
    if (auto client = client_from(records, record->name, newest))
      clients.emplace(record->name, std::move(*client));
  auto keys = made;
  for (const TokenIdentity& one : token_identities(records))
    if (const auto at = clients.find(one.client);
        at != clients.end() && (one.of_two_people || in_development_) &&
        (one.issuer == shared_secret_issuer ? !at->second.person : one.issuer == issuer_))
      keys.push_back({.id = key_id_of_token(one.name, one.version),
                      .client = one.client,
                      .digest = of_identity(one.issuer, one.subject)});

  std::vector<KeyOfClient> all;
  for (AccessKey& key : keys) {
    const auto fault = in_development_ ? KeyFault::none : fault_of(key, records, refuses_test_keys_);
    KeyOfClient& one = all.emplace_back(KeyOfClient{std::move(key), std::nullopt, fault == KeyFault::test});
    const auto at = clients.find(one.key.client);
    if (at == clients.end()) continue;
    one.client = with_key(at->second, one.key, to_compare);
    if (!in_development_) judge_by_effect(*one.client, fault, records);
  }
  return all;
}

std::vector<Client> KeyRing::people_with(const std::vector<KeyOfClient>& keys, Micros at) {
  std::vector<Client> people;
  for (const auto& [key, client, is_refused] : keys)
    if (client && client->person && client->participant == house && !is_refused && !key.has_ended(at))
      people.push_back(*client);
  return people;
}

bool KeyRing::has_two_people(Micros now) const {
  return can_decide(people_with(*keys_.get(), now), Scope::clients_write);
}

KeyRing::Holders KeyRing::holders_of(const Records& records, std::vector<KeyOfClient> keys) {
  // Time alone does not turn the keys of the configuration into people.
  const auto people = people_with(keys, 0);
  const auto to_compare = in_development_ ? std::vector<AccessKey>() : made_keys(records);
  Holders holders;
  for (const ApiKey& key : configured_) {
    auto client = house_admin(key.id, in_development_ || !can_decide(people, Scope::operations_write));
    client.acting.enrols = !can_decide(people, Scope::clients_write);
    holders.insert_or_assign(
        key.digest, Holder{std::make_shared<const Client>(with_key(client, {.id = "configured"}, to_compare)),
                           0, 0, nullptr});
    for (KeyOfClient& one : keys) {
      if (one.key.client != key.id) continue;
      one.client = with_key(client, one.key, to_compare);
      if (!in_development_) judge_by_effect(*one.client, fault_of(one.key, records, false), records);
    }
  }
  const std::lock_guard lock(uses_mutex_);
  for (auto& [key, client, is_refused] : keys) {
    auto& use = uses_[key.id];
    if (!use) use = std::make_shared<std::atomic<Micros>>(0);
    holders.emplace(key.digest, Holder{client ? std::make_shared<const Client>(std::move(*client)) : nullptr,
                                       key.expires_at, key.revoked_at, use, is_refused});
  }
  Holders by_name;
  for (const auto& [digest, holder] : holders)
    if (holder.client) by_name.emplace(of_named_key(holder.client->id, holder.client->acting.key), holder);
  holders.merge(by_name);
  return holders;
}

KeyRing::Found KeyRing::find(const Digest& key, Micros now) const {
  const auto holders = holders_.get();
  const auto at = holders->find(key);
  if (at == holders->end()) {
    const auto session = sessions_->find(key, now);
    if (!session) return {nullptr, say_request("api_key_unknown")};
    auto found = find(session->key, now);
    found.session_ends_at = session->ends_at;
    return found;
  }
  const Holder& holder = at->second;
  if (holder.revoked_at != 0) return {nullptr, say_request("api_key_revoked")};
  if (!holder.client) return {nullptr, say_request("api_key_without_client")};
  if (holder.is_refused_test_key) return {nullptr, say_control("test_key_in_production")};
  if (holder.expires_at != 0 && holder.expires_at <= now)
    return {nullptr, say_request("api_key_expired", day(holder.expires_at))};
  // Once a minute, so that requests do not compete for the memory of a busy key.
  if (holder.last_use && holder.last_use->load(std::memory_order_relaxed) + minute <= now)
    holder.last_use->store(now, std::memory_order_relaxed);
  return {holder.client, {}};
}

std::string KeyRing::open_session(const Digest& key, Micros now) const {
  return sessions_->open(key, now, [this](const Digest& of_session) -> std::shared_ptr<const Client> {
    const auto holders = holders_.get();
    const auto at = holders->find(of_session);
    return at == holders->end() || at->second.revoked_at != 0 ? nullptr : at->second.client;
  });
}

Micros KeyRing::last_used(const std::string& key_id) const {
  const std::lock_guard lock(uses_mutex_);
  const auto at = uses_.find(key_id);
  return at == uses_.end() ? 0 : at->second->load(std::memory_order_relaxed);
}
}  // namespace settled
