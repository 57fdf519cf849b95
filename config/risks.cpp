#include "config/risks.hpp"

#include "config/address.hpp"
#include "config/database_tls.hpp"
#include "security/backups/unconfirmed_key.hpp"
#include "security/pgp_recipient.hpp"

namespace settled {
namespace {
bool is_one_private_address(const std::string& host) {
  return is_private(host) && !is_in_network(host, "0.0.0.0") && !is_in_network(host, "::");
}

void add_plain_text(const Config& config, const Variables& environment, std::vector<std::string>& out) {
  const ServerConfig& server = config.server;
  if (is_open_without_tls(server))
    out.push_back(
        "server.http_host = \"" + server.http_host +
        "\" can be reached from other machines without TLS, so keys and payments travel as plain text. Set "
        "server.tls_certificate and server.tls_key, or name the proxy that has TLS in "
        "server.trusted_proxies.");
  if (server.inbound_port != 0 && !is_one_private_address(server.inbound_host))
    out.push_back("server.inbound_host = \"" + server.inbound_host +
                  "\" opens a port that has no TLS and credits wallets. Write \"127.0.0.1\", or this "
                  "machine's address in a private network.");
  if (is_far_without_tls(config.nats) && !config.nats.plain_text)
    out.emplace_back(
        "nats.url (NATS_URL) leads to another machine without TLS, so events travel as plain text. Write "
        "tls://…. If you protect the way by other means, set nats.plain_text = true.");
  for (const auto& [name, url] :
       {std::pair("database.url", config.database.url), {"cluster.replica_url", config.cluster.replica.url}})
    if (auto unverified = problem_of_database_tls(url, environment); !unverified.empty())
      out.push_back(name + unverified);
}

void add_plain_copies(const StorageConfig& storage, std::vector<std::string>& out) {
  if (storage.encrypt_for.empty()) {
    if (!storage.accept_plain_copies)
      out.emplace_back(
          "backups and the archive would have names and account numbers as plain text. Make a key with "
          "`settlectl server backup-key make FILE`, and follow what it prints. If their disks are encrypted, "
          "or another program makes the backups, set storage.accept_plain_copies = true.");
    return;
  }
  try {
    const PgpRecipient usable(storage.encrypt_for);
  } catch (const SecurityError& unusable) {
    out.push_back(
        UnconfirmedKey::waiting_for(storage.encrypt_for)
            ? "the key for backups is not confirmed yet. Move its secret half off this machine, and "
              "run `settlectl server backup-key confirm COPY`. If you have no copy, make another key "
              "with `settlectl server backup-key make FILE`."
            : std::string("storage.encrypt_for: ") + unusable.what() + '.');
  }
}
}  // namespace

bool is_open_without_tls(const ServerConfig& server) {
  return !is_this_machine(server.http_host) && server.tls.certificate.empty() &&
         server.trusted_proxies.empty();
}

bool refuses_one_copy(const Config& config) {
  return config.environment == Environment::production && !config.cluster.enabled() &&
         config.cluster.replication == Replication::by_environment;
}

std::vector<std::string> risks(const Config& config, const Variables& environment) {
  std::vector<std::string> out;
  if (!has_production_rules(config.environment)) return out;
  add_plain_text(config, environment, out);
  if (config.environment == Environment::production) add_plain_copies(config.storage, out);
  // Only the database itself can say whether one of the operator's own has a standby.
  if (refuses_one_copy(config) && config.database.url.empty()) out.emplace_back(one_copy_refused);
  for (std::string& one : out) one = refused_in(config.environment, one);
  return out;
}

}  // namespace settled
