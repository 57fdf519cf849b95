#include "domain/access/stopped_keys.hpp"

#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/identity.hpp"
#include "text/catalogue/controls.hpp"

#include <set>

namespace settled {

std::vector<Concern> stopped_keys(const Records& records, bool refuses_test_keys, Micros now) {
  const auto keys = access_keys(records);
  std::set<std::string_view> replaced;
  for (const AccessKey& key : keys)
    if (!key.proposed) replaced.insert(key.replaces);

  std::vector<Concern> all;
  for (const AccessKey& key : keys) {
    if (key.proposed || key.has_ended(now)) continue;
    if (key.client == runtime_client) {
      all.push_back({ConcernKind::stopped_keys, key.id, say_control("stops_key_of_own_name", key.id)});
      continue;
    }
    const KeyFault fault = fault_of(key, records, refuses_test_keys);
    if (fault == KeyFault::none) continue;
    const auto client = client_from(records, key.client, now);
    if (!client && !is_built_in(key.client)) continue;
    if (fault != KeyFault::test && client && client->scopes.within(reading_scopes())) continue;
    // Its holder may count on the overlap of a rotation, and still use it.
    if (replaced.contains(key.id))
      all.push_back(
          {ConcernKind::stopped_keys, key.id, say_control("stops_replaced_key", key.id, key.client)});
    else if (fault == KeyFault::test)
      all.push_back({ConcernKind::stopped_keys, key.id, say_control("stops_test_key", key.id, key.client)});
    else
      all.push_back({ConcernKind::stopped_keys, key.id,
                     say_control("stops_lone_key", key.id, key.client, key.made_alone_by)});
  }
  for (const TokenIdentity& one : token_identities(records))
    if (!one.of_two_people)
      all.push_back({ConcernKind::stopped_keys, "identity:" + one.name,
                     say_control("stops_lone_identity", one.name, one.client)});
  return all;
}

}  // namespace settled
