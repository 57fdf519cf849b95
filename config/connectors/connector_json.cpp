#include "config/connectors/connector_json.hpp"

#include "config/address.hpp"
#include "domain/records/json_fields.hpp"
#include "security/secrets/secret_cache.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
using ConnectorSetting = Setting<ConnectorConfig>;

/// Name and type stand beside them.
std::vector<ConnectorSetting> record_settings(const std::vector<ConnectorSchema>& types,
                                              const ConnectorSchema& type) {
  auto all = connector_settings(types, &type);
  std::erase_if(all, [](const ConnectorSetting& one) { return one.name == "name" || one.name == "type"; });
  return all;
}

JsonKind json_kind_of(SettingKind kind) {
  constexpr std::array kinds{JsonKind::text, JsonKind::number, JsonKind::boolean, JsonKind::array,
                             JsonKind::text};
  return kinds.at(static_cast<std::size_t>(kind));
}

RawValue raw_of(const JsonValue& value) {
  if (value.kind != JsonKind::array) return {.value = value.text};
  std::vector<std::string> texts;
  texts.reserve(value.below.size());
  for (const JsonValue& item : value.below) texts.push_back(item.text);
  return {.value = std::move(texts)};
}

/// Returns what is wrong; empty if it was set.
Text take_setting(const ConnectorSetting& key, const JsonValue& value, const RecordSources& sources,
                  ConnectorConfig& c) {
  if (is_link_local(host_in(value.text))) return say_connector("address_link_local");
  Text unread;
  auto raw = raw_of(value);
  raw.environment = &sources.variables;
  raw.open = [&](const std::string& reference) {
    try {
      return sources.secrets.open(reference);
    } catch (const SecurityError& wrong) {
      unread = wrong.text;
      throw;
    }
  };
  const auto wrong = key.set(c, raw);
  if (!wrong || !unread.empty()) return unread;
  if (key.kind == SettingKind::secret && !is_reference(value.text)) return say_connector("secret_in_plain");
  return say_connector("setting_wrong", key.name + ' ' + *wrong);
}

std::string json_of(const ConnectorSetting& key, ConnectorConfig& c) {
  if (key.secret_in && !key.secret_in(c).reference().empty())
    return json_string(key.secret_in(c).reference());
  auto shown = key.show(c);
  if (key.kind == SettingKind::number || key.kind == SettingKind::on_off)
    return shown.empty() ? "null" : shown;
  if (key.kind != SettingKind::list) return json_string(shown);
  std::vector<std::string> items;
  setting::read_list({.value = shown}, {}, items);
  return json_strings(items);
}
}  // namespace

ConnectorConfig connector_from(const std::string& name, const std::string& value,
                               const std::vector<ConnectorSchema>& types, const RecordSources& sources,
                               std::vector<Refusal>& problems) {
  const auto record = json_value_from(value).value_or(JsonValue{});
  const ConnectorSchema* type = find_type(types, text_of(record, "type"));
  if (!type) {
    std::string known;
    for (const ConnectorSchema& one : types) known.append(known.empty() ? "" : ", ").append(one.type);
    problems.push_back({Errc::invalid_value, "/type",
                        say_connector("no_connector_type", excerpt(text_of(record, "type"))),
                        verbatim(known)});
    return {};
  }
  auto c = connector_of(*type);
  c.name = name;
  const JsonValue* given = JsonFields(record, "", {"type", "settings", "accounts"}, problems)
                               .find("settings", true, JsonKind::object);
  if (!given) return c;
  const auto keys = record_settings(types, *type);
  std::vector<std::string_view> names(type->always_on.begin(), type->always_on.end());
  for (const ConnectorSetting& key : keys) names.emplace_back(key.name);
  JsonFields fields(*given, "/settings", names, problems);
  for (const std::string& always : type->always_on)
    if (const JsonValue* one = fields.find(always, false, JsonKind::boolean); one && one->text != "true")
      fields.refuse(always, Errc::invalid_value, say_connector("always_on", always), verbatim("true"));
  for (const ConnectorSetting& key : keys)
    if (const JsonValue* one = fields.find(key.name, key.required, json_kind_of(key.kind)))
      if (auto wrong = take_setting(key, *one, sources, c); !wrong.empty())
        fields.refuse(key.name, Errc::invalid_value, std::move(wrong), verbatim(key.allowed));
  return c;
}

std::vector<Refusal> refusals_of_connector(const ConnectorConfig& c,
                                           const std::vector<ConnectorSchema>& types,
                                           Environment environment) {
  std::vector<Refusal> all;
  const auto keys = record_settings(types, *find_type(types, c.type));
  const auto who = "connector \"" + c.name + "\": ";
  for (auto sentence : problems_of_connector(c, types, environment)) {
    if (sentence.starts_with(who)) sentence.erase(0, who.size());
    const auto first_word = sentence.substr(0, sentence.find_first_of(" :"));
    const bool named =
        std::any_of(keys.begin(), keys.end(), [&](const auto& key) { return key.name == first_word; });
    all.push_back({Errc::invalid_value, named ? "/settings/" + first_word : "/settings",
                   say_connector("setting_wrong", sentence)});
  }
  return all;
}

std::string settings_json(ConnectorConfig c, const std::vector<ConnectorSchema>& types) {
  const ConnectorSchema& type = *find_type(types, c.type);
  auto defaults = connector_of(type);
  JsonObject json;
  for (const ConnectorSetting& key : record_settings(types, type))
    if (const auto value = json_of(key, c); key.required || value != json_of(key, defaults))
      json.raw(key.name, value);
  return json.done();
}

std::string connector_types_json(const std::vector<ConnectorSchema>& types) {
  const auto described = [&](const ConnectorSchema& type) {
    auto defaults = connector_of(type);
    const auto row = [&](const ConnectorSetting& key) {
      const bool own = std::any_of(type.settings.begin(), type.settings.end(),
                                   [&](const auto& one) { return one.name == key.name; });
      return JsonObject{}
          .text("name", key.name)
          .text("kind", to_string(key.kind))
          .flag("required", key.required)
          .raw("common", own ? "false" : "true")
          .raw("default", key.required ? "null" : json_of(key, defaults))
          .raw("choices", json_strings(key.choices))
          .text("allowed", key.allowed)
          .text("meaning", key.meaning)
          .done();
    };
    return JsonObject{}
        .text("type", type.type)
        .raw("settings", json_array(record_settings(types, type), row))
        .done();
  };
  return JsonObject{}.raw("data", json_array(types, described)).raw("next_cursor", "null").done();
}
}  // namespace settled
