// The time zones of the system, from its package tzdata.
#pragma once
#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

namespace settled {

/// Returns local time minus UTC in an IANA time zone at a moment (seconds since 1970, UTC). Returns nullopt
/// for an unknown zone. The zones are read when the first one other than UTC is named, and are kept until the
/// process ends. So new zone data needs a restart. Thread-safe.
std::optional<std::chrono::seconds> system_zone_offset(std::string_view zone, std::int64_t utc_seconds);

}  // namespace settled
