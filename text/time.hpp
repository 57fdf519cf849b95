// Times as text. The whole program uses Micros for a moment in time.
#pragma once
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Microseconds since 1970, UTC. 0 means that it has not happened.
using Micros = std::int64_t;
inline constexpr Micros one_second = 1'000'000, one_hour = 3'600 * one_second, one_day = 24 * one_hour,
                        one_week = 7 * one_day;
constexpr Micros micros(std::chrono::microseconds time) { return time.count(); }
/// The machine's time. What decides about money takes a Clock (domain/clock.hpp), which a test can move.
Micros wall_time();
/// From now on that time is behind by what stands there (telemetry/demo_clock.hpp). REQUIRES: there is only
/// one thread.
void keep_wall_time_behind(Micros& by);

/// "2026-11-21T10:02:31.000000Z" (RFC 3339).
std::string rfc3339(Micros at);
/// "10:02:31 UTC", for sentences.
std::string clock_time(Micros at);
/// "08:30" is 510 minutes after midnight.
std::optional<int> minutes_from(std::string_view text);
/// Reads "2026-12-17", "2026-12-17T06:20" or a longer RFC 3339 time. Without an offset it is UTC.
std::optional<Micros> time_from(std::string_view text);

}  // namespace settled
