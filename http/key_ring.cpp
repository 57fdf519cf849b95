#include "http/key_ring.hpp"

#include "text/catalogue.hpp"

#include <algorithm>
#include <limits>

namespace settled {
namespace {
constexpr Micros minute = 60'000'000;
/// Clients and keys change at once, so the newest version holds.
constexpr Micros newest = std::numeric_limits<Micros>::max();

/// True if one of these people can ask for a decision, and another one can approve it.
bool can_decide(const std::vector<std::shared_ptr<const Client>>& people) {
  return std::any_of(people.begin(), people.end(), [&](const auto& asks) {
    return asks->scopes.has(Scope::operations_write) &&
           std::any_of(people.begin(), people.end(), [&](const auto& approves) {
             return approves != asks && approves->scopes.has(Scope::approve);
           });
  });
}

std::shared_ptr<const Client> with_key(const std::shared_ptr<const Client>& client, std::string key) {
  Client one = *client;
  one.acting.client = one.id;
  one.acting.key = std::move(key);
  one.acting.participant = one.only_owner();
  one.acting.person = one.person;
  return std::make_shared<const Client>(std::move(one));
}

std::string day(Micros at) { return rfc3339(at).substr(0, 16) + " UTC"; }
}  // namespace

KeyRing::KeyRing(std::vector<ApiKey> configured, bool always_persons)
    : configured_(std::move(configured)), always_persons_(always_persons), holders_(holders_of({})) {}

void KeyRing::know(const Records& records) { holders_.set(holders_of(records)); }

KeyRing::Holders KeyRing::holders_of(const Records& records) {
  std::map<std::string, std::shared_ptr<const Client>, std::less<>> clients;
  std::vector<std::shared_ptr<const Client>> persons;
  for (const Record* record : records.in_force(client_type.name, newest))
    if (auto client = client_from(records, record->name, newest)) {
      const auto& known =
          clients.emplace(record->name, std::make_shared<const Client>(std::move(*client))).first->second;
      if (known->person && known->participant == house) persons.push_back(known);
    }
  Holders holders;
  for (const ApiKey& key : configured_) {
    const auto client =
        std::make_shared<const Client>(house_admin(key.id, always_persons_ || !can_decide(persons)));
    clients.insert_or_assign(key.id, client);
    holders.insert_or_assign(key.digest, Holder{with_key(client, "configured"), 0, 0, nullptr});
  }
  const std::lock_guard lock(uses_mutex_);
  for (const AccessKey& key : access_keys(records)) {
    auto& use = uses_[key.id];
    if (!use) use = std::make_shared<std::atomic<Micros>>(0);
    const auto client = clients.find(key.client);
    holders.emplace(key.digest, Holder{client == clients.end() ? nullptr : with_key(client->second, key.id),
                                       key.expires_at, key.revoked_at, use});
  }
  return holders;
}

KeyRing::Found KeyRing::find(const Digest& key, Micros now) const {
  const Holders& holders = holders_.get();
  const auto at = holders.find(key);
  if (at == holders.end()) {
    const auto session = sessions_.find(key, now);
    if (!session) return {nullptr, say("api_key_unknown")};
    auto found = find(session->key, now);
    found.session_ends_at = session->ends_at;
    return found;
  }
  const Holder& holder = at->second;
  if (holder.revoked_at != 0) return {nullptr, say("api_key_revoked")};
  if (!holder.client) return {nullptr, say("api_key_without_client")};
  if (holder.expires_at != 0 && holder.expires_at <= now)
    return {nullptr, say("api_key_expired", day(holder.expires_at))};
  // Once a minute, so that requests do not compete for the memory of a busy key.
  if (holder.last_use && holder.last_use->load(std::memory_order_relaxed) + minute <= now)
    holder.last_use->store(now, std::memory_order_relaxed);
  return {holder.client, {}};
}

Micros KeyRing::last_used(const std::string& key_id) const {
  const std::lock_guard lock(uses_mutex_);
  const auto at = uses_.find(key_id);
  return at == uses_.end() ? 0 : at->second->load(std::memory_order_relaxed);
}
}  // namespace settled
