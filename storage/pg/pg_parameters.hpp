// Parameters of statements. What is zero in our types is null in the database.
#pragma once
#include "domain/ids.hpp"

#include <optional>
#include <string>

namespace settled {

/// The parameter with this number is a time in microseconds.
inline std::string time_param(int n) {
  return "to_timestamp(0) + nullif($" + std::to_string(n) + "::bigint, 0) * interval '1 microsecond'";
}

inline std::optional<std::string> or_null(const Uuid& id) {
  return id ? std::make_optional(to_string(id)) : std::nullopt;
}

}  // namespace settled
