#include "config/sources/collector.hpp"

#include "config/address.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/plain_text.hpp"

#include <algorithm>
#include <cstdint>

namespace settled {
namespace {
/// Decodes "%20". Nothing: a header cannot carry the value.
std::optional<std::string> header_value_from(std::string_view encoded) {
  std::string value;
  for (std::size_t i = 0; i < encoded.size(); ++i) {
    auto byte = static_cast<std::uint8_t>(encoded[i]);
    if (byte == '%') {
      if (!read_hex(encoded.substr(i + 1, 2), {&byte, 1})) return std::nullopt;
      i += 2;
    }
    if (byte < ' ' || byte > '~') return std::nullopt;
    value += static_cast<char>(byte);
  }
  return value;
}

/// Traces have ids of payments and names of clients, so they go further only encrypted.
bool may_get_plain_http(std::string_view host, Environment environment) {
  return has_production_rules(environment) ? is_this_machine(host) : is_near(host);
}
}  // namespace

std::string problem_of_collector(const TelemetryConfig& telemetry, Environment environment) {
  const std::string& url = telemetry.otlp_endpoint;
  if (url.empty()) return {};
  if (url.find('@') != std::string::npos)
    return "telemetry.otlp_endpoint has an @, so no traces are sent. Put the collector's key into "
           "OTEL_EXPORTER_OTLP_HEADERS.";
  const auto host = host_in(url);
  if (host.empty() ||
      !(url.starts_with("https://") || (url.starts_with("http://") && may_get_plain_http(host, environment))))
    return "telemetry.otlp_endpoint = \"" + url +
           "\" is neither https:// nor http:// to this machine. Write https://…, or run a collector here and "
           "write http://127.0.0.1:4318.";
  if (!collector_headers_from(telemetry.otlp_headers.reveal()))
    return "telemetry.otlp_headers (" + telemetry.otlp_headers.reference() +
           ") cannot be read. Write name=value,name=value in ASCII, with %2C for a "
           "comma "
           "and %25 for %.";
  return {};
}

std::optional<std::vector<std::string>> collector_headers_from(std::string_view text) {
  std::vector<std::string> headers;
  while (!text.empty()) {
    const auto pair = text.substr(0, text.find(','));
    text.remove_prefix(std::min(pair.size() + 1, text.size()));
    const auto equals = pair.find('=');
    if (equals == std::string_view::npos) return std::nullopt;
    const auto name = without_outer_blanks(pair.substr(0, equals));
    const auto value = header_value_from(without_outer_blanks(pair.substr(equals + 1)));
    if (name.empty() || !visible_ascii(name) || name.find(':') != std::string_view::npos || !value)
      return std::nullopt;
    headers.push_back(std::string(name) + ": " + *value);
  }
  return headers;
}
}  // namespace settled
