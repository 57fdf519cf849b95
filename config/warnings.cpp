#include "config/warnings.hpp"

#include "config/collector.hpp"
#include "config/database_tls.hpp"
#include "config/schema.hpp"

namespace settled {

std::vector<std::string> warnings(const Config& config, const std::vector<ConnectorSchema>& types,
                                  const Variables& environment) {
  std::vector<std::string> out;
  const auto add = [&out](std::string warning) {
    if (!warning.empty()) out.push_back(std::move(warning));
  };
  if (config.environment == Environment::production)
    add(problem_of_database_tls(config.database.url, environment));
  add(problem_of_collector(config.telemetry, config.environment));
  for (const ConnectorConfig& c : config.connectors)
    if (const auto* type = find_type(types, c.type); type && type->warnings)
      for (auto& warning : type->warnings(c.own, "connector \"" + c.name + '"', config.environment))
        add(std::move(warning));
  return out;
}

}  // namespace settled
