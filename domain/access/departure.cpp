#include "domain/access/departure.hpp"

#include "domain/bulk/bulk.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/access.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
bool was_participant_removed(const Records& records, const std::string& participant, Micros since) {
  bool removed = false;
  for (const Record& version : records.history(participant_type.name, participant)) {
    if (version.state != RecordState::in_force) continue;
    if (removed && version.at > since) break;
    removed = version.removed();
  }
  return removed;
}

Scope scope_to_propose(const Record& proposal) {
  const bool is_own_key =
      proposal.kind == key_type.name &&
      text_of(json_value_from(proposal.value).value_or(JsonValue{}), "client") == proposal.changed_by;
  const RecordType* type = record_type(proposal.kind);
  return is_own_key || !type ? Scope::open : type->changed_with;
}
}  // namespace

Micros lost_right_at(const Records& records, std::string_view client, const Right& right, Micros since) {
  Micros lost_at = 0;
  bool had_it = false, was_person = false;
  for (const Record& version : records.history(client_type.name, client)) {
    if (version.state != RecordState::in_force) continue;
    if (lost_at != 0 && version.at > since) break;
    const Scopes scopes = scopes_of_client(version);
    const bool person = is_person(version);
    if (!version.removed() && std::ranges::any_of(right, [&](Scope one) { return scopes.has(one); })) {
      had_it = true;
      lost_at = was_person && !person && version.at > since ? version.at : 0;
    } else if (lost_at == 0 && (had_it || version.removed())) {
      lost_at = version.at;
    }
    was_person = person;
  }
  return lost_at;
}

std::optional<Refusal> requester_has_left(const Records& records, const std::string& requester,
                                          const Right& right, Micros requested_at) {
  if (lost_right_at(records, requester, right, requested_at) == 0 &&
      !was_participant_removed(records, participant_of_client(records, requester), requested_at))
    return std::nullopt;
  return Refusal{Errc::already_resolved, "", say_access("requester_has_left", requester),
                 say_access("a_colleagues_request")};
}

std::optional<Refusal> requester_has_left(const Records& records, const Record& proposal) {
  if (proposal.changed_by == runtime_client) return std::nullopt;
  return requester_has_left(records, proposal.changed_by, {scope_to_propose(proposal)}, proposal.at);
}

std::optional<Refusal> requester_has_left(const Records& records, const BulkJob& payroll) {
  if (auto refusal =
          requester_has_left(records, payroll.uploaded_by, {Scope::payroll_write}, payroll.uploaded_at))
    return refusal;
  if (payroll.first_person == payroll.uploaded_by) return std::nullopt;
  // The time of that signature is not stored.
  return requester_has_left(records, payroll.first_person, {Scope::approve}, from_now_on);
}

std::vector<AccessKey> keys_made_by(const Records& records, const std::string& client, Micros now) {
  auto keys = access_keys(records);
  std::erase_if(keys, [&](const AccessKey& key) {
    return key.proposed || key.has_ended(now) || key.client == client ||
           (key.created_by != client && key.made_alone_by != client);
  });
  return keys;
}

std::optional<Refusal> cannot_keep_keys(const Records& records, const Caller& remover,
                                        const std::string& client, const std::vector<std::string>& keep,
                                        Micros now) {
  if (keep.empty()) return std::nullopt;
  if (remover.client == client)
    return Refusal{Errc::same_person, "/keep_keys", say_access("leaver_keeps_no_key"),
                   say_access("removal_by_a_colleague")};
  const auto made = keys_made_by(records, client, now);
  for (const std::string& id : keep)
    if (std::ranges::count(made, id, &AccessKey::id) == 0)
      return Refusal{Errc::invalid_value, "/keep_keys",
                     say_access("not_a_key_of_leaver", excerpt(id), client), say_access("keys_of_dry_run")};
  return std::nullopt;
}

}  // namespace settled
