// settlectl connector types, add, set, remove, profile. Each change waits for a second person.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/connectors/connector_commands.hpp"
#include "apps/settlectl/operating/signatures.hpp"
#include "apps/settlectl/terminal.hpp"
#include "config/setting.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct ChangeFlags {
  std::string name, type, reason;
  std::vector<std::string> settings;  // NAME=VALUE
};

/// What does not fit its kind stays a text, and the server says what is wrong with it.
json typed_value(const std::string& kind, const std::string& written) {
  std::vector<std::string> items;
  bool on = false;
  if (kind == "list" && !setting::read_list({.value = written}, {}, items)) return items;
  if (kind == "on_off" && !setting::read_on_off({.value = written}, on)) return on;
  if (const auto number = setting::whole_number(written); number && kind == "number") return *number;
  if (auto number = json::parse(written, nullptr, false); number.is_number() && kind == "number")
    return number;
  return written;
}

/// An empty value takes a setting out.
json changed(json settings, const std::vector<std::string>& words, std::map<std::string, std::string> kinds) {
  for (const std::string& word : words) {
    const auto equals = word.find('=');
    if (equals == std::string::npos) throw Stop(exit_usage, say_connector("setting_form"));
    const auto name = word.substr(0, equals), value = word.substr(equals + 1);
    if (value.empty() && kinds.contains(name))
      settings.erase(name);
    else
      settings[name] = typed_value(kinds[name], value);
  }
  return settings;
}

std::string change_body(ApiClient& client, const ChangeFlags& o, const std::string& type,
                        const json& before) {
  std::map<std::string, std::string> kinds;
  const auto types = fetch(client, "/api/v1/connector-types");
  for (const json& one : types.at("data"))
    if (text(one, "type") == type)
      for (const json& key : one.at("settings")) kinds[text(key, "name")] = text(key, "kind");
  json body{{"name", o.name}, {"type", type}, {"settings", changed(before, o.settings, kinds)}};
  if (!o.reason.empty()) body["reason"] = o.reason;
  return dumped(body);
}

void print_change(const Context& context, const ApiClient& client, const Answer& answer) {
  const auto story = parsed(answer, client.url());
  if (context.json) return print(verbatim(dumped(story)));
  if (story.at("proposal").is_null()) return print(say_connector("connector_unchanged"));
  if (const json& history = story.at("history");
      history.size() > 1 && text(history[1], "state") == "proposed")
    print_err(say_connector("proposal_replaced"));
  print_proposal(story);
}

void add_connector(const Context& context, ApiClient& client, ChangeFlags o) {
  // As in settled.toml, the type may stand among the settings.
  const auto type =
      std::ranges::find_if(o.settings, [](const auto& word) { return word.starts_with("type="); });
  if (type != o.settings.end()) {
    o.type = type->substr(type->find('=') + 1);
    o.settings.erase(type);
  }
  print_change(context, client,
               client.post("/api/v1/connectors",
                           change_body(client, o, o.type.empty() ? "rest_bank" : o.type, json::object())));
}

void set_connector(const Context& context, ApiClient& client, const ChangeFlags& o) {
  const auto now = fetch(client, connector_path(o.name));
  print_change(context, client,
               client.send("PUT", connector_path(o.name),
                           change_body(client, o, text(now, "type"), now.at("settings"))));
}

void remove_connector(const Context& context, ApiClient& client, const ChangeFlags& o) {
  print_change(context, client, client.send("DELETE", connector_path(o.name), ""));
}

void list_types(const Context& context, ApiClient& client, const ChangeFlags& o) {
  const std::vector<json> types = fetch(client, "/api/v1/connector-types").at("data");
  const auto one = std::find_if(types.begin(), types.end(),
                                [&](const json& type) { return text(type, "type") == o.type; });
  if (one == types.end()) {
    if (!o.type.empty()) throw Stop(exit_data, say_connector("no_connector_type", o.type));
    for (const json& type : types) print(verbatim(context.json ? dumped(type) : text(type, "type")));
    return;
  }
  if (context.json) return print(verbatim(dumped(*one)));
  print_table(one->at("settings"), {{say_connector("head_setting"), "name"},
                                    {say_connector("head_default"),
                                     [](const json& key) {
                                       return key.at("required") == true
                                                  ? in_own(say_connector("setting_needed"))
                                                  : setting_text(key.at("default"));
                                     }},
                                    {say_connector("head_allowed"), "allowed"},
                                    {say_connector("head_meaning"), "meaning"}});
}

void bank_profile(const Context& context, ApiClient& client, const ChangeFlags& o) {
  const auto path = "/api/v1/bank-profiles/" + percent_encoded(o.name);
  if (!o.settings.empty()) {
    auto before = ask_if_there(client, path);
    if (before.is_null()) before["status"] = "active";
    for (const char* shown_only : {"bic", "connectors"}) before.erase(shown_only);
    return print_change(context, client,
                        client.send("PUT", path,
                                    dumped(changed(before, o.settings,
                                                   {{"supported_rails", "list"}, {"currencies", "list"}}))));
  }
  const std::vector<json> all =
      o.name.empty() ? fetch(client, "/api/v1/bank-profiles").at("data") : json::array({fetch(client, path)});
  if (context.json) return print_json(all);
  print_table(all,
              {{"BIC", "bic"},
               {heading("col_name"), "name"},
               {say_connector("head_status"), "status"},
               {"supported_rails", [](const json& one) { return setting_text(one.at("supported_rails")); }},
               {"currencies", [](const json& one) { return setting_text(one.at("currencies")); }},
               {"connectors", [](const json& one) { return setting_text(one.at("connectors")); }}});
}
}  // namespace

void add_connector_changes(CLI::App& connector, Line& line) {
  const auto o = std::make_shared<ChangeFlags>();
  const auto add = [&](const char* name, const char* what, const char* example, auto run) {
    return command(connector, name, what, "  settlectl connector " + (name + std::string(example)) + '\n')
        ->callback([&line, o, run] {
          line.run = [&line, o, run] {
            ApiClient client(line.context);
            run(line.context, client, *o);
            return exit_ok;
          };
        });
  };
  const auto with_settings = [&](CLI::App* one) {
    one->add_option("NAME", o->name, "The connector's name")->required();
    one->add_option("SETTINGS", o->settings, "NAME=VALUE, a list with commas; NAME= takes the default")
        ->required();
    one->add_option("--reason", o->reason, "Why, for the approver and the audit log");
    return one;
  };
  add("types", "List the types of connector, or the settings of one type", " rest_bank", list_types)
      ->add_option("TYPE", o->type, "A type, such as rest_bank, whose settings are then listed");
  with_settings(
      add("add", "Add a connector; needs dual approval",
          " dakar banks=DAKRSNDA url=https://bank.example/api key_id=settled secret=vault:bank/dakar#hmac",
          add_connector))
      ->add_option("--type", o->type, "The type of connector (default: rest_bank)");
  with_settings(add("set", "Change some settings of a connector; needs dual approval",
                    " dakar status=draining", set_connector));
  add("remove", "Remove a connector; needs dual approval", " dakar", remove_connector)
      ->add_option("NAME", o->name, "The connector's name")
      ->required();
  auto* profile = add("profile", "Show the profiles of banks, or propose one",
                      " DAKRSNDA supported_rails=LOCAL_ACH,SWIFT currencies=XOF", bank_profile);
  profile->add_option("BIC", o->name, "The bank's BIC. Without it, all profiles are listed");
  profile->add_option("SETTINGS", o->settings, "name=, status=, supported_rails=, currencies=");
}
}  // namespace settled::ctl
