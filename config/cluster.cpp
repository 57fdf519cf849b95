#include "config/cluster.hpp"

#include "config/schema.hpp"
#include "security/digest.hpp"
#include "security/hmac.hpp"
#include "security/tls.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

#include <fstream>
#include <sstream>

namespace settled {
namespace {
/// By the beginning of its name. A new setting in one of these sections counts by itself.
bool is_for_money(std::string_view name) {
  const auto begins = [name](std::string_view begin) { return name.starts_with(begin); };
  constexpr std::array sections{"environment", "settlement.",         "limits.",
                                "hub.",        "security.",           "jwt.",
                                "oidc.issuer", "oidc.audience",       "sandbox.enabled",
                                "sandbox.url", "cluster.replication", "storage.encrypt_files"};
  constexpr std::array own{"settlement.lift_quarantine",
                           "settlement.shutdown_grace_s",
                           "settlement.max_",
                           "hub.token",
                           "hub.ca_file",
                           "security.controls"};
  return std::ranges::any_of(sections, begins) && std::ranges::none_of(own, begins);
}

/// Nodes compare only the names that both have. Version 0.5.0 has other defaults for two settings, so the
/// same file gives it other values. These two have names that it does not know.
std::string name_among_digests(const std::string& connector, const std::string& setting) {
  if (setting == "priority" || setting == "not_found_final_after_ms")
    return setting + " of connector." + connector;
  return "connector." + connector + '.' + setting;
}
}  // namespace

std::pair<std::string, std::uint16_t> host_and_port_of(const ClusterConfig& cluster) {
  const auto colon = cluster.address.rfind(':');
  if (colon == std::string::npos) return {};
  auto host = cluster.address.substr(0, colon);
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
  const auto port = setting::whole_number(cluster.address.substr(colon + 1)).value_or(0);
  return {host, port > 0 && port <= 65'535 ? port : 0};
}

std::vector<std::string> problems_of_cluster(const Config& config) {
  std::vector<std::string> out;
  const ClusterConfig& cluster = config.cluster;
  if (config.sandbox.url.empty() != config.sandbox.key.empty())
    out.emplace_back("a sandbox that runs already needs both sandbox.url and sandbox.key. Set both.");
  if (cluster.replication == Replication::provider && config.database.url.empty())
    out.emplace_back(
        "a private PostgreSQL has no provider. Set database.url, or remove cluster.replication.");
  if (!cluster.enabled()) {
    if (!cluster.replica.url.empty())
      out.emplace_back("cluster.replica_url has no effect without a cluster. Set cluster.address.");
    return out;
  }
  if (const auto [host, port] = host_and_port_of(cluster); port == 0 || host.empty() || host == "0.0.0.0" ||
                                                           host == "::" ||
                                                           host.find_first_of("/ ") != std::string::npos)
    out.push_back(
        "cluster.address = \"" + cluster.address +
        R"(" is not where other nodes can reach this one. Write a host and a port: "10.0.0.5:8087".)");
  if (config.database.url.empty())
    out.emplace_back("the nodes of a cluster share one database. Set database.url.");
  if (config.security.api_key.empty() || config.security.secret_key.empty())
    out.emplace_back(
        "the nodes of a cluster share their keys. Set security.api_key and security.secret_key.");
  if (config.sandbox.enabled && config.sandbox.url.empty())
    out.emplace_back(
        "with a sandbox of its own, each node would have another bank. Set sandbox.url and sandbox.key, or "
        "sandbox.enabled=false.");
  if (cluster.tls.certificate.empty() || cluster.tls.key.empty() || cluster.tls.client_ca.empty()) {
    out.emplace_back(
        "nodes talk only over mutual TLS. Set cluster.certificate, cluster.key and cluster.ca_file.");
    return out;
  }
  try {
    if (const auto why = why_peers_refuse(peer_identity(cluster.tls)); !why.empty())
      out.push_back("other nodes would refuse cluster.certificate: " + why +
                    ". Name the authority that has signed it in cluster.ca_file, or renew it.");
  } catch (const WrongTlsFile& wrong) {
    out.push_back(std::string("TLS between the nodes: ") + wrong.what());
  }
  return out;
}

bool needs_synchronous_standby(const Config& config) {
  const Replication request = config.cluster.replication;
  return request == Replication::synchronous ||
         (request == Replication::by_environment && config.cluster.enabled() &&
          has_production_rules(config.environment));
}

bool expects_standby(const Config& config) {
  const Replication request = config.cluster.replication;
  return request == Replication::synchronous ||
         (request == Replication::by_environment && has_production_rules(config.environment));
}

std::string digests_of_money_settings(const Config& config, const std::vector<ConnectorSchema>& types) {
  JsonObject digests;
  const auto add = [&](const std::string& name, const std::string& value) {
    digests.text(name, hex_of(sha256(name + '\n' + value)).substr(0, 12));
  };
  Config copy = config;
  for (const auto& key : config_settings())
    if (is_for_money(key.name))
      add(key.name, key.secret_in ? key.secret_in(copy).reveal() : key.show(config));
  std::ostringstream blocked;
  blocked << std::ifstream(config.compliance.blocked_list).rdbuf();
  add("compliance.blocked_list", blocked.str());
  std::string names;  // in their order, which decides the route
  for (const ConnectorConfig& connector : config.connectors) {
    if (config.sandbox.enabled && is_sandbox_connector(connector.name)) continue;
    names += connector.name + '\n';
    for (const auto& key : connector_settings(types, find_type(types, connector.type)))
      if (!key.secret && !key.name.ends_with("_file"))
        add(name_among_digests(connector.name, key.name), key.show(connector));
  }
  add("connectors", names);
  return digests.done();
}
}  // namespace settled
