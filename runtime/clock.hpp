// The real clock and the real ids.
#pragma once
#include "domain/clock.hpp"

#include <cstdint>

namespace settled {
Clock system_clock();
/// Microseconds that never go back and include the time in which the machine was suspended. Only differences
/// have a meaning. The same clock as BootClock.
Clock steady_clock();
/// UUIDs of version 7 from a cryptographic generator. They name their ledger (`ledger_of`). Each is larger
/// than the one before. Thread-safe.
Ids system_ids(std::uint8_t ledger = 0, Clock clock = system_clock());
/// 64 random bits for jitter. Thread-safe.
std::function<std::uint64_t()> system_chance();
}  // namespace settled
