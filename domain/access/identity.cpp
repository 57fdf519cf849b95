#include "domain/access/identity.hpp"

#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <limits>

namespace settled {
namespace {
void check_identity(const RecordCheck& check) {
  constexpr std::size_t longest = 255;
  JsonFields fields(check.value, "", names_of(record_fields::identity), check.problems);
  const auto issuer = fields.text("issuer", true, longest), subject = fields.text("subject", true, longest),
             client = fields.text("client", true);
  if (!issuer.empty() && issuer != shared_secret_issuer && !issuer.starts_with("https://") &&
      !issuer.starts_with("http://"))
    fields.refuse_word("issuer", issuer, say_access("issuer_form"));
  for (const TokenIdentity& other : token_identities(check.records))
    if (other.name != check.name && other.issuer == issuer && other.subject == subject)
      fields.refuse("subject", Errc::invalid_value, say_access("identity_taken", other.name),
                    say_access("one_identity"));
  if (client.empty()) return;
  const Record* holder = check.records.in_force(client_type.name, client, check.now);
  if (!holder)
    fields.refuse("client", Errc::invalid_value, say_request("no_client", excerpt(client)),
                  say_decision("name_of_record", client_type.name));
  else if (issuer == shared_secret_issuer && is_person(*holder))
    fields.refuse("client", Errc::invalid_value, say_access("secret_is_no_person", client),
                  say_access("a_system_client"));
}
}  // namespace

const RecordType identity_type{.name = "identity",
                               .purpose = "the client that the tokens of one issuer and subject stand for",
                               .check = check_identity,
                               .fields = record_fields::identity,
                               .changed_with = Scope::clients_write,
                               .widens = [](const Record&, const Records&) { return true; },
                               .at_once = true};

std::vector<TokenIdentity> token_identities(const Records& records) {
  std::vector<TokenIdentity> all;
  for (const Record* record : records.in_force(identity_type.name, std::numeric_limits<Micros>::max())) {
    const auto value = json_value_from(record->value).value_or(JsonValue{});
    TokenIdentity one{
        record->name,    text_of(value, "issuer"),    text_of(value, "subject"), text_of(value, "client"),
        record->version, !record->approved_by.empty()};
    if (ended_with_client(records, one.client, record->at) == 0) all.push_back(std::move(one));
  }
  return all;
}

std::string key_id_of_token(std::string_view identity, std::int64_t version) {
  return "identity:" + std::string(identity) + ':' + std::to_string(version);
}

std::string client_of_token(const Records& records, std::string_view key_id) {
  const auto first = key_id.find(':') + 1;
  const auto name = key_id.substr(first, key_id.rfind(':') - first);
  for (const Record& version : records.history(identity_type.name, name))
    if (key_id == key_id_of_token(name, version.version))
      return text_of(json_value_from(version.value).value_or(JsonValue{}), "client");
  return {};
}
}  // namespace settled
