// Makes a rail of its settings: checks them, opens its keys, and works out what its actors need. It starts no
// actor, and calls no bank.
#pragma once
#include "config/config.hpp"
#include "connectors/connector_type.hpp"
#include "domain/rails/connector_record.hpp"
#include "runtime/rails/connector_registry.hpp"

namespace settled {

/// If there are problems, its connector turns each call away and names the first.
struct MadeRail {
  Rail rail;
  std::vector<Refusal> problems;
};

/// Its functions block.
struct ConnectorFactory {
  using Secrets = std::shared_ptr<const std::vector<std::string>>;

  const Config& config;
  const Signers& signers;
  std::shared_ptr<HttpClient> http;
  /// Gets the connector's secrets, to keep them out of the log.
  std::function<void(const CallRecord&, const Secrets&)> on_call;
  std::function<std::string()> sandbox_callback_url;
  std::function<std::shared_ptr<FileQueue>(const std::string& connector)> queue_of;
  std::function<std::shared_ptr<const Records>()> records;
  std::map<std::string, ConnectorPast> pasts = {};  // by connector; the manager reads them

  ConnectorPast past_of(const std::string& connector) const;
  MadeRail of_file(const ConnectorConfig& c) const;
  /// With an unknown type, only the problems are set.
  MadeRail of_record(const ConnectorRecord& record) const;
  /// The same settings with their newest secrets. Nothing: these are as they were, and still valid.
  std::optional<MadeRail> rotated(const Rail& rail) const;

  // Without what they need of the process.
  CircuitBreakerSettings breaker_settings(const Rail& rail) const;
  SettlementSettings settlement_settings(const Rail& rail) const;
};

/// True if Vault has not confirmed one of its secrets for too long.
bool has_lapsed_secret(const Rail& rail);
}  // namespace settled
