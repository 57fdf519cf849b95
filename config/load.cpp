#include "config/load.hpp"

#include "config/address.hpp"
#include "config/places.hpp"
#include "config/risks.hpp"
#include "config/schema.hpp"
#include "config/sources/collector.hpp"
#include "config/sources/dot_env.hpp"
#include "config/sources/flags.hpp"
#include "security/secrets/secret_cache.hpp"
#include "text/closest_name.hpp"

#include <toml++/toml.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

namespace settled {
namespace {

std::vector<std::string> names_of(const auto& settings) {
  std::vector<std::string> out;
  out.reserve(settings.size());
  for (const auto& one : settings) out.push_back(one.name);
  return out;
}

/// Null if there is none of this name.
const auto* find_setting(const auto& settings, std::string_view name) {
  const auto at =
      std::find_if(settings.begin(), settings.end(), [&](const auto& s) { return s.name == name; });
  return at == settings.end() ? nullptr : &*at;
}

/// "server.http_port" is SETTLED_SERVER_HTTP_PORT.
std::string variable_of(const std::string& key) {
  std::string out = "SETTLED_" + key;
  for (char& c : out) c = c == '.' ? '_' : static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return out;
}

RawValue raw_from(const toml::node& node) {
  RawValue raw;
  raw.typed = true;
  std::ostringstream written;
  if (const auto* s = node.as_string()) {
    raw.value = s->get();
    raw.written = '"' + s->get() + '"';
    return raw;
  }
  if (const auto* n = node.as_integer()) {
    raw.value = n->get();
    raw.written = std::to_string(n->get());
    return raw;
  }
  if (const auto* b = node.as_boolean()) {
    raw.value = b->get();
    raw.written = b->get() ? "true" : "false";
    return raw;
  }
  if (const auto* array = node.as_array()) {
    std::vector<std::string> texts;
    for (const auto& element : *array)
      if (const auto* s = element.as_string()) texts.push_back(s->get());
    if (texts.size() == array->size()) raw.value = texts;
    raw.written = "[…]";
    return raw;
  }
  if (const auto* f = node.as_floating_point()) {
    written << f->get();
    raw.written = written.str();
  } else {
    raw.written = node.is_table() ? "{…}" : "(a date)";
  }
  return raw;
}

class Loader {
 public:
  /// Gets "file:PATH" or "vault:PATH#KEY".
  using OpenSecret = std::function<Secret(const std::string& reference)>;

  Loader(LoadedConfig& out, const char* const* envp, const std::vector<ConnectorSchema>& types,
         OpenSecret open)
      : out_(out), types_(types), open_(std::move(open)) {
    for (; envp && *envp; ++envp) {
      std::string_view entry = *envp;
      auto equals = entry.find('=');
      // A variable with an empty value counts as not set.
      if (equals != std::string_view::npos && equals + 1 < entry.size())
        environment_.emplace(entry.substr(0, equals), entry.substr(equals + 1));
    }
    process_environment_ = environment_;
    if (std::ifstream in(".env"); in) add_dot_env(in, ".env", environment_, out_.problems);
  }

  /// `given` is the value of --config, or empty.
  void file(const std::string& given) {
    const auto variable = environment_.find("SETTLED_CONFIG");
    const auto named = given.empty() && variable != environment_.end() ? variable->second : given;
    const auto path = named.empty() ? "settled.toml" : named;
    std::error_code error;
    if (!std::filesystem::exists(path, error)) {
      if (!named.empty()) problem("--config " + path + ": there is no such file.");
      return;
    }
    if (std::filesystem::is_directory(path, error)) {
      problem("--config " + path + " is a folder. Name the file.");
      return;
    }
    if (!std::ifstream(path))
      return problem(path + " cannot be read by this user. Check its owner and its mode.");
    out_.file = path;
    toml::table root;
    try {
      root = toml::parse_file(path);
    } catch (const toml::parse_error& e) {
      problem(place(path, e.source().begin.line) + std::string(e.description()) + ".");
      return;
    }
    for (const auto& [name, node] : root) {
      std::string section(name.str());
      auto where = place(path, name.source().begin.line);
      if (section == "connector")
        connectors(path, node, where);
      else if (const auto* table = node.as_table(); table && known_section(section))
        read_section(path, section, *table);
      else
        set_by_name(section, raw_from(node), where, "");
    }
  }

  /// A section may have sections of its own: [supervision.intake].
  void read_section(const std::string& path, const std::string& section, const toml::table& table) {
    for (const auto& [key, value] : table) {
      const auto name = section + "." + std::string(key.str());
      if (const auto* inner = value.as_table(); inner && !keys_of(name).empty())
        read_section(path, name, *inner);
      else
        set_by_name(name, raw_from(value), place(path, key.source().begin.line), section);
    }
  }

  void environment() {
    std::set<std::string> known;
    for (const auto& key : config_settings()) {
      auto names = key.variables;
      names.push_back(variable_of(key.name));  // last, so that it overrides the others
      for (const auto& name : names) {
        known.insert(name);
        if (auto found = environment_.find(name); found != environment_.end())
          set(key, text_value(found->second), "environment: ", name, "environment " + name);
      }
    }
    connectors_of_environment();
    for (const auto& [name, value] : environment_)
      if (AmountLimits::is_setting(name)) {
        std::erase_if(out_.config.settlement.amount_limits,
                      [&variable = name](const auto& limit) { return limit.name == variable; });
        out_.config.settlement.amount_limits.push_back({name, value});
        sources_["settlement.amount_limits"] = "environment " + name;
      }
    if (const auto found = environment_.find("FAILPOINT"); found != environment_.end())
      out_.config.failpoint = found->second;
    if (const auto found = environment_.find("DEBUG"); found != environment_.end()) debug(found->second);
    for (const auto& name : unused_variables())
      if (environment_.contains(std::string(name)))
        out_.notes.push_back(std::string(name) +
                             " is set but not used: settled keeps its queue in PostgreSQL.");
    for (const auto& [name, value] : environment_) {
      if (known.contains(name) || !name.starts_with("SETTLED_")) continue;
      // settlectl has variables of its own (SETTLED_URL), so only names of our sections are checked.
      for (const auto& section : sections())
        if (name.starts_with(variable_of(section) + "_")) {
          auto near = closest_name(name, std::vector<std::string>(known.begin(), known.end()));
          problem("environment: " + name + " is not a setting." +
                  (near.empty() ? "" : " Did you mean " + near + "?"));
          break;
        }
    }
  }

  void flags(const std::map<std::string, std::string>& given) {
    for (const auto& key : config_settings())
      if (auto found = given.find(key.flag); !key.flag.empty() && found != given.end())
        set(key, text_value(found->second), "", key.flag, key.flag);
  }

  void finish() {
    auto& config = out_.config;
    config.variables = environment_;
    if (!sources_.contains("sandbox.enabled"))
      config.sandbox.enabled = config.environment == Environment::development;
    config.server.grpc_port_is_set = sources_.contains("server.grpc_port");
    if (!config.server.grpc_port_is_set && config.server.http_port == 0) config.server.grpc_port = 0;
    for (const auto& key : config_settings()) entry(key.name, key, config);
    for (std::size_t i = 0; i < config.connectors.size(); ++i)
      for (const auto& key : connector_settings(types_, find_type(types_, config.connectors[i].type)))
        entry(connector_name(i, key.name), key, config.connectors[i]);
    if (!has_production_rules(config.environment) && is_open_without_tls(config.server))
      out_.notes.push_back("server.http_host = \"" + config.server.http_host +
                           "\" can be reached from other machines, without TLS: set server.tls_certificate "
                           "and server.tls_key, or put a proxy with TLS in front.");
    if (has_production_rules(config.environment) && config.security.approver_key.empty())
      out_.notes.emplace_back(
          "security.approver_key is not set: nothing that needs dual approval can be approved (payments in "
          "doubt, held orders, compensations). Set it to \"env:NAME\" or \"file:PATH\".");
    if (!config.jwt.enabled && !config.jwt.secret.empty())
      out_.notes.emplace_back(
          "JWT_SECRET_KEY (jwt.secret) is set but not used. Set jwt.enabled = true to take its tokens.");
    if (config.server.grpc_port_is_set && !config.server.grpc_enabled)
      out_.notes.emplace_back(
          "GRPC_PORT (server.grpc_port) is set but not used: server.grpc_enabled is false.");
    // A wrong value leaves the default in its place, and checks of that default would mislead.
    if (!out_.problems.empty()) return;
    out_.has_all_values = true;
    out_.problems = problems(config, types_);
    out_.risks = risks(config, process_environment_);
  }

 private:
  static std::string place(const std::string& path, std::size_t line) {
    return path + ":" + std::to_string(line) + ": ";
  }
  static std::string connector_name(std::size_t i, const std::string& key) {
    return "connector[" + std::to_string(i) + "]." + key;
  }
  static RawValue text_value(const std::string& text) {
    RawValue raw;
    raw.value = text;
    raw.written = '"' + text + '"';
    return raw;
  }

  static std::vector<std::string> sections() {
    std::set<std::string> out;
    for (const auto& key : config_settings())
      if (auto dot = key.name.find('.'); dot != std::string::npos) out.insert(key.name.substr(0, dot));
    return {out.begin(), out.end()};
  }
  static bool known_section(const std::string& name) {
    auto all = sections();
    return std::find(all.begin(), all.end(), name) != all.end();
  }

  void problem(std::string text) { out_.problems.push_back(std::move(text)); }

  /// DEBUG=True is log.level=debug. Other programs use this variable in other ways.
  void debug(const std::string& value) {
    const bool on = value == "True" || value == "true" || value == "1";
    const bool off = value == "False" || value == "false" || value == "0";
    if (on && !environment_.contains(variable_of("log.level"))) {
      out_.config.log.level = LogLevel::debug;
      sources_["log.level"] = "environment DEBUG";
    }
    if (!on && !off) out_.notes.emplace_back("DEBUG is neither True nor False, so settled does not use it.");
  }

  /// `where` stands before the text ("settled.toml:14: "), `name` is what the source calls the key.
  void set(const Setting<Config>& key, RawValue raw, const std::string& where, const std::string& name,
           const std::string& source) {
    apply(key, out_.config, std::move(raw), where, name);
    sources_[key.name] = source;
  }

  template <class Target>
  void apply(const Setting<Target>& key, Target& target, RawValue raw, const std::string& where,
             const std::string& name) {
    raw.environment = &environment_;
    if (!key.name.starts_with("vault.")) raw.open = open_;
    if (raw.typed) raw.locate = [&](const std::string& path) { return located(path, where + name); };
    auto wrong = key.set(target, raw);
    if (wrong) problem(where + name + " = " + (key.secret ? "***" : raw.written) + " " + *wrong);
  }

  /// A path in the file is relative to the file. If the working folder has a used data folder of that name,
  /// the operator may mean that one, and the other one would be another ledger.
  std::string located(const std::string& path, const std::string& setting) {
    const auto beside = std::filesystem::path(out_.file).parent_path() / path;
    std::error_code none;
    if (std::filesystem::exists(lock_file_in(path), none) && !std::filesystem::equivalent(path, beside, none))
      problem(setting + " leads to " + beside.string() + " beside the configuration, but a server has used " +
              std::filesystem::absolute(path).string() +
              " in the working folder. Write the whole path of the one that you mean.");
    return beside;
  }

  void set_by_name(const std::string& name, RawValue raw, const std::string& where,
                   const std::string& section) {
    for (const auto& key : config_settings())
      if (key.name == name) {
        set(key, std::move(raw), where, name, where.substr(0, where.size() - 2));
        return;
      }
    unknown(name, where, section.empty() ? top_names() : keys_of(section),
            section.empty() ? "" : "[" + section + "] ", section.empty() ? 0 : section.size() + 1);
  }

  /// The first `prefix` characters of the name are the section, which is known.
  void unknown(const std::string& name, const std::string& where, const std::vector<std::string>& allowed,
               const std::string& in, std::size_t prefix) {
    auto near = closest_name(name.substr(prefix), allowed);
    problem(where + name + " is not a key." + (near.empty() ? "" : " Did you mean \"" + near + "\"?") +
            " Allowed: " + in + setting::joined(allowed, ", ") + ".");
  }

  static std::vector<std::string> keys_of(const std::string& section) {
    std::vector<std::string> out;
    for (const auto& key : config_settings()) {
      if (!key.name.starts_with(section + ".")) continue;
      const auto below = key.name.substr(section.size() + 1);
      if (auto name = below.substr(0, below.find('.')); out.empty() || out.back() != name)
        out.push_back(std::move(name));
    }
    return out;
  }
  static std::vector<std::string> top_names() {
    auto out = sections();
    out.insert(out.begin(), "environment");
    out.emplace_back("connector");
    return out;
  }

  void connectors(const std::string& path, const toml::node& node, const std::string& where) {
    const auto* array = node.as_array();
    if (!array || !array->is_array_of_tables()) {
      problem(where + "connector is a list of tables. Write [[connector]].");
      return;
    }
    for (const auto& element : *array) connector(path, *element.as_table());
  }

  void connector(const std::string& path, const toml::table& table) {
    // The type comes first, because it decides which other settings there are.
    const ConnectorSchema* type = &types_.front();
    if (const auto* named = table.get("type")) type = find_type(types_, named->value_or(std::string_view{}));
    const auto i = out_.config.connectors.size();
    auto& target = out_.config.connectors.emplace_back(type ? connector_of(*type) : ConnectorConfig{});
    const auto settings = connector_settings(types_, type);
    for (const auto& [key_name, value] : table) {
      const auto name = std::string(key_name.str());
      const auto line = place(path, key_name.source().begin.line);
      if (const auto* setting = find_setting(settings, name)) {
        apply(*setting, target, raw_from(value), line, "connector." + name);
        sources_[connector_name(i, name)] = line.substr(0, line.size() - 2);
      } else if (type && std::ranges::contains(type->always_on, name)) {
        if (value.value_exact<bool>() != true)
          problem(line + "connector." + name + " cannot be turned off. Remove this line.");
      } else if (type) {  // with a wrong type, which is reported, its own settings are not known
        unknown_to(*type, name, line, names_of(settings));
      }
    }
  }

  /// A setting of a connector may have a variable, such as MOJALOOP_SDK_URL. It changes the first connector
  /// of its type. If there is none, it makes one, which is named after the type.
  void connectors_of_environment() {
    auto& all = out_.config.connectors;
    for (const ConnectorSchema& type : types_)
      for (const auto& key : connector_settings(types_, &type))
        for (const auto& variable : key.variables) {
          const auto found = environment_.find(variable);
          if (found == environment_.end()) continue;
          auto at =
              std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.type == type.type; });
          if (at == all.end()) {
            at = all.insert(at, connector_of(type));
            at->name = type.type;
          }
          apply(key, *at, text_value(found->second), "environment: ", variable);
          sources_[connector_name(static_cast<std::size_t>(at - all.begin()), key.name)] =
              "environment " + variable;
        }
  }

  void unknown_to(const ConnectorSchema& type, const std::string& name, const std::string& where,
                  const std::vector<std::string>& allowed) {
    const auto other = std::find_if(types_.begin(), types_.end(), [&](const ConnectorSchema& one) {
      return find_setting(one.settings, name);
    });
    if (other != types_.end())
      return problem(where + "connector." + name + " is a setting of the type \"" + other->type +
                     "\", but this connector has the type \"" + type.type +
                     "\". Remove it, or change the type.");
    unknown(name, where, allowed, "[[connector]] ", 0);
  }

  template <class Target>
  void entry(const std::string& name, const Setting<Target>& key, const Target& target) {
    auto source = sources_.find(name);
    // There are a hundred of these, and `settlectl server actor` shows them better.
    if (source == sources_.end() && name.starts_with("supervision.")) return;
    out_.entries.push_back(
        {name, key.show(target), source == sources_.end() ? "default" : source->second, key.allowed});
  }

  LoadedConfig& out_;
  const std::vector<ConnectorSchema>& types_;
  OpenSecret open_;
  Variables environment_;
  Variables process_environment_;  // without the file .env, which libraries do not read
  std::map<std::string, std::string> sources_;
};

/// A pipe can be read only once, so the cache cannot follow it.
std::optional<Secret> secret_in_pipe(const std::string& reference) {
  const auto file = reference.substr(reference.find(':') + 1);
  if (std::error_code none; !reference.starts_with("file:") || !std::filesystem::is_other(file, none))
    return std::nullopt;
  return Secret(reference, read_secret_file(file).value);
}

}  // namespace

LoadedConfig load_config(int argc, const char* const* argv, const char* const* envp,
                         const std::vector<ConnectorSchema>& types, AskVault ask) {
  auto flags = parse_flags(argc, argv);
  LoadedConfig out;
  out.command = flags.command;
  out.text = flags.text;
  out.init = flags.init;
  if (out.command != Command::run && out.command != Command::config_check) return out;
  const auto read = [&](LoadedConfig& into, Loader::OpenSecret open) {
    Loader loader(into, envp, types, std::move(open));
    loader.file(flags.config_file);
    loader.environment();
    loader.flags(flags.values);
    return loader;
  };
  // The first reading only finds out where secrets are.
  LoadedConfig first;
  read(first, [](const std::string& reference) { return Secret(reference, ""); });
  Config& found = first.config;
  found.vault.may_use_http =
      !has_production_rules(found.environment) || is_this_machine(host_in(found.vault.address));
  const auto secrets = out.config.secrets =
      make_secret_cache(ask == AskVault::yes ? found.vault : VaultSettings{},
                        has_production_rules(found.environment) ? "" : found.storage.data_dir);

  read(out, [&](const std::string& reference) {
    if (auto once = secret_in_pipe(reference)) return std::move(*once);
    try {
      return secrets->open(reference);
    } catch (const SecretsAway&) {
      out.vault_away = true;
      throw;
    }
  }).finish();
  return out;
}

}  // namespace settled
