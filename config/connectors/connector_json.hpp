// The settings of a connector as JSON: the value of its record, and the description from which forms are
// drawn.
#pragma once
#include "config/connectors/connector_config.hpp"

namespace settled {

class SecretCache;

/// Where the references of a record lead.
struct RecordSources {
  const Variables& variables;
  SecretCache& secrets;
};

/// Reads the value of a record, with its secrets. A wrong setting is added to `problems` and keeps its
/// default. Blocks.
ConnectorConfig connector_from(const std::string& name, const std::string& value,
                               const std::vector<ConnectorSchema>& types, const RecordSources& sources,
                               std::vector<Refusal>& problems);

/// `problems_of_connector`, each at the setting that it names.
std::vector<Refusal> refusals_of_connector(const ConnectorConfig& c,
                                           const std::vector<ConnectorSchema>& types,
                                           Environment environment);

/// The settings that a record needs to give the same connector. Secrets are references.
std::string settings_json(ConnectorConfig c, const std::vector<ConnectorSchema>& types);

/// {"data": [{"type": …, "settings": […]}]}
std::string connector_types_json(const std::vector<ConnectorSchema>& types);
}  // namespace settled
