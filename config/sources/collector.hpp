// The settings of the collector for traces. Their variables are OpenTelemetry's own, and are often set for
// all containers of a cluster. So a value that we cannot use is a warning, and `settled` runs without traces.
#pragma once
#include "config/config.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// Why no traces can be sent with these settings. Empty: they can, or none are wanted.
std::string problem_of_collector(const TelemetryConfig& telemetry, Environment environment);

/// "api-key=a%20b,team=pay" becomes "api-key: a b" and "team: pay". Nothing: the text has another form.
std::optional<std::vector<std::string>> collector_headers_from(std::string_view text);

}  // namespace settled
