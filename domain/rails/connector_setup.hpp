// How a connector is set up, as people may see it. It has no secret.
#pragma once

#include "text/text.hpp"
#include "text/time.hpp"

#include <array>
#include <vector>

namespace settled {

enum class ConnectorStatus : std::uint8_t {
  active,
  draining,  // it takes no new order, and ends those that it has
  testing,   // the same, and it leads to a test system: it may be certified
};
inline constexpr std::array connector_statuses{ConnectorStatus::active, ConnectorStatus::draining,
                                               ConnectorStatus::testing};
constexpr std::string_view to_string(ConnectorStatus status) {
  return std::array<std::string_view, 3>{"active", "draining", "testing"}.at(
      static_cast<std::size_t>(status));
}

enum class ConnectorSource : std::uint8_t { file, record, sandbox };
constexpr std::string_view to_string(ConnectorSource source) {
  return std::array<std::string_view, 3>{"file", "record", "sandbox"}.at(static_cast<std::size_t>(source));
}

struct SecretInUse {
  std::string setting, reference;
  Micros made_at = 0;  // 0: not known
  Micros ends_at = 0;  // 0: it does not end
  bool operator==(const SecretInUse&) const = default;
};

struct ConnectorSetup {
  ConnectorSource source = ConnectorSource::file;
  std::int64_t version = 0;  // of its record
  ConnectorStatus status = ConnectorStatus::active;
  int priority = 0;
  std::string settings = "{}";  // JSON, as a record takes them
  std::vector<SecretInUse> secrets = {};
  Text trouble = {};                      // why its newest settings or secrets are not in use
  std::vector<std::string> carries = {};  // carried_by
};
}  // namespace settled
