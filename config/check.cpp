// What must hold between values, and how problems are printed.
#include "config/address.hpp"
#include "config/cluster.hpp"
#include "config/load.hpp"
#include "config/schema.hpp"
#include "config/sign_in.hpp"
#include "config/sources/collector.hpp"
#include "security/tls.hpp"
#include "telemetry/failpoint.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/plain_text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <set>
#include <stdexcept>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

namespace settled {
namespace {

std::size_t shown_width(std::string_view utf8) {
  return static_cast<std::size_t>(std::count_if(
      utf8.begin(), utf8.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
}

void print_table(const std::vector<ConfigEntry>& entries, std::ostream& out) {
  std::vector<std::array<std::string, 4>> rows{{"key", "value", "source", "allowed"}};
  for (const auto& e : entries) rows.push_back({e.key, e.value, e.source, e.allowed});
  std::array<std::size_t, 4> width{};
  for (const auto& row : rows)
    for (std::size_t i = 0; i < row.size(); ++i) width[i] = std::max(width[i], shown_width(row[i]));
  for (const auto& row : rows) {
    for (std::size_t i = 0; i + 1 < row.size(); ++i)
      out << row[i] << std::string(width[i] - shown_width(row[i]) + 2, ' ');
    out << row.back() << '\n';
  }
}

/// 32 hexadecimal digits are 128 random bits.
constexpr std::size_t production_key_length_min = 32;

/// Why clients could not use this key, or should not.
std::string problem_of_key(const std::string& name, const Secret& key, Environment environment) {
  constexpr const char* remedy = " Make one with `openssl rand -hex 32`.";
  if (key.empty()) return {};
  if (!visible_ascii(key.reveal()))
    return name + " (" + key.reference() +
           ") holds a line feed, a blank or another character that no client can send in a header. Use "
           "visible ASCII." +
           remedy;
  if (has_production_rules(environment) && key.reveal().size() < production_key_length_min)
    return refused_in(environment, name + " (" + key.reference() + ") has fewer than " +
                                       std::to_string(production_key_length_min) +
                                       " characters and could be guessed." + remedy);
  return {};
}

std::vector<std::string> problems_of_hub(const HubConfig& hub, Environment environment) {
  std::vector<std::string> out;
  for (const auto& [name, url] :
       {std::pair("hub.base_url", hub.base_url), {"hub.ledger_url", hub.ledger_url}}) {
    if (url.empty()) continue;
    const bool plain = url.starts_with("http://");
    if (!plain && !url.starts_with("https://"))
      out.push_back(std::string(name) +
                    " does not begin with https:// (or http://). Write https://hub.example/v2.");
    if (plain && has_production_rules(environment))
      out.push_back(refused_in(environment,
                               std::string(name) + " reaches the hub by plain HTTP. Set it to https://…."));
  }
  return out;
}

void check_bucket(const std::string& section, const BucketConfig& store, Environment environment,
                  std::vector<std::string>& out) {
  const std::string& url = store.s3_url;
  if (url.empty()) return;
  if ((!url.starts_with("https://") && !url.starts_with("http://")) || url.find_first_of("@?# ") != url.npos)
    out.push_back(section + ".s3_url is not the address of a bucket. Write https://s3.example/BUCKET.");
  else if (url.starts_with("http://") && has_production_rules(environment))
    out.push_back(refused_in(environment, section + ".s3_url uses plain HTTP. Set it to https://…."));
  if (store.s3_access_key.empty() || store.s3_secret_key.empty())
    out.push_back(section + ".s3_url needs a key. Set " + section + ".s3_access_key and " + section +
                  ".s3_secret_key.");
}

void check_history(const Config& config, std::vector<std::string>& out) {
  const ArchiveConfig& archive = config.archive;
  check_bucket("archive", archive, config.environment, out);
  if (!archive.folder.empty() && !archive.s3_url.empty())
    out.emplace_back("archive.folder and archive.s3_url are both set. Choose one.");
  if (archive.after < std::chrono::days(35) && has_production_rules(config.environment))
    out.push_back(
        refused_in(config.environment,
                   "archive.after_days leaves no time for statements and returns. Set it to 35 or more."));
  if (std::min(archive.retain, archive.anonymous_after) < archive.after)
    out.emplace_back(
        "only what is archived can be purged. Set archive.after_days to at most archive.retain_days and "
        "archive.anonymous_after_days.");
  if (!config.history.today_is.empty() && !time_from(config.history.today_is))
    out.emplace_back("history.today_is is no day. Write it as 2026-12-31.");
  if (config.history.former_keys.find_first_not_of("0123456789abcdef, ") != std::string::npos)
    out.emplace_back(
        "history.former_keys takes public keys as `settlectl evidence key` prints them, not secrets.");
}

void check_vault(const Config& config, std::vector<std::string>& out) {
  const VaultSettings& vault = config.vault;
  if (!vault.database_credentials.empty() && (vault.address.empty() || config.database.url.empty()))
    out.emplace_back(
        "vault.database_credentials needs vault.address, and database.url with the host and the database.");
  if (config.storage.encrypt_files && vault.address.empty() && has_production_rules(config.environment))
    out.push_back(
        refused_in(config.environment, "storage.encrypt_files has no key without Vault. Set vault.address."));
  if (vault.cache_max < 2 * vault.refresh)
    out.emplace_back("vault.cache_max_s is less than twice vault.refresh_s. Raise it.");
}

bool is_address(const std::string& host) {
  in6_addr ignored{};
  return ::inet_pton(AF_INET, host.c_str(), &ignored) == 1 ||
         ::inet_pton(AF_INET6, host.c_str(), &ignored) == 1;
}

std::vector<std::string> problems_of_port(const ServerConfig& server) {
  std::vector<std::string> out;
  for (const auto& proxy : server.trusted_proxies)
    if (!is_network(proxy))
      out.push_back("server.trusted_proxies has \"" + proxy +
                    "\". Write an IP address, or a network such as \"10.1.0.0/16\".");
  for (const std::string& written : server.cors_allowed_origins)
    if (origin_from(written).empty())
      out.push_back("server.cors_allowed_origins (CORS_ALLOWED_ORIGINS) has \"" + written +
                    "\", which is no origin. Write scheme, host and port, such as http://localhost:3000.");
  const TlsFiles& tls = server.tls;
  if (tls.certificate.empty() && tls.key.empty() && tls.client_ca.empty()) return out;
  if (tls.certificate.empty() || tls.key.empty()) {
    out.emplace_back("TLS on the port needs both server.tls_certificate and server.tls_key. Set both.");
    return out;
  }
  try {
    server_identity(tls);
  } catch (const WrongTlsFile& wrong) {
    out.push_back(std::string("TLS on the port: ") + wrong.what());
  }
  return out;
}

void check_authorities(const std::string& setting, const std::string& file, std::vector<std::string>& out) {
  try {
    if (!file.empty()) certificates_in(file);
  } catch (const WrongTlsFile& wrong) {
    out.push_back(setting + ": " + wrong.what());
  }
}

}  // namespace

std::vector<std::string> problems(const Config& config, const std::vector<ConnectorSchema>& types) {
  auto out = problems_of_port(config.server);
  if (config.storage.data_dir.empty()) out.emplace_back("storage.data_dir is empty. Name a folder.");
  if (config.server.http_host.empty())
    out.emplace_back("server.http_host is empty. Write \"127.0.0.1\", or the address to be reached at.");
  else if (!is_address(config.server.http_host))
    out.push_back("server.http_host = \"" + config.server.http_host +
                  "\" is not an IP address. Write one of this machine's without brackets, such as "
                  "\"127.0.0.1\" or \"::1\"; \"0.0.0.0\" is all of them.");
  if (config.server.http_port != 0 && config.server.http_port == config.server.grpc_port)
    out.push_back("server.http_port and server.grpc_port are both " +
                  std::to_string(config.server.http_port) + ". Give each its own, or 0 for a free one.");
  for (auto& wrong : problems_of(config.nats)) out.push_back(std::move(wrong));
  for (auto& wrong : problems_of(config.mail)) out.push_back(std::move(wrong));
  if (config.settlement.inquiry_first > config.settlement.inquiry_max)
    out.emplace_back("settlement.inquiry_first_ms is greater than settlement.inquiry_max_ms.");
  for (const auto& wrong : AmountLimits{}.set(config.settlement.amount_limits))
    out.push_back("settlement.amount_limits: " + wrong.field + ": " + wrong.detail.in(Lang::en));
  if (!config.compliance.blocked_list.empty())
    if (std::ifstream in(config.compliance.blocked_list); !in)
      out.push_back("compliance.blocked_list = \"" + config.compliance.blocked_list +
                    "\" cannot be read. Name a file of lines: name; reason; source.");
  for (const auto& wrong :
       {problem_of_key("security.api_key", config.security.api_key, config.environment),
        problem_of_key("security.approver_key", config.security.approver_key, config.environment),
        problem_of_key("security.secret_key", config.security.secret_key, config.environment)})
    if (!wrong.empty()) out.push_back(wrong);
  if (!config.security.api_key.empty() &&
      config.security.api_key.reveal() == config.security.approver_key.reveal())
    out.emplace_back(
        "security.api_key and security.approver_key are the same: the approver needs a key of their own.");
  std::set<std::string> names;
  for (const auto& c : config.connectors) {
    auto who = "connector \"" + c.name + "\": ";
    if (c.name.empty() || c.name.size() > 64)
      out.emplace_back("a [[connector]] has no name. Give each a name of 1–64 characters.");
    else if (!names.insert(c.name).second)
      out.push_back(who + "the name is used twice. Give each its own.");
    if (config.sandbox.enabled && is_sandbox_connector(c.name))
      out.push_back(
          who + "a connector to the sandbox has this name. Choose another, or set sandbox.enabled=false.");
    if (c.name == "netting")
      out.push_back(who + "orders that were settled by netting have this name. Choose another.");
    for (auto& problem : problems_of_connector(c, types, config.environment))
      out.push_back(std::move(problem));
  }
  for (auto& wrong : problems_of_cluster(config)) out.push_back(std::move(wrong));
  check_history(config, out);
  check_bucket("statements", config.statements, config.environment, out);
  check_vault(config, out);
  if (const HsmSettings& hsm = config.hsm;
      hsm.module.empty() != hsm.token.empty() || hsm.module.empty() != hsm.pin.empty())
    out.emplace_back("an HSM needs hsm.module, hsm.token and hsm.pin. Set all three.");
  check_authorities("statements.s3_ca_file", config.statements.s3_ca_file, out);
  check_authorities("hub.ca_file", config.hub.ca_file, out);
  check_authorities("oidc.ca_file", config.oidc.ca_file, out);
  for (auto& wrong : problems_of_tokens(config)) out.push_back(std::move(wrong));
  for (auto& wrong : problems_of_hub(config.hub, config.environment)) out.push_back(std::move(wrong));
  if (auto wrong = problem_of_collector(config.telemetry, config.environment); !wrong.empty())
    out.push_back(std::move(wrong));
  if (auto wrong = failpoint_problem(config.failpoint); !wrong.empty()) out.push_back(std::move(wrong));
  if (has_production_rules(config.environment)) {
    const auto refuse = [&](const char* why) { out.push_back(refused_in(config.environment, why)); };
    if (!config.failpoint.empty()) refuse("FAILPOINT is set. Unset FAILPOINT.");
    if (config.security.api_key.empty())
      refuse(
          "no API key is configured. Set security.api_key to \"env:NAME\" or "
          "\"file:PATH\".");
    if (config.security.secret_key.empty())
      refuse(
          "SECRET_KEY is not set. "
          "Set it to what `openssl rand -hex 32` prints, and keep it.");
    if (config.sandbox.enabled) refuse("the sandbox is on. Set sandbox.enabled=false.");
  }
  return out;
}

int answer_command(const LoadedConfig& loaded, std::ostream& out, std::ostream& err) {
  const int refused = loaded.vault_away ? exit_unavailable : exit_config;
  auto causes = loaded.problems;
  causes.append_range(loaded.risks);
  switch (loaded.command) {
    case Command::help:
    case Command::version:
    case Command::init:
    case Command::failpoints:
    case Command::openapi:
      out << loaded.text << '\n';
      return 0;
    case Command::wrong_usage:
      err << loaded.text << '\n';
      return exit_usage;
    case Command::config_check:
      print_table(loaded.entries, out);
      for (const auto& note : loaded.notes) err << note << '\n';
      for (const auto& cause : causes) err << cause << '\n';
      if (causes.empty()) return 0;
      err << causes.size() << (causes.size() == 1 ? " problem" : " problems") << ": settled would not start ("
          << refused << ").\n";
      return refused;
    case Command::run:
      if (causes.empty()) return 0;
      err << setting::joined(causes, "\n") << " Not started (" << refused << ").\n";
      return refused;
  }
  return exit_usage;
}

Secret development_api_key(const std::string& data_dir, const std::string& name) {
  auto path = (std::filesystem::path(data_dir) / name).string();
  auto reference = "file:" + path;
  auto fail = [&](const char* what) -> Secret {
    throw std::runtime_error(std::string("cannot ") + what + " " + path + ": " + std::strerror(errno) + '.');
  };
  std::filesystem::create_directories(data_dir);
  std::string key;
  if (std::ifstream in(path); in && std::getline(in, key) && key.starts_with("sk_test_"))
    return {reference, key};
  std::array<unsigned char, 24> random{};
  if (::getrandom(random.data(), random.size(), 0) != static_cast<ssize_t>(random.size()))
    return fail("get random bytes for");
  key = "sk_test_" + hex_of(random);
  // Written to a new file and renamed, so that a crash leaves no half key. O_EXCL refuses to follow a link.
  auto fresh = path + ".new";
  ::unlink(fresh.c_str());
  int fd = ::open(fresh.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0) return fail("write");
  auto line = key + "\n";
  bool good = ::write(fd, line.data(), line.size()) == static_cast<ssize_t>(line.size()) && ::fsync(fd) == 0;
  ::close(fd);
  if (!good || ::rename(fresh.c_str(), path.c_str()) != 0) return fail("write");
  return {reference, key};
}

}  // namespace settled
