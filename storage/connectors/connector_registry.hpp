// The rails in the database: for checkers that judge a resend, and for what a rail must know after a restart.
// A connector that was removed keeps its row, because older settlements name it. Each function blocks, and
// throws what libpqxx throws.
#pragma once
#include "domain/rails/breaker.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/rails/connector_setup.hpp"
#include "domain/rails/rail.hpp"
#include "storage/database_url.hpp"

#include <map>

namespace settled {

struct RegisteredConnector {
  std::string name;
  std::string type;
  Capability capability = {};
  std::string source = "file", status = "active";
  int priority = 0;
  std::string settings = "{}";
  std::vector<SecretInUse> secrets = {};
  BreakerState breaker = BreakerState::CLOSED;
  std::string address = {};
  Micros moved_at = 0;

  bool operator==(const RegisteredConnector&) const = default;
};

/// Adds or updates a row for each. All other rows get the status `removed`.
void register_connectors(const DatabaseUrl& database, const std::vector<RegisteredConnector>& connectors);

/// With name, type, source, breaker, address and moved_at.
std::vector<RegisteredConnector> registered_connectors(const DatabaseUrl& database);

std::map<std::string, ConnectorPast> connector_pasts(const DatabaseUrl& database);

/// True if a connector was ever active at this address.
bool was_live(const DatabaseUrl& database, const std::string& address);

void keep_certification(const DatabaseUrl& database, const std::string& connector, const std::string& report);
/// Empty: there is none.
std::string last_certification(const DatabaseUrl& database, const std::string& connector);
}  // namespace settled
