#include "domain/access/invitation.hpp"

#include "domain/access/departure.hpp"
#include "domain/access/team.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <limits>

namespace settled {
namespace {
bool is_outdated(const Invitation& invitation, const Records& records) {
  constexpr Micros now = std::numeric_limits<Micros>::max();  // Clients and keys change at once.
  const auto inviter = client_from(records, invitation.invited_by, now);
  const auto inviters_key = access_key_from(records, invitation.made_with);
  if (!is_built_in(invitation.invited_by) && !(inviter && inviter->scopes.has(Scope::clients_write)))
    return true;
  if (lost_right_at(records, invitation.invited_by, {Scope::clients_write}, invitation.invited_at) != 0)
    return true;
  if (inviters_key && inviters_key->revoked_at != 0) return true;
  if (!invitation.new_client.empty())
    return records.in_force(client_type.name, invitation.client, now) != nullptr;
  return ended_with_client(records, invitation.client, invitation.invited_at) != 0;
}

InvitationState state_of(const Invitation& invitation, const Record& newest, const Records& records) {
  using enum InvitationState;
  if (newest.removed() || newest.state == RecordState::rejected) return cancelled;
  if (invitation.passkey && newest.state == RecordState::in_force) return accepted;
  if (is_outdated(invitation, records)) return outdated;
  return invitation.passkey ? waiting : open;
}

Refusal invalid_invitation(Text why) {
  return {Errc::invitation_invalid, "", std::move(why), say_people("a_new_invitation")};
}

bool registers_passkey(const Record& change, const Records&) {
  return passkey_in(json_value_from(change.value).value()).has_value();
}

void check_invitation(const RecordCheck& check) {
  const Invitation invitation = invitation_in(check.name, check.value);
  if (const auto before = invitation_from(check.records, check.name);
      before && before->state == InvitationState::outdated)
    return check.problems.push_back(invalid_invitation(say_people("invitation_void", check.name)));
  if (!check.records.history(key_type.name, check.name).empty())
    return check.problems.push_back({Errc::invalid_value, "", say_request("key_id_taken")});
  const auto client = client_from(check.records, invitation.client, check.now);
  if (invitation.new_client.empty()) {
    if (!client || !client->person || client->participant != invitation.participant)
      check.problems.push_back({Errc::invalid_value, "/client",
                                say_people("not_a_person_here", excerpt(invitation.client)),
                                say_people("person_or_name")});
  } else if (check.records.in_force(client_type.name, invitation.client, check.now)) {
    check.problems.push_back({Errc::invalid_value, "/name", say_people("person_exists", invitation.client),
                              say_people("new_passkey_or_other_name")});
  } else {
    client_type.check(
        {invitation.client, *check.value.member("new_client"), check.records, check.now, check.problems});
  }
}
}  // namespace

const RecordType invitation_type{.name = "invitation",
                                 .purpose = "the link with which a person registers a passkey",
                                 .check = check_invitation,
                                 .changed_with = Scope::clients_write,
                                 .widens = registers_passkey,
                                 .at_once = true,
                                 .own_routes = true};

std::string value_of(const Invitation& invitation) {
  JsonObject value;
  value.text("client", invitation.client).text("participant", invitation.participant);
  if (!invitation.new_client.empty()) value.raw("new_client", invitation.new_client);
  value.text("digest", hex_of(invitation.digest))
      .text("made_with", invitation.made_with)
      .text("made_alone_by", invitation.made_alone_by);
  if (invitation.test) value.flag("test", true);
  if (invitation.passkey)
    value.raw("passkey", value_of(*invitation.passkey)).text("code_digest", hex_of(invitation.code));
  return value.done();
}

Invitation invitation_in(std::string id, const JsonValue& value) {
  const JsonValue* new_client = value.member("new_client");
  return {.id = std::move(id),
          .client = text_of(value, "client"),
          .participant = text_of(value, "participant"),
          .new_client = new_client ? json_text(*new_client) : "",
          .digest = digest_from(text_of(value, "digest")).value_or(Digest{}),
          .made_with = text_of(value, "made_with"),
          .made_alone_by = text_of(value, "made_alone_by"),
          .test = value.member("test") != nullptr,
          .passkey = passkey_in(value),
          .code = digest_from(text_of(value, "code_digest")).value_or(Digest{})};
}

std::optional<Invitation> invitation_from(const Records& records, std::string_view id) {
  const auto versions = records.history(invitation_type.name, id);
  if (versions.empty()) return std::nullopt;
  const Record& with_value = versions.back().removed() ? versions.front() : versions.back();
  Invitation invitation = invitation_in(std::string(id), json_value_from(with_value.value).value());
  invitation.invited_by = versions.front().changed_by;
  invitation.invited_at = versions.front().at;
  invitation.state = state_of(invitation, versions.back(), records);
  return invitation;
}

std::optional<Refusal> cannot_accept(const Invitation& invitation, Micros now) {
  switch (invitation.state) {
    case InvitationState::open:
      if (now < invitation.expires_at()) return std::nullopt;
      return invalid_invitation(say_people("invitation_expired", invitation.id));
    case InvitationState::waiting:
    case InvitationState::accepted:
      return invalid_invitation(say_people("invitation_used", invitation.id));
    case InvitationState::cancelled:
      return invalid_invitation(say_people("invitation_cancelled", invitation.id));
    case InvitationState::outdated:
      break;
  }
  return invalid_invitation(say_people("invitation_void", invitation.id));
}

bool needs_approver(const Invitation& invitation, const Records& records, Micros now) {
  return participant_of_client(records, invitation.invited_by) == house ||
         has_second_person(records, invitation.participant, now);
}

AccessKey key_of(const Invitation& invitation) {
  AccessKey key{.id = invitation.id,
                .client = invitation.client,
                .created_by = invitation.invited_by,
                .made_alone_by = invitation.made_alone_by,
                .made_with = invitation.made_with,
                .test = invitation.test,
                .passkey = invitation.passkey};
  // Keys are found by their digests. This one is unique, and is the SHA-256 of no text that anybody can find.
  std::ranges::copy(invitation.id, key.digest.begin());
  return key;
}

Result<std::string> id_for_name(std::string_view name) {
  constexpr std::size_t longest = 30;  // Two of them with an @ between fit the name of a record.
  std::string unmarked(name), id;
  std::erase(unmarked, '\'');
  for (std::string word : folded_words(unmarked)) {
    std::erase_if(word, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); });
    if (!word.empty()) id.append(id.empty() ? "" : "-").append(word);
  }
  if (!id.empty()) return id.substr(0, longest);
  return Refusal{Errc::invalid_value, "", say_people("name_gives_no_id", excerpt(name)),
                 say_people("name_in_latin")};
}

}  // namespace settled
