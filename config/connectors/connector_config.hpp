// The settings of one connector, from settled.toml or from a record.
#pragma once
#include "config/connectors/connector_schema.hpp"
#include "domain/rails/connector_setup.hpp"
#include "domain/refusal.hpp"

#include <any>
#include <chrono>

namespace settled {

/// The priority of a connector that names none, and the place of one with the priority 0.
inline constexpr int usual_priority = 100;

/// `connector_settings` says what each value means.
struct ConnectorConfig {
  std::string name;
  std::string type;  // "rest_bank"; connectors/registry.cpp lists all
  /// The settings that only this type has, as the struct that its folder in connectors/ defines.
  std::any own;
  std::vector<std::string> banks{};
  std::vector<std::string> methods{"SWIFT", "SEPA", "LOCAL_ACH", "MOCK"};
  ConnectorStatus status = ConnectorStatus::active;
  int priority = usual_priority;
  std::chrono::milliseconds send_timeout{15'000};
  std::chrono::milliseconds inquiry_timeout{5'000};
  std::optional<std::chrono::milliseconds> not_found_final_after{};
  std::size_t in_flight_max = 256;
  std::size_t inquiries_per_s = 0;
  std::chrono::seconds health_every{60};
  Secret proxy{};
  std::string ca_file{};
  Secret client_certificate{}, client_key{};

  // Breakers. 0: as the program's.
  int failure_threshold = 0, success_threshold = 0, half_open_max_calls = 0, inquiry_failure_threshold = 0;
  std::chrono::milliseconds breaker_timeout{0}, inquiry_pause{0};

  // Retries.
  int max_attempts = 0;
  std::chrono::milliseconds initial_delay{250}, max_delay{10'000}, inquiry_initial_delay{0},
      inquiry_max_delay{0};
  double backoff_multiplier = 2;
  int jitter_percent = 10;
};

/// With the defaults of this type.
ConnectorConfig connector_of(const ConnectorSchema& type);

/// The settings of a connector of this type, in the order in which they are shown: those of all connectors,
/// and after `type` those that only this type has. Without a type (null): only the first.
std::vector<Setting<ConnectorConfig>> connector_settings(const std::vector<ConnectorSchema>& types,
                                                         const ConnectorSchema* type);
/// Null if there is no such type.
const ConnectorSchema* find_type(const std::vector<ConnectorSchema>& types, std::string_view name);

/// What is wrong with its values taken together, a sentence each.
std::vector<std::string> problems_of_connector(const ConnectorConfig& c,
                                               const std::vector<ConnectorSchema>& types,
                                               Environment environment);
}  // namespace settled
