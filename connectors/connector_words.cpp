#include "connectors/connector_words.hpp"

#include "config/connectors/connector_json.hpp"
#include "connectors/registry.hpp"
#include "domain/rails/new_connector.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/banks/connector_words.hpp"
#include "text/words.hpp"

#include <ranges>

namespace settled {
namespace {
std::string setting_as_text(const JsonValue& value) {
  if (value.kind != JsonKind::array) return value.text;
  return comma_list(std::views::transform(value.below, &JsonValue::text));
}

Text milliseconds_in_words(const std::string& digits) {
  const std::int64_t ms = std::stoll(digits);
  if (ms == 0 || ms % 1'000 != 0) return say_setting("time_ms", ms);
  return ms % 60'000 == 0 ? say_setting("time_min", ms / 60'000) : say_setting("time_s", ms / 1'000);
}

const Phrase* phrase_of_setting(const std::string& id) {
  const auto found = std::ranges::find(setting_catalogue, id, &Phrase::id);
  return found == setting_catalogue.end() ? nullptr : &*found;
}

/// Returns an empty text if the catalogue has no sentence for this setting, or for this value of it.
Text setting_as_sentence(const std::string& name, const std::string& value) {
  if (const Phrase* fixed = phrase_of_setting("set_" + name + "_is_" +
                                              (value == "*"    ? "any"
                                               : value.empty() ? "empty"
                                                               : value)))
    return {*fixed, {}};
  const Phrase* phrase = value.empty() ? nullptr : phrase_of_setting("set_" + name);
  if (!phrase) return {};
  return {*phrase, {name.ends_with("_ms") ? milliseconds_in_words(value) : verbatim(value)}};
}

/// A bank that takes files never says "not found", and no call to it carries a payment.
bool has_effect(const std::string& setting, const ConnectorType& type) {
  if (type.wallets && setting == "methods") return false;
  const bool is_about_calls = setting == "not_found_final_after_ms" || setting == "send_timeout_ms";
  return !is_about_calls || (type.make && !type.capability.takes_files);
}

bool can_pay_twice(std::string_view setting) {
  constexpr auto all = std::to_array<std::string_view>(
      {"not_found_final_after_ms", "keeps_payments", "refuses_duplicates", "waits_for_acceptance", "codes"});
  return std::ranges::contains(all, setting);
}

void add_account_words(const ConnectorAccount& one, std::vector<Text>& all) {
  const Account& account = one.account;
  const auto currency = account.currency.code();
  all.push_back(account.kind == AccountKind::treasury ? say_setting("opens_treasury", currency, account.bank)
                                                      : say_setting("opens_nostro", currency, account.bank));
  if (!account.external_id.empty()) all.push_back(say_setting("opens_with_number", account.external_id));
  if (one.safeguarding) all.push_back(say_setting("opens_safeguarding"));
  if (one.opening_balance > 0)
    all.push_back(say_setting("opens_with_balance", format_for_people(one.opening_balance, account.currency),
                              one.reference));
}
}  // namespace

InWords connector_in_words(const Record& proposal) {
  const auto value = json_value_from(proposal.value).value();
  const ConnectorType& type = connector_type(text_of(value, "type"));
  const JsonValue& given = *value.member("settings");
  const auto table = json_value_from(connector_types_json({type.schema})).value();

  InWords words{.sentences = {say_setting("connector_is", proposal.name, type.schema.type)}};
  std::vector<Text> chosen, defaults;
  for (const JsonValue& setting : table.member("data")->below.front().member("settings")->below) {
    const auto name = text_of(setting, "name");
    const JsonValue* own = given.member(name);
    if (own && own->kind == JsonKind::null) own = nullptr;
    const auto text = setting_as_text(own ? *own : *setting.member("default"));
    Text sentence = has_effect(name, type) ? setting_as_sentence(name, text) : Text();
    if (sentence.empty()) {
      if (own && !text.empty())
        chosen.push_back(text_of(setting, "kind") == "secret" ? say_setting("secret_is_at", text)
                                                              : say_setting("other_setting", name, text));
      continue;
    }
    if (!own) sentence = say_setting("by_default", std::move(sentence));
    (can_pay_twice(name) ? words.sentences : own ? chosen : defaults).push_back(std::move(sentence));
  }
  for (const ConnectorAccount& one : connector_accounts(proposal.value))
    add_account_words(one, words.sentences);
  words.sentences.append_range(chosen);
  words.sentences.append_range(defaults);
  return words;
}

}  // namespace settled
