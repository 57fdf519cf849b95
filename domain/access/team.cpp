#include "domain/access/team.hpp"

#include "domain/access/access_key.hpp"
#include "domain/access/invitation.hpp"
#include "domain/access/mandate.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/controls.hpp"

namespace settled {
namespace {
/// Each version stays in memory.
constexpr std::ptrdiff_t changes_in_a_day_max = 500;

std::ptrdiff_t changes_by_team(const std::string& participant, const Records& records, Micros since) {
  std::ptrdiff_t changes = 0;
  for (const auto kind : {client_type.name, key_type.name, invitation_type.name, second_person_type.name})
    for (const auto name : records.names(kind))
      changes += std::ranges::count_if(records.history(kind, name), [&](const Record& version) {
        return version.at > since && participant_of_client(records, version.changed_by) == participant;
      });
  return changes;
}
}  // namespace

bool is_kind_of_teams(std::string_view kind) {
  return kind == client_type.name || kind == key_type.name || kind == invitation_type.name ||
         kind == second_person_type.name;
}

std::string team_of(const Record& version, const Records& records) {
  if (version.kind == second_person_type.name) return version.name;
  if (!is_kind_of_teams(version.kind) || is_built_in(version.name)) return {};
  // The first version decides, so that nobody takes a name over.
  const auto versions = records.history(version.kind, version.name);
  auto first = std::ranges::find(versions, RecordState::in_force, &Record::state);
  const Record& deciding = first != versions.end() ? *first : versions.empty() ? version : versions.back();
  const auto value = json_value_from(deciding.value).value_or(JsonValue{});
  const auto team = version.kind == key_type.name ? participant_of_client(records, text_of(value, "client"))
                                                  : text_of(value, "participant");
  return team == house ? std::string() : team;
}

std::optional<Refusal> not_for_own_team(const Caller& caller, const Record& change, const Records& records) {
  const std::string& own = caller.participant;
  const bool is_client = change.kind == client_type.name && !change.removed();
  const bool is_new = is_client && !records.in_force(change.kind, change.name, change.at);
  if (team_of(change, records) != own ||
      (is_client && text_of(json_value_from(change.value).value_or(JsonValue{}), "participant") != own) ||
      (is_new && !change.name.ends_with('@' + own)))
    return Refusal{Errc::forbidden, "path:name", say_control("not_of_your_team", own),
                   say_control("names_in_team", own)};
  if (change.removed() || changes_by_team(own, records, change.at - one_day) < changes_in_a_day_max)
    return std::nullopt;
  return Refusal{Errc::forbidden, "", say_control("too_many_team_changes", own, changes_in_a_day_max)};
}

bool has_second_person(const Records& records, std::string_view participant, Micros now) {
  return records.in_force(second_person_type.name, participant, now) != nullptr;
}

bool lacks_own_signature(const Records& records, const std::string& participant, const std::string& uploader,
                         const std::string& signer) {
  return !participant.empty() &&
         has_second_person(records, participant, std::numeric_limits<Micros>::max()) &&
         (signer == uploader || participant_of_client(records, signer) != participant);
}
}  // namespace settled
