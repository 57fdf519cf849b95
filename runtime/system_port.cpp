#include "config/load.hpp"
#include "runtime/port_holder.hpp"
#include "runtime/system_impl.hpp"
#include "security/digest.hpp"
#include "telemetry/log.hpp"

#include <filesystem>

namespace settled {
namespace {
/// "127.0.0.1:8086", "[::1]:8086".
std::string address(const ServerConfig& server, std::uint16_t port) {
  const auto& host = server.http_host;
  return (host.find(':') == std::string::npos ? host : '[' + host + ']') + ':' + std::to_string(port);
}

std::string no_port(const ServerConfig& server, const std::error_code& why) {
  const auto at = address(server, server.http_port);
  if (why == std::errc::address_in_use)
    return at + " is taken by " + port_holder(server.http_port) + ". Stop it or use --http-port 0.";
  if (why == std::errc::permission_denied)
    return at + " may not be opened by this user. Use a port from 1024 on, such as --http-port 8086.";
  if (why == std::errc::address_not_available)
    return at + " cannot be opened: server.http_host is not an address of this machine.";
  return at + " cannot be opened: " + why.message() + ". Use another one, or --http-port 0.";
}

std::vector<ApiKey> configured_keys(const std::string& api_key, const std::string& approver_key) {
  std::vector<ApiKey> all{{.id = "default", .digest = sha256(api_key)}};
  if (!approver_key.empty()) all.push_back({.id = "approver", .digest = sha256(approver_key)});
  return all;
}
}  // namespace

void System::Impl::open_port() {
  hub = start_hub();
  try {
    front->start({intake_actor, ledger, reader, start_health(), scheduler_actor, searcher, start_bank_watch(),
                  hub, start_bulk(), start_supervisor()});
    own_url.set(http_url());
  } catch (const std::system_error& e) {
    throw StartFailure(exit_unavailable, no_port(config.server, e.code()));
  }
}

void System::Impl::make_front() {
  const bool development = config.environment == Environment::development;
  const auto kept_in_folder = [this](const char* name) {
    try {
      return development_api_key(config.storage.data_dir, name).reveal();
    } catch (const std::runtime_error& e) {
      throw StartFailure(exit_cannot_create, e.what());
    }
  };
  api_key = config.security.api_key.empty() ? kept_in_folder("api_key") : config.security.api_key.reveal();
  approver_key = config.security.approver_key.reveal();
  if (approver_key.empty() && development) approver_key = kept_in_folder("approver_key");
  FrontSettings settings{
      .host = config.server.http_host,
      .port = config.server.http_port,
      .threads = config.server.http_threads,
      .gate = {.keys = configured_keys(api_key, approver_key),
               .first_clients_are_persons = development,
               .metrics_open_on_loopback = development,
               .development = development},
      .pages_folder = std::filesystem::path(program_dir) / "pages",
      .upload_folder = config.storage.data_dir,
      .metrics_text = [this] { return exposition(); },
      .on_request =
          [this](const RequestSeen& seen) {
            metrics.http_request(seen.route, seen.method, seen.status,
                                 std::chrono::duration<double>(seen.took).count());
            if (seen.status == 503 || seen.status == 429) metrics.shed();
            if (traces) traces->answered(seen);
            if (seen.status == 500)
              log_error("request_failed", {{"route", seen.route}, {"trace_id", seen.trace_id}});
          },
      .supervise =
          [this](const std::function<caf::actor()>& spawn) {
            return supervised(ActorKind::front, [spawn](caf::event_based_actor*) { return spawn(); });
          },
      .now = clock};
  metrics.queue_limit(settings.front_limits.tickets_max);
  front = std::make_unique<Front>(*actors, std::move(settings));
}

std::string System::Impl::exposition() {
  metrics.queue_depth(front->pending());
  return metrics.expose();
}

std::string System::Impl::http_url() const { return "http://" + address(config.server, front->port()); }
}  // namespace settled
