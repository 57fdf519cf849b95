// Demands on the configuration that an earlier release did not make. A configuration of that release must
// still start. So each of them is a warning, and prevents the start only with `strict = true`.
//
// Add a new demand here, or to the `warnings` of a type of connector. Only what cannot work at all, or
// concerns a new setting, belongs to `problems` in check.cpp.
#pragma once
#include "config/config.hpp"
#include "config/connectors/connector_schema.hpp"

#include <string>
#include <vector>

namespace settled {

/// True if other machines reach the port by plain HTTP, and no proxy is named.
bool is_open_without_tls(const ServerConfig& server);

/// A sentence for each demand that is not met, with its remedy. `environment` is that of the process, without
/// the file .env.
std::vector<std::string> warnings(const Config& config, const std::vector<ConnectorSchema>& types,
                                  const Variables& environment);

}  // namespace settled
