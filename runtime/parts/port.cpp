#include "config/address.hpp"
#include "config/load.hpp"
#include "config/places.hpp"
#include "config/sign_in.hpp"
#include "rpc/gate.hpp"
#include "runtime/cluster/node.hpp"
#include "runtime/parts/parts.hpp"
#include "runtime/process/port_holder.hpp"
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
          .strict_for_people = has_production_rules(config.environment),
          .applications = oidc.applications};
}

std::vector<std::string> allowed_origins(const ServerConfig& server) {
  std::vector<std::string> origins;
  std::ranges::transform(server.cors_allowed_origins, std::back_inserter(origins), origin_from);
  return origins;
}

std::vector<ApiKey> configured_keys(const std::string& api_key, const std::string& approver_key) {
  std::vector<ApiKey> all{{.id = "default", .digest = sha256(api_key)}};
  if (!approver_key.empty()) all.push_back({.id = "approver", .digest = sha256(approver_key)});
  return all;
}

/// Runs on a thread of the port, so it must not wait. FIGURES has read the values of the database before.
std::string exposition(PartContext& context) {
  context.metrics.set(Gauge::queue_depth, context.front->pending());
  for (std::size_t i = 0; i < LogReaders::names.size(); ++i)
    context.metrics.set(LabelledGauge::reader_lag, LogReaders::names.at(i),
                        context.log_readers.lag_of(context.log_readers.get(i)));
  context.metrics.set(Gauge::nats_failing, !context.log_readers.get(LogReaders::nats).trouble.empty());
  if (context.process.certificate)
    context.metrics.certificate_ends(
        static_cast<double>(context.process.certificate->now().certificate.ends_at) / 1e6);
  if (context.node) context.metrics.cluster(context.node->figures());
  return context.owner.empty() ? context.metrics.expose_as_standby() : context.metrics.expose();
}
}  // namespace

void open_port(PartContext& context) {
  try {
    context.front->start(context.actors);
    context.process.own_url.set((context.process.certificate ? "https://" : "http://") +
                                port_address(context.config.server, context.front->port()));
  } catch (const std::system_error& e) {
    throw StartFailure(EX_UNAVAILABLE, why_no_port(context.config.server, e.code()));
  }
}

std::string open_grpc_port(PartContext& context) {
  ServerConfig server = context.config.server;
  if (!server.grpc_enabled) return {};
  if (!context.process.certificate && !server.grpc_plain_text && !is_this_machine(server.http_host))
    server.http_host = "127.0.0.1";
  rpc::ServerSettings settings{
      .address = port_address(server, server.grpc_port),
      .admits = access_to(server, nullptr).admits,
      .handle = std::bind_front(&PartContext::take, &context),
      .share_of = [&context](const Request& call) { return rpc::share_of(call, context.front->shared()); },
      .ask_readiness =
          [&context](const auto& tell) {
            if (context.node) return tell(context.node->view().serves);
            rpc::ask_readiness(context.front->shared(), tell);
          },
      .grace = context.port_grace()};
  if (context.node) settings.handle = std::bind_front(&Node::pass_on, context.node);
  if (context.process.certificate) settings.tls = [&context] { return context.process.certificate->texts(); };
  context.grpc = std::make_unique<rpc::Server>(settings);
  if (context.grpc->port() == 0) {
    const auto why = settings.address + " cannot be opened, or is taken by " + port_holder(server.grpc_port) +
                     ". Choose another with --grpc-port, or set server.grpc_enabled = false.";
    log_warning("grpc_closed", {{"why", why}});
    if (server.grpc_port_is_set) context.process.grpc_trouble.set(why);
    return {};
  }
  auto address = port_address(server, context.grpc->port());
  log_info("grpc", {{"address", address},
                    {"tls", context.process.certificate ? "on"
                            : server.grpc_plain_text    ? "off"
                                                        : "off: for this machine only"}});
  return address;
}

void make_front(PartContext& context) {
  const bool development = context.config.environment == Environment::development;
  // A configured key has no id. Its payment tokens must end when it is replaced.
  const auto token_secret =
      hmac_sha256_hex(context.process.secret_key,
                      "payment tokens\n" + context.process.api_key + '\n' + context.process.approver_key);
  FrontSettings settings{
      .host = context.config.server.http_host,
      .port = context.config.server.http_port,
      .threads = context.config.server.http_threads,
      .access = access_to(context.config.server, context.process.certificate.get()),
      .gate = {.keys = configured_keys(context.process.api_key, context.process.approver_key),
               .first_clients_are_persons = development,
               .metrics_open_on_loopback = development,
               .development = development,
               .environment = to_string(context.config.environment),
               .tokens = token_rules(context.process, token_secret),
               .connector_secrets = context.config.security.connector_secrets,
               .has_tls = context.process.certificate != nullptr},
      .allowed_origins = allowed_origins(context.config.server),
      .pages_folder = pages_folder(context.process.program_dir),
      .upload_folder = context.config.storage.data_dir,
      .metrics_text = [&context] { return exposition(context); },
      .on_request =
          [&context](const RequestSeen& seen) {
            context.metrics.http_request(seen.route, seen.method, seen.status,
                                         std::chrono::duration<double>(seen.took).count());
            if (seen.status == 503) context.metrics.shed();
            if (context.process.traces) context.process.traces->answered(seen);
            if (seen.status == 500)
              log_error("request_failed", {{"route", seen.route}, {"trace_id", seen.trace_id}});
          },
      .on_slowest_stream =
          [&context](std::optional<std::int64_t> after) {
            context.log_readers.set(LogReaders::streams, {after});
          },
      .supervise =
          [&context](const std::function<caf::actor()>& spawn) {
            return context.supervision.start_with(ActorKind::front,
                                                  [spawn](caf::actor_system&) { return spawn(); });
          },
      .now = context.clock,
      .sign_in = context.process.sign_in};
  if (context.node) {
    settings.pass_on = std::bind_front(&Node::pass_on, context.node);
    settings.knows_all_keys = std::bind_front(&Node::knows_all_keys, context.node);
  }
  context.metrics.set(Gauge::queue_limit, settings.front_limits.pending_max);
  context.front = std::make_shared<Front>(context.supervision.system(), std::move(settings));
}

}  // namespace settled
