// Records the configured rails in the database. A checker needs them to judge whether a resend was allowed.
#pragma once
#include "domain/rails/rail.hpp"

#include <string>
#include <vector>

namespace settled {

struct RegisteredConnector {
  std::string name;
  std::string type;
  Capability capability;
};

/// Adds or updates one row for each connector. A connector that is no longer configured keeps its row,
/// because older settlements name it.
void register_connectors(const std::string& database_url, const std::vector<RegisteredConnector>& connectors);

}  // namespace settled
