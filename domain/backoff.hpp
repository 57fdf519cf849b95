// How long to wait before the next try. Each wait is a multiple of the last one, up to a limit. A random part
// is added or subtracted, so that many components that failed together do not all retry together.
#pragma once
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace settled {

struct BackoffSettings {
  std::chrono::milliseconds initial{1'000};
  double multiplier = 2;
  std::chrono::milliseconds max{30'000};  // the longest wait, random part included
  int jitter_percent = 10;                // the random part: the wait varies by ± this share
  /// All errors in these settings, one sentence each.
  std::vector<std::string> problems() const;
};

/// The wait after failure number `failures`, counted from 1. `random` is any 64 random bits.
std::chrono::milliseconds backoff(const BackoffSettings& settings, int failures, std::uint64_t random);

}  // namespace settled
