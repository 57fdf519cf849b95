#include "config/warnings.hpp"

#include "config/address.hpp"
#include "config/cluster.hpp"
#include "config/database_tls.hpp"
#include "config/schema.hpp"
#include "config/sign_in.hpp"
#include "config/sources/collector.hpp"

namespace settled {

bool is_open_without_tls(const ServerConfig& server) {
  return !is_this_machine(server.http_host) && server.tls.certificate.empty() &&
         server.trusted_proxies.empty();
}

std::vector<std::string> warnings(const Config& config, const std::vector<ConnectorSchema>&,
                                  const Variables& environment) {
  std::vector<std::string> out;
  const auto add = [&out](std::string warning) {
    if (!warning.empty()) out.push_back(std::move(warning));
  };
  add(warning_of_cluster(config.cluster));
  if (has_production_rules(config.environment)) {
    add(problem_of_database_tls(config.database.url, environment));
    if (auto plain = problem_of_database_tls(config.cluster.replica.url, environment); !plain.empty())
      add("This is about cluster.replica_url: " + plain);
    if (is_far_without_tls(config.nats))
      add("nats.url (NATS_URL) leads to another machine without TLS, so events travel as plain text. Write "
          "tls://….");
    if (is_open_without_tls(config.server))
      add("server.http_host = \"" + config.server.http_host +
          "\" can be reached from other machines without TLS, so keys and payments travel as plain text. Set "
          "server.tls_certificate and server.tls_key, or name the proxy that has TLS in "
          "server.trusted_proxies.");
  }
  for (const std::string& written : config.server.cors_allowed_origins)
    if (origin_from(written).empty())
      add("server.cors_allowed_origins (CORS_ALLOWED_ORIGINS) has \"" + written +
          "\", which is no origin and has no effect. Write scheme, host and port, such as "
          "http://localhost:3000.");
  add(problem_of_collector(config.telemetry, config.environment));
  return out;
}

}  // namespace settled
