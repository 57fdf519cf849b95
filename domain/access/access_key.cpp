#include "domain/access/access_key.hpp"

#include "domain/access/access.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <charconv>

namespace settled {

Micros ended_with_client(const Records& records, std::string_view client, Micros made_at) {
  bool was_person = false;
  for (const Record& version : records.history(client_type.name, client)) {
    if (version.state != RecordState::in_force) continue;
    const bool person = is_person(version);
    const bool becomes_person = person && !was_person && !version.approved_by.empty();
    if (version.removed() ? version.at >= made_at : becomes_person && version.at > made_at) return version.at;
    was_person = person;
  }
  return 0;
}

namespace {
/// Whoever makes a key can do what that key can. So this returns true for a new key of a person, or of a
/// client that can change something, unless that client makes it with another key. A passkey's session is not
/// enough, because its thief would get a key that approves without the device.
bool gives_access(const Record& change, const Records& records) {
  if (records.in_force(change.kind, change.name, change.at)) return false;  // only its end changes
  const auto value = json_value_from(change.value).value_or(JsonValue{});
  const auto client = text_of(value, "client");
  if (client == change.changed_by) {
    const auto maker = access_key_from(records, text_of(value, "made_with"));
    return maker && maker->passkey;
  }
  const auto holder = client_from(records, client, change.at);
  return is_built_in(client) || (holder && (holder->person || !holder->scopes.within(reading_scopes())));
}

bool is_replaced(const std::string& id, const std::vector<AccessKey>& keys) {
  return std::ranges::count(keys, id, &AccessKey::replaces) > 0;
}

Micros micros_in(const JsonValue& value, std::string_view name) {
  const auto digits = text_of(value, name);
  Micros micros = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), micros);
  return micros;
}

void check_key(const RecordCheck& check) {
  JsonFields fields(check.value, "",
                    {"client", "digest", "expires_at", "made_alone_by", "made_with", "replaces", "overlap",
                     "test", "passkey"},
                    check.problems);
  const auto before = access_key_from(check.records, check.name);
  const JsonValue* digest = check.value.member("digest");
  if (before && !before->proposed && digest && digest->text != hex_of(before->digest))
    check.problems.push_back({Errc::invalid_value, "", say_request("key_id_taken")});
  // The request may have been on its way while its key was revoked.
  if (const auto maker = access_key_from(check.records, text_of(check.value, "made_with"));
      !before && maker && maker->revoked_at != 0)
    check.problems.push_back(key_is_revoked());
  const auto client = fields.text("client", true);
  if (client.empty() || is_built_in(client) || check.records.in_force(client_type.name, client, check.now))
    return;
  fields.refuse("client", Errc::invalid_value, say_request("no_client", excerpt(client)),
                say_decision("name_of_record", client_type.name));
}
}  // namespace

const RecordType key_type{.name = "key",
                          .purpose = "the digest of a key that proves a client",
                          .check = check_key,
                          .changed_with = Scope::clients_write,
                          .widens = gives_access,
                          .at_once = true,
                          .own_routes = true};

std::string value_of(const AccessKey& key) {
  JsonObject value;
  value.text("client", key.client)
      .text("digest", hex_of(key.digest))
      .number("expires_at", key.expires_at)
      .text("made_alone_by", key.made_alone_by);
  if (!key.made_with.empty()) value.text("made_with", key.made_with);
  if (!key.replaces.empty()) value.text("replaces", key.replaces).number("overlap", key.overlap);
  if (key.test) value.raw("test", "true");
  if (key.passkey) value.raw("passkey", value_of(*key.passkey));
  return value.done();
}

std::optional<AccessKey> access_key_from(const Records& records, std::string_view id) {
  const auto versions = records.history(key_type.name, id);
  if (versions.empty()) return std::nullopt;
  AccessKey key{.id = std::string(id),
                .client = {},
                .created_by = versions.front().changed_by,
                .created_at = versions.front().at};
  for (const Record& version : versions) {
    key.proposed = version.state == RecordState::proposed;
    if (version.removed() || version.state == RecordState::rejected) {
      key.revoked_at = version.at;
      if (version.state == RecordState::rejected) key.replaces.clear();
      continue;
    }
    const auto value = json_value_from(version.value).value();
    key.client = text_of(value, "client");
    key.digest = digest_from(text_of(value, "digest")).value();
    key.expires_at = micros_in(value, "expires_at");
    key.made_with = text_of(value, "made_with");
    key.replaces = text_of(value, "replaces");
    key.overlap = micros_in(value, "overlap");
    key.test = value.member("test") != nullptr;
    key.passkey = passkey_in(value);
    // An older record does not say it: its maker has seen the key.
    key.made_alone_by = value.member("made_alone_by")  ? text_of(value, "made_alone_by")
                        : key.created_by == key.client ? ""
                                                       : key.created_by;
    if (&version == &versions.front()) key.made_until = key.expires_at;
  }
  if (key.revoked_at == 0) key.revoked_at = ended_with_client(records, key.client, key.created_at);
  return key;
}

std::vector<AccessKey> access_keys(const Records& records) {
  std::vector<AccessKey> keys;
  for (const auto id : records.names(key_type.name)) keys.push_back(access_key_from(records, id).value());
  std::sort(keys.begin(), keys.end(),
            [](const auto& a, const auto& b) { return a.created_at < b.created_at; });
  return keys;
}

// The client that has seen the maker's own key could make this request, too.
const std::string& made_alone_by(const Caller& maker, const std::string& client) {
  const bool inherits = client == maker.client || (!maker.participant.empty() && !maker.key_made_by.empty());
  return inherits ? maker.key_made_by : maker.client;
}

Refusal key_is_revoked() { return {Errc::unauthorized, "", say_request("api_key_revoked")}; }

std::optional<Refusal> revoked_meanwhile(const Records& records, const Caller& caller) {
  const auto versions = records.history(key_type.name, caller.key);
  const bool is_revoked = !versions.empty() && versions.back().removed();
  // Each order comes here, so no value is parsed.
  const auto client = std::ranges::find_last(records.history(client_type.name, caller.client),
                                             RecordState::in_force, &Record::state);
  const bool has_left = !caller.key.empty() && !client.empty() && client.front().removed();
  return is_revoked || has_left ? std::optional(key_is_revoked()) : std::nullopt;
}

KeyFault fault_of(const AccessKey& key, const Records& records, bool in_production) {
  if (key.test && in_production) return KeyFault::test;
  const bool by_the_house =
      !key.made_alone_by.empty() && participant_of_client(records, key.made_alone_by) == house;
  return by_the_house ? KeyFault::of_one_person : KeyFault::none;
}

std::optional<Refusal> cannot_change_own_keys(const Caller& caller, const std::vector<AccessKey>& own) {
  if (std::ranges::count(own, caller.key, &AccessKey::id) > 0 && !is_replaced(caller.key, own))
    return std::nullopt;
  return Refusal{Errc::forbidden, "header:X-API-Key", say_access("not_with_this_key"),
                 say_access("your_newest_key")};
}

std::optional<Refusal> cannot_rotate_own(const AccessKey& key, const std::vector<AccessKey>& own,
                                         Micros now) {
  constexpr int in_a_day_max = 10;  // each stays in memory
  if (is_replaced(key.id, own) || (key.expires_at != 0 && key.expires_at <= now))
    return Refusal{Errc::already_resolved, "path:name", say_access("key_is_over", key.id),
                   say_access("your_newest_key")};
  const auto is_recent = [&](const AccessKey& one) {
    return one.created_by == one.client && one.created_at > now - micros(std::chrono::days(1));
  };
  if (std::ranges::count_if(own, is_recent) < in_a_day_max) return std::nullopt;
  return Refusal{Errc::forbidden, "", say_access("too_many_rotations", in_a_day_max),
                 say_access("tomorrow_or_house")};
}

}  // namespace settled
