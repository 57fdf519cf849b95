#include "domain/compliance/compliance_records.hpp"

#include "domain/compliance/customer.hpp"
#include "domain/compliance/list_entry.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
/// Their routes make the values, and the ledger checks them.
void made_by_its_route(const RecordCheck&) {}

JsonValue value_of_record(const Record& record) {
  return json_value_from(record.value).value_or(JsonValue{});
}

std::vector<std::string> items_in(const JsonValue& value, std::string_view name) {
  std::vector<std::string> all;
  if (const JsonValue* list = value.member(name))
    for (const JsonValue& one : list->below) all.push_back(one.text);
  return all;
}

/// In the order of TextKind.
constexpr std::array<std::string_view, 3> text_kinds{"name", "code", "free_text"};
constexpr std::array version_parts{std::pair("added", &ListVersion::added),
                                   std::pair("changed", &ListVersion::changed),
                                   std::pair("removed", &ListVersion::removed)};
constexpr std::array wallet_parts{std::pair("add_wallets", &CustomerTerms::add_wallets),
                                  std::pair("remove_wallets", &CustomerTerms::remove_wallets)};

std::string some_of(const ListVersion::Part& part) {
  std::string all;
  for (const auto& one : part.first) all += (all.empty() ? "" : "; ") + one;
  return part.count > std::ssize(part.first) ? all + " …" : all;
}

std::vector<Text> list_in_words(const Record& proposal) {
  if (proposal.removed()) return {say_compliance("words_list_ends", proposal.name)};
  const auto version = list_version_from(proposal);
  std::vector<Text> all{say_compliance("words_list", proposal.name, version.date, version.entries)};
  if (version.wallets > 0) all.push_back(say_compliance("words_list_wallets", version.wallets));
  if (version.removed.count > 0)
    all.push_back(say_compliance("words_list_removed", version.removed.count, some_of(version.removed)));
  if (version.changed.count > 0)
    all.push_back(say_compliance("words_list_changed", version.changed.count, some_of(version.changed)));
  if (version.added.count > 0)
    all.push_back(say_compliance("words_list_added", version.added.count, some_of(version.added)));
  return all;
}

std::vector<Text> customer_terms_in_words(const CustomerTerms& terms, const std::string& name,
                                          const AccountOf& account_of) {
  std::vector<Text> all;
  if (terms.tier) all.push_back(say_compliance("words_tier", name, *terms.tier));
  for (const AccountId id : terms.add_wallets)
    all.push_back(say_compliance("words_add_wallet", name, account_in_words(id, account_of)));
  for (const AccountId id : terms.remove_wallets)
    all.push_back(say_compliance("words_remove_wallet", name, account_in_words(id, account_of)));
  if (terms.anonymous) all.push_back(say_compliance("words_anonymous", name));
  return all;
}
}  // namespace

const RecordType screening_list_type{.name = "screening_list",
                                     .purpose = "the versions of a sanctions list",
                                     .check = made_by_its_route,
                                     .changed_with = Scope::compliance_write,
                                     .two_people = true,
                                     .changed_at = "/api/v1/screening-lists/{name}"};
const RecordType namesake_type{
    .name = "namesake",
    .purpose = "a party that is not the listed one of its name",
    .check = made_by_its_route,
    .changed_with = Scope::compliance_write,
    .widens = [](const Record& change, const Records&) { return !change.removed(); },
    .is_a_limit = true,
    .changed_at = "/api/v1/namesakes"};
const RecordType refused_party_type{.name = "refused_party",
                                    .purpose = "a party whose payment was refused for a sanctions match",
                                    .check = made_by_its_route,
                                    .changed_with = Scope::compliance_write,
                                    .changed_at = "/api/v1/screening-hits/{id}"};
const RecordType freeze_type{.name = "freeze",
                             .purpose = "money that must stay where it is",
                             .check = made_by_its_route,
                             .changed_with = Scope::compliance_write,
                             .widens = [](const Record& change, const Records&) { return change.removed(); },
                             .is_a_limit = true,
                             .changed_at = "/api/v1/freezes"};
const RecordType customer_terms_type{.name = "customer_terms",
                                     .purpose = "a change of a customer that needs dual approval",
                                     .check = made_by_its_route,
                                     .changed_with = Scope::compliance_write,
                                     .two_people = true,
                                     .own_routes = true};

bool is_of_compliance(std::string_view kind) {
  return kind == screening_list_type.name || kind == namesake_type.name || kind == freeze_type.name ||
         kind == customer_terms_type.name || kind == refused_party_type.name;
}

std::string value_of(const ScreenedName& refused) {
  return JsonObject{}
      .text("name", refused.text)
      .text("party", refused.party)
      .text("compared_as", text_kinds.at(static_cast<std::size_t>(refused.kind)))
      .done();
}

ScreenedName refused_name_from(const Record& record) {
  const auto value = value_of_record(record);
  const auto* kind = std::ranges::find(text_kinds, text_of(value, "compared_as"));
  return {
      .text = text_of(value, "name"),
      .party = text_of(value, "party"),
      .kind = kind == text_kinds.end() ? TextKind::name : static_cast<TextKind>(kind - text_kinds.begin())};
}

std::vector<const Record*> refused_parties(const Records& records) {
  auto all = records.in_force(refused_party_type.name, at_any_time);
  std::erase_if(all, [&](const Record* one) {
    return records.in_force(namesake_type.name, one->name, at_any_time) != nullptr;
  });
  return all;
}

std::string value_of(const ListVersion& version) {
  JsonObject json;
  json.text("content", version.content)
      .text("format", version.format)
      .text("date", version.date)
      .number("entries", version.entries)
      .number("names", version.names)
      .number("wallets", version.wallets);
  for (const auto& [name, part] : version_parts)
    json.number(name, (version.*part).count)
        .raw(std::string("first_") + name, json_strings((version.*part).first));
  return json.done();
}

ListVersion list_version_from(const Record& record) {
  const auto value = value_of_record(record);
  const auto number = [&](std::string_view name) { return std::stoll('0' + text_of(value, name)); };
  ListVersion version{text_of(value, "content"), text_of(value, "format"), text_of(value, "date"),
                      number("entries"),         number("names"),          number("wallets")};
  for (const auto& [name, part] : version_parts)
    version.*part = {number(name), items_in(value, std::string("first_") + name)};
  return version;
}

std::vector<std::string> list_contents_in_use(const Records& records) {
  const auto kind = screening_list_type.name;
  std::vector<std::string> all;
  for (const auto name : records.names(kind))
    for (const Record* one : {records.in_force(kind, name, at_any_time), records.proposed(kind, name)})
      if (one && !one->removed()) all.push_back(list_version_from(*one).content);
  return all;
}

std::string value_of(const Freeze& freeze) {
  JsonObject json;
  if (freeze.account) json.text("account", freeze.account.text());
  if (freeze.customer) json.text("customer", freeze.customer.text());
  if (freeze.sum.minor > 0)
    json.text("amount", format_amount(freeze.sum.minor, freeze.sum.currency))
        .text("currency", freeze.sum.currency.code());
  return json.text("direction", freeze.both_ways ? "both" : "out").done();
}

Freeze freeze_from(const Record& record) {
  const auto value = value_of_record(record);
  const auto currency = currency_from(text_of(value, "currency"));
  return {AccountId::from(text_of(value, "account")).value_or(AccountId{}),
          CustomerId::from(text_of(value, "customer")).value_or(CustomerId{}),
          text_of(value, "direction") == "both",
          currency ? *positive_amount(text_of(value, "amount"), *currency) : Money{}};
}

std::string value_of(const CustomerTerms& terms) {
  JsonObject json;
  if (terms.tier) json.number("tier", *terms.tier);
  for (const auto& [name, wallets] : wallet_parts)
    if (!(terms.*wallets).empty())
      json.raw(name, json_array(terms.*wallets, [](AccountId id) { return json_string(id.text()); }));
  if (terms.anonymous) json.flag("anonymous", true);
  return json.done();
}

CustomerTerms customer_terms_from(const Record& record) {
  const auto value = value_of_record(record);
  CustomerTerms terms{.anonymous = value.member("anonymous") != nullptr};
  if (const JsonValue* tier = value.member("tier")) terms.tier = std::stoi(tier->text);
  for (const auto& [name, wallets] : wallet_parts)
    for (const auto& id : items_in(value, name)) (terms.*wallets).push_back(AccountId::from(id).value());
  return terms;
}

InWords compliance_in_words(const Record& proposal, const Records& records, const AccountOf& account_of,
                            const std::function<std::string(CustomerId)>& name_of) {
  if (proposal.kind == screening_list_type.name) return {list_in_words(proposal)};
  if (proposal.kind == customer_terms_type.name)
    return {customer_terms_in_words(customer_terms_from(proposal),
                                    name_of(CustomerId::from(proposal.name).value()), account_of)};
  if (proposal.kind == namesake_type.name) {
    const auto value = value_of_record(proposal);
    return {
        {say_compliance("words_namesake", text_of(value, "name"), text_of(value, "party"),
                        text_of(value, "listed_name"), text_of(value, "reference"), text_of(value, "list"))}};
  }
  const Record& frozen = records.history(proposal.kind, proposal.name).front();
  const Freeze freeze = freeze_from(frozen);
  if (freeze.is_of_all()) return {{say_compliance("words_lift_all")}};
  return {{say_compliance("words_lift",
                          freeze.account ? account_in_words(freeze.account, account_of)
                                         : verbatim(name_of(freeze.customer)),
                          frozen.changed_by, frozen.reason)},
          freeze.sum.minor > 0 ? std::optional(freeze.sum) : std::nullopt};
}

}  // namespace settled
