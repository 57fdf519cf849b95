#include "config/address.hpp"
#include "config/load.hpp"
#include "config/places.hpp"
#include "config/sign_in.hpp"
#include "rpc/gate.hpp"
#include "runtime/cluster/node.hpp"
#include "runtime/process/port_holder.hpp"
#include "runtime/system_impl.hpp"
#include "security/digest.hpp"
#include "security/hmac.hpp"
#include "telemetry/log.hpp"

#include <filesystem>

namespace settled {
namespace {
PortAccess access_to(const ServerConfig& server, const PortCertificate* certificate) {
  PortAccess access;
  if (certificate) access.tls = [certificate] { return certificate->now().context; };
  if (server.trusted_proxies.empty()) return access;
  auto proxies = server.trusted_proxies;
  proxies.insert(proxies.end(), {"127.0.0.0/8", "::1"});  // this machine
  access.admits = [proxies](const std::string& peer) {
    return std::ranges::any_of(proxies, [&](const auto& proxy) { return is_in_network(peer, proxy); });
  };
  return access;
}

/// A build has its pages beside the program.
std::filesystem::path pages_folder(const std::filesystem::path& programs) {
  const auto installed = share_folder(programs) / "pages";
  return std::filesystem::exists(installed) ? installed : programs / "pages";
}

TokenRules token_rules(const Process& process, const std::string& own_secret) {
  const Config& config = process.config;
  const OidcConfig& oidc = config.oidc;
  return {.shared_secret = config.jwt.enabled ? config.jwt.secret : Secret(),
          .shared_audience = config.jwt.audience,
          .provider = process.identity_provider,
          .names = {oidc.issuer, oidc.audience, oidc.client_id, oidc.redirect_uri},
          .own_secret = own_secret,
          .strict_for_people = controls_by_effect(config),
          .applications = oidc.applications};
}

std::vector<std::string> allowed_origins(const ServerConfig& server) {
  std::vector<std::string> origins;
  for (const std::string& written : server.cors_allowed_origins)
    if (auto origin = origin_from(written); !origin.empty()) origins.push_back(std::move(origin));
  return origins;
}

std::vector<ApiKey> configured_keys(const std::string& api_key, const std::string& approver_key) {
  std::vector<ApiKey> all{{.id = "default", .digest = sha256(api_key)}};
  if (!approver_key.empty()) all.push_back({.id = "approver", .digest = sha256(approver_key)});
  return all;
}
}  // namespace

void System::Impl::take(Request request, Responder responder) {
  request.grpc ? rpc::take_call(request, responder, front->shared())
               : front->take(std::move(request), std::move(responder));
}

void System::Impl::open_port(FrontActors asked) {
  try {
    front->start(std::move(asked));
    process.own_url.set((process.certificate ? "https://" : "http://") +
                        port_address(config.server, front->port()));
  } catch (const std::system_error& e) {
    throw StartFailure(EX_UNAVAILABLE, why_no_port(config.server, e.code()));
  }
}

std::string System::Impl::open_grpc_port() {
  ServerConfig server = config.server;
  if (!server.grpc_enabled) return {};
  if (!process.certificate && !server.grpc_plain_text && !is_this_machine(server.http_host))
    server.http_host = "127.0.0.1";
  rpc::ServerSettings settings{
      .address = port_address(server, server.grpc_port),
      .admits = access_to(server, nullptr).admits,
      .handle = std::bind_front(&Impl::take, this),
      .share_of = [this](const Request& call) { return rpc::share_of(call, front->shared()); },
      .ask_readiness =
          [this](const auto& tell) {
            node ? tell(node->view().serves) : rpc::ask_readiness(front->shared(), tell);
          },
      .grace = port_grace};
  if (node) settings.handle = std::bind_front(&Node::pass_on, node);
  if (process.certificate) settings.tls = [this] { return process.certificate->texts(); };
  grpc = std::make_unique<rpc::Server>(settings);
  if (grpc->port() == 0) {
    const auto why = settings.address + " cannot be opened, or is taken by " + port_holder(server.grpc_port) +
                     ". Choose another with --grpc-port, or set server.grpc_enabled = false.";
    log_warning("grpc_closed", {{"why", why}});
    if (server.grpc_port_is_set) process.grpc_trouble.set(why);
    return {};
  }
  auto address = port_address(server, grpc->port());
  log_info("grpc", {{"address", address},
                    {"tls", process.certificate      ? "on"
                            : server.grpc_plain_text ? "off"
                                                     : "off: for this machine only"}});
  return address;
}

void System::Impl::make_front() {
  const bool development = config.environment == Environment::development;
  // A configured key has no id. Its payment tokens must end when it is replaced.
  const auto token_secret =
      hmac_sha256_hex(process.secret_key, "payment tokens\n" + process.api_key + '\n' + process.approver_key);
  FrontSettings settings{
      .host = config.server.http_host,
      .port = config.server.http_port,
      .threads = config.server.http_threads,
      .access = access_to(config.server, process.certificate.get()),
      .gate = {.keys = configured_keys(process.api_key, process.approver_key),
               .first_clients_are_persons = development,
               .metrics_open_on_loopback = development,
               .development = development,
               .environment = to_string(config.environment),
               .tokens = token_rules(process, token_secret),
               .controls = config.security.controls,
               .of_keys = {controls_by_effect(config), config.environment == Environment::production},
               .connector_secrets = config.security.connector_secrets},
      .allowed_origins = allowed_origins(config.server),
      .pages_folder = pages_folder(process.program_dir),
      .upload_folder = config.storage.data_dir,
      .metrics_text = [this] { return exposition(); },
      .on_request =
          [this](const RequestSeen& seen) {
            metrics.http_request(seen.route, seen.method, seen.status,
                                 std::chrono::duration<double>(seen.took).count());
            if (seen.status == 503) metrics.shed();
            if (process.traces) process.traces->answered(seen);
            if (seen.status == 500)
              log_error("request_failed", {{"route", seen.route}, {"trace_id", seen.trace_id}});
          },
      .on_slowest_stream =
          [this](std::optional<std::int64_t> after) { log_readers.set(LogReaders::streams, {after}); },
      .supervise =
          [this](const std::function<caf::actor()>& spawn) {
            return supervised(ActorKind::front, [spawn](caf::event_based_actor*) { return spawn(); });
          },
      .now = clock,
      .sign_in = process.sign_in};
  if (node) {
    settings.pass_on = std::bind_front(&Node::pass_on, node);
    settings.knows_all_keys = std::bind_front(&Node::knows_all_keys, node);
  }
  metrics.queue_limit(settings.front_limits.pending_max);
  front = std::make_shared<Front>(*actors, std::move(settings));
}

std::string System::Impl::exposition() {
  metrics.queue_depth(front->pending());
  for (std::size_t i = 0; i < LogReaders::names.size(); ++i)
    metrics.reader_lag(LogReaders::names.at(i), log_readers.lag_of(log_readers.get(i)));
  metrics.nats_failing(!log_readers.get(LogReaders::nats).trouble.empty());
  if (process.certificate)
    metrics.certificate_ends(static_cast<double>(process.certificate->now().certificate.ends_at) / 1e6);
  if (node) metrics.cluster(node->figures());
  return owner.empty() ? metrics.expose_as_standby() : metrics.expose();
}

}  // namespace settled
