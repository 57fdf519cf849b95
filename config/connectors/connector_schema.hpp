// A type of connector as config/ sees it: a name, and settings that only this type has. config/ reads, checks
// and shows them without knowing what they are. connectors/registry.cpp lists the types.
#pragma once
#include "config/setting.hpp"
#include "config/sources/environment.hpp"
#include "domain/rails/connector_setup.hpp"

#include <any>
#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace settled {

struct ConnectorSchema {
  using Check = std::function<std::vector<std::string>(const std::any& own, const std::string& who,
                                                       Environment, ConnectorStatus)>;

  std::string type;  // "rest_bank"
  /// Holds the struct of this type's own settings, with their defaults.
  std::any defaults{};
  /// Targets of the same struct.
  std::vector<Setting<std::any>> settings{};
  /// Everything that is wrong with the values taken together, a sentence each. `who` is `connector "b1"`. May
  /// be empty.
  Check problems{};
  /// Defaults of this type for settings that all connectors have. Empty or 0: the usual ones.
  std::vector<std::string> banks{};
  std::chrono::milliseconds send_timeout{0}, inquiry_timeout{0};
  /// Only a type that leads to one known system can have this default. We invent no bank's promise.
  std::optional<std::chrono::milliseconds> not_found_final_after{};
  /// Switches that cannot be turned off. They are no settings, but people may write them as `true`.
  std::vector<std::string> always_on{};
};

/// Own is the struct of the type's own settings.
template <class Own>
ConnectorSchema connector_schema(const std::string& type, const std::vector<Setting<Own>>& settings,
                                 std::vector<std::string> (*problems)(const Own&, const std::string& who,
                                                                      Environment)) {
  ConnectorSchema schema{.type = type, .defaults = Own{}};
  for (const auto& one : settings)
    schema.settings.push_back(setting::inside<std::any>(
        one, [](auto& any) -> auto& { return *std::any_cast<Own>(&any); }));
  schema.problems = [problems](const std::any& own, const std::string& who, Environment environment,
                               ConnectorStatus) {
    return problems(*std::any_cast<Own>(&own), who, environment);
  };
  return schema;
}

}  // namespace settled
