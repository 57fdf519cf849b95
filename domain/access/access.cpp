#include "domain/access/access.hpp"

#include "domain/access/participant_reader.hpp"
#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/work/reminders.hpp"
#include "text/catalogue/banks/hub.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/work.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, scope_count> scope_names{"open",
                                                                "settlements:read",
                                                                "settlements:write",
                                                                "accounts:read",
                                                                "events:read",
                                                                "windows:read",
                                                                "transfers:read",
                                                                "transfers:write",
                                                                "accounts:write",
                                                                "operations:read",
                                                                "operations:write",
                                                                "approve",
                                                                "settings:read",
                                                                "settings:write",
                                                                "clients:write",
                                                                "payroll:write",
                                                                "reconciliation:write",
                                                                "compliance:write",
                                                                "treasury:write"};
static_assert(!scope_names.back().empty());
constexpr std::array<std::string_view, 8> role_names{"viewer",  "operator",   "approver",   "admin",
                                                     "payroll", "accounting", "compliance", "treasurer"};
constexpr std::string_view
    roles_of_all = "viewer, operator, approver, admin",
    roles_of_house = "viewer, operator, approver, admin, payroll, accounting, compliance, treasurer";
constexpr std::array<std::string_view, 3> participant_kinds{"bank", "wallet_operator", "merchant"};

/// What kind of client has a role.
struct RoleHolder {
  bool in_house = false, person = false;
  bool can_have(Scope scope) const {
    return in_house || for_participants(scope) || (person && for_teams(scope));
  }
};

/// The scopes that such a client can have, for an error text.
std::string scopes_of(RoleHolder holder) {
  std::string text;
  for (std::size_t i = 1; i < scope_names.size(); ++i)
    if (holder.can_have(static_cast<Scope>(i)))
      text.append(text.empty() ? "" : ", ").append(scope_names.at(i));
  return text;
}

/// The name stands in the log, in events and in URLs, and never changes.
void check_id(const RecordCheck& check, std::string_view participant = {}) {
  const auto fits = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.';
  };
  std::string_view own = check.name;
  if (const auto at = own.find('@');
      at != own.npos && at > 0 && participant != house && counted_as(own) == participant)
    own = own.substr(0, at);
  if (!std::ranges::all_of(own, fits))
    check.problems.push_back({Errc::invalid_value, "path:name",
                              say_decision("record_name_characters", excerpt(check.name)),
                              verbatim("a-z 0-9 - _ .")});
  if (check.name == house || is_built_in(check.name))
    check.problems.push_back({Errc::invalid_value, "path:name",
                              say_decision("record_name_built_in", excerpt(check.name)),
                              say_decision("another_name")});
}

/// The participant's name at the hub: the field `dfsp`, or the name of its record.
std::string dfsp_of(const JsonValue& value, const std::string& record) {
  const JsonValue* own = value.member("dfsp");
  return own ? own->text : record;
}

/// Two participants with one name at the hub could declare for each other.
void check_dfsp(const RecordCheck& check, JsonFields& fields) {
  constexpr std::size_t longest = 30;  // at the hub
  fields.text("dfsp", false, longest);
  for (const Record* other : check.records.in_force(participant_type.name, check.now)) {
    const auto theirs = json_value_from(other->value);
    if (other->name != check.name && theirs &&
        dfsp_of(*theirs, other->name) == dfsp_of(check.value, check.name))
      fields.refuse("dfsp", Errc::invalid_value, say_hub("dfsp_taken", other->name), say_hub("another_dfsp"));
  }
}

void check_participant(const RecordCheck& check) {
  check_id(check);
  JsonFields fields(check.value, "", names_of(record_fields::participant), check.problems);
  check_dfsp(check, fields);
  fields.text("name", true);
  const auto kind = fields.text("kind", true);
  if (!kind.empty() &&
      std::find(participant_kinds.begin(), participant_kinds.end(), kind) == participant_kinds.end())
    fields.refuse_word("kind", kind, verbatim("bank, wallet_operator, merchant"));
  const auto bic = fields.text("bic", kind == "bank");
  if (bic.empty()) return;
  if (const auto read = bic_from(bic); !read) fields.refuse("bic", read.refusal());
  for (const Record* other : check.records.in_force(participant_type.name, check.now)) {
    const auto value = json_value_from(other->value);
    const JsonValue* theirs = value ? value->member("bic") : nullptr;
    if (other->name != check.name && theirs && one_bank(theirs->text, bic))
      fields.refuse("bic", Errc::invalid_value, say_decision("bic_taken", other->name),
                    say_decision("one_participant"));
  }
}

void check_scopes(JsonFields& fields, Role role, RoleHolder holder) {
  const JsonValue* list = fields.find("scopes", false, JsonValue::Kind::array);
  if (!list) return;
  if (list->below.empty())
    fields.refuse("scopes", Errc::invalid_value, say_decision("empty_list"), say_decision("all_of_the_role"));
  for (std::size_t i = 0; i < list->below.size(); ++i) {
    const auto& word = list->below[i].text;
    const auto scope = scope_from(word);
    if (!scope || !holder.can_have(*scope))
      fields.refuse_word("scopes/" + std::to_string(i), word, verbatim(scopes_of(holder)));
    else if (!role_has(role, *scope))
      fields.refuse("scopes/" + std::to_string(i), Errc::invalid_value,
                    say_decision("scope_not_of_role", to_string(role), word), say_decision("scope_of_role"));
  }
}

void check_mail_fields(JsonFields& fields) {
  if (const JsonValue* address = fields.find("email", false, JsonKind::text);
      address && !is_mail_address(address->text))
    fields.refuse_word("email", address->text, say_work("mail_address_form"));
  if (const auto lang = fields.text("language", false); !lang.empty() && lang != "en" && lang != "fr")
    fields.refuse_word("language", lang, verbatim("en, fr"));
}

void check_client(const RecordCheck& check) {
  check_id(check, text_of(check.value, "participant"));
  if (check.name == runtime_client)
    check.problems.push_back({Errc::invalid_value, "path:name",
                              say_decision("record_name_built_in", excerpt(check.name)),
                              say_decision("another_name")});
  JsonFields fields(check.value, "", names_of(record_fields::client), check.problems);
  fields.text("name", false);
  check_mail_fields(fields);
  const bool person = fields.flag("person");
  const auto participant = fields.text("participant", true);
  if (!participant.empty() && participant != house &&
      !check.records.in_force(participant_type.name, participant, check.now))
    fields.refuse("participant", Errc::invalid_value, say_decision("no_participant", excerpt(participant)),
                  say_decision("participant_form"));
  // The client's orders, idempotency keys and answers belong to its participant for ever.
  for (const Record& before : check.records.history(client_type.name, check.name)) {
    const auto value = json_value_from(before.value);
    const JsonValue* first = value ? value->member("participant") : nullptr;
    if (before.state != RecordState::in_force) continue;
    if (!first || participant.empty() || first->text == participant) continue;
    fields.refuse("participant", Errc::invalid_value, say_decision("client_stays", first->text),
                  say_decision("another_client"));
    break;
  }
  const auto word = fields.text("role", true);
  const auto role = role_from(word);
  const bool in_house = participant == house;
  if (role && (in_house || *role <= Role::admin))
    check_scopes(fields, *role, {in_house, person});
  else if (!word.empty())
    fields.refuse_word("role", word, verbatim(std::string(in_house ? roles_of_house : roles_of_all)));
}

/// All scopes of the role that such a client can have.
Scopes scopes_for(Role role, RoleHolder holder) {
  Scopes scopes;
  for (std::size_t i = 1; i < scope_names.size(); ++i) {
    const auto scope = static_cast<Scope>(i);
    if (role_has(role, scope) && holder.can_have(scope)) scopes.add(scope);
  }
  return scopes;
}

/// Of a client's record; none if it has no role.
Scopes scopes_in(const JsonValue& value) {
  const auto role = role_from(text_of(value, "role"));
  if (!role) return {};
  const auto of_role =
      scopes_for(*role, {text_of(value, "participant") == house, text_of(value, "person") == "true"});
  const JsonValue* list = value.member("scopes");
  if (!list) return of_role;
  Scopes scopes;
  for (const JsonValue& word : list->below)
    if (const auto scope = scope_from(word.text); scope && of_role.has(*scope)) scopes.add(*scope);
  for (const auto& [whole, part] : {std::pair(Scope::transfers_write, Scope::payroll_write),
                                    {Scope::operations_write, Scope::reconciliation_write},
                                    {Scope::operations_write, Scope::compliance_write},
                                    {Scope::operations_write, Scope::treasury_write}})
    if (scopes.has(whole) && of_role.has(part)) scopes.add(part);
  return scopes;
}

JsonValue value_in(const Record* record) {
  return record ? json_value_from(record->value).value_or(JsonValue{}) : JsonValue{};
}

/// A new person, a new admin of the house, or more scopes for a client that is there.
bool widens_client(const Record& change, const Records& records) {
  const Record* before = records.in_force(change.kind, change.name, change.at);
  if (is_person(change) && !(before && is_person(*before))) return true;
  const auto scopes = scopes_in(value_in(&change));
  return before ? !scopes.within(scopes_in(value_in(before))) : scopes.has(Scope::clients_write);
}

/// Its clients would speak for another bank, or for another name at the hub.
/// Also of one that was removed: its clients and their keys come back with it. Null: there never was one.
const Record* last_participant(const Record& change, const Records& records) {
  const Record* last = nullptr;
  for (const Record& version : records.history(change.kind, change.name))
    if (version.state == RecordState::in_force && !version.removed()) last = &version;
  return last;
}

bool widens_participant(const Record& change, const Records& records) {
  const Record* known = last_participant(change, records);
  if (!known) return false;
  const bool brings_keys_back = !records.in_force(change.kind, change.name, change.at);
  const auto before = value_in(known), after = value_in(&change);
  const auto bic = text_of(after, "bic");
  return brings_keys_back || (!bic.empty() && bic != text_of(before, "bic")) ||
         dfsp_of(after, change.name) != dfsp_of(before, change.name);
}
}  // namespace

const RecordType participant_type{.name = "participant",
                                  .purpose = "a bank, wallet operator or merchant whose clients use the API",
                                  .check = check_participant,
                                  .fields = record_fields::participant,
                                  .changed_with = Scope::clients_write,
                                  .widens = widens_participant,
                                  .at_once = true};
const RecordType client_type{.name = "client",
                             .purpose = "a system or a person of a participant, with its role",
                             .check = check_client,
                             .fields = record_fields::client,
                             .changed_with = Scope::clients_write,
                             .widens = widens_client,
                             .at_once = true};

std::string_view to_string(Scope scope) { return scope_names.at(static_cast<std::size_t>(scope)); }
std::optional<Scope> scope_from(std::string_view text) {
  const auto found = named<Scope>(scope_names, text);
  return found == Scope::open ? std::nullopt : found;
}

std::string_view to_string(Role role) { return role_names.at(static_cast<std::size_t>(role)); }
std::optional<Role> role_from(std::string_view text) { return named<Role>(role_names, text); }

bool role_has(Role role, Scope scope) {
  switch (scope) {
    case Scope::open:
    case Scope::accounts_read:
    case Scope::transfers_read:
    case Scope::events_read:
    case Scope::windows_read:
      return true;
    case Scope::settlements_read:
    case Scope::operations_read:
    case Scope::settings_read:
      return role != Role::payroll;
    case Scope::payroll_write:
      return role == Role::payroll || role_has(role, Scope::transfers_write);
    case Scope::accounts_write:
    case Scope::reconciliation_write:
      return role == Role::accounting || role_has(role, Scope::operations_write);
    case Scope::compliance_write:
      return role == Role::compliance || role_has(role, Scope::operations_write);
    case Scope::treasury_write:
      return role == Role::treasurer || role_has(role, Scope::operations_write);
    case Scope::settlements_write:
    case Scope::transfers_write:
    case Scope::operations_write:
    case Scope::settings_write:
      return role == Role::operating || role == Role::admin;
    case Scope::approve:
      return role == Role::approver || role == Role::admin;
    case Scope::clients_write:
      return role == Role::admin;
  }
  return false;
}

Scopes reading_scopes() { return scopes_for(Role::viewer, {.in_house = true}); }

std::vector<Participant> participants_from(const Records& records) {
  std::vector<Participant> all;
  for (const auto name : records.names(participant_type.name))
    for (const Record& version : records.history(participant_type.name, name))
      if (const auto value = json_value_from(version.value); value && version.state == RecordState::in_force)
        all.push_back({version.name, text_of(*value, "name"), text_of(*value, "bic")});
  return all;
}

bool was_ever_a_person(const Records& records, std::string_view client) {
  return std::ranges::any_of(records.history(client_type.name, client), [](const Record& version) {
    return version.state == RecordState::in_force && is_person(version);
  });
}

std::string participant_of_client(const Records& records, std::string_view client) {
  const auto versions = records.history(client_type.name, client);
  const auto first = std::ranges::find(versions, RecordState::in_force, &Record::state);
  return first == versions.end() ? std::string(house) : text_of(value_in(&*first), "participant");
}

Scopes scopes_of_client(const Record& client) { return scopes_in(value_in(&client)); }

bool is_person(const Record& client) {
  return text_of(json_value_from(client.value).value_or(JsonValue{}), "person") == "true";
}

Client house_admin(std::string_view id, bool person) {
  return {.id = std::string(id), .scopes = scopes_for(Role::admin, {.in_house = true}), .person = person};
}

std::optional<Client> reader_of(const Records& records, const std::string& participant, Micros now) {
  Client reader{.participant = participant, .role = Role::viewer};
  if (participant == house) return reader;
  const Record* record = records.in_force(participant_type.name, participant, now);
  const auto value = record ? json_value_from(record->value) : std::nullopt;
  if (!value) return std::nullopt;
  reader.bank = text_of(*value, "bic");
  if (reader.bank.empty()) reader.bank = no_bank;
  reader.dfsp = dfsp_of(*value, participant);
  return reader;
}

std::optional<Client> client_from(const Records& records, std::string_view id, Micros now) {
  const Record* record = records.in_force(client_type.name, id, now);
  const auto value = record ? json_value_from(record->value) : std::nullopt;
  const auto role = value ? role_from(text_of(*value, "role")) : std::nullopt;
  if (!role || id == runtime_client) return std::nullopt;
  auto client = reader_of(records, text_of(*value, "participant"), now);
  if (!client) return std::nullopt;
  client->id = id;
  client->role = *role;
  client->person = is_person(*record);
  client->scopes = scopes_in(*value);
  return client;
}
}  // namespace settled
