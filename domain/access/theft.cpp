#include "domain/access/theft.hpp"

#include "domain/access/identity.hpp"
#include "domain/access/invitation.hpp"

#include <limits>

namespace settled {
namespace {
bool comes_from(const AccessKey& key, const MadeWithKey::StolenKey& stolen) {
  if (key.created_at < std::max(stolen.since, stolen.key.created_at)) return false;
  return key.made_with.empty() ? key.created_by == stolen.key.client : key.made_with == stolen.key.id;
}
}  // namespace

bool MadeWithKey::could_act_as(std::string_view client, Micros from, Micros to) const {
  return std::ranges::any_of(keys, [&](const StolenKey& one) {
    return one.key.client == client && to >= one.since && from <= one.until;
  });
}

MadeWithKey made_with_key(const Records& records, std::string_view id, Micros since) {
  MadeWithKey made{.keys = {{access_key_from(records, id).value(), since}}};
  // A key is younger than the one that made it, so one pass finds all generations.
  for (const AccessKey& key : access_keys(records))
    if (key.id != id &&
        std::ranges::any_of(made.keys, [&](const auto& stolen) { return comes_from(key, stolen); }))
      made.keys.push_back({key, key.created_at});
  // What a client has done after the end of its stolen key is its own, unless the thief had a token, too.
  const auto gave_tokens = [&](std::string_view name) {
    return std::ranges::any_of(records.history(identity_type.name, name), [&](const Record& one) {
      return one.state == RecordState::in_force && made.is_by_thief(one.changed_by, one.at);
    });
  };
  if (std::ranges::none_of(records.names(identity_type.name), gave_tokens))
    for (auto& stolen : made.keys)
      if (stolen.key.revoked_at != 0) stolen.until = stolen.key.revoked_at;
  for (const Record* identity : records.in_force(identity_type.name, std::numeric_limits<Micros>::max()))
    if (made.is_by_thief(identity->changed_by, identity->at)) made.identities.push_back(identity->name);
  for (const auto name : records.names(invitation_type.name))
    if (const auto versions = records.history(invitation_type.name, name);
        versions.size() == 1 && made.is_by_thief(versions[0].changed_by, versions[0].at))
      made.invitations.emplace_back(name);
  for (const Record* proposal : records.proposals())
    if (made.is_by_thief(proposal->changed_by, proposal->at)) made.proposals.push_back(*proposal);
  if (since == 0) return made;
  const auto ends = [&](const Record& one) {
    return one.kind == invitation_type.name ||
           (one.kind == identity_type.name && std::ranges::count(made.identities, one.name) > 0) ||
           (one.kind == key_type.name &&
            std::ranges::any_of(made.keys, [&](const auto& stolen) { return stolen.key.id == one.name; }));
  };
  for (const RecordType& type : record_types())
    for (const auto name : records.names(type.name))
      for (const Record& one : records.history(type.name, name))
        if (one.state == RecordState::in_force &&
            (made.is_by_thief(one.changed_by, one.at) || made.is_by_thief(one.approved_by, one.at)) &&
            !ends(one)) {
          made.changes.push_back({.kind = one.kind, .name = one.name});
          break;
        }
  return made;
}
}  // namespace settled
