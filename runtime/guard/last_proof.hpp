// Remembers when it was last proved that we own the ledger. A payment leaves within a few seconds after that,
// or not at all. Later, another process may have taken over the ledger, asked the bank, and sent the same
// payment.
#pragma once
#include "domain/clock.hpp"

#include <cstdint>
#include <mutex>

namespace settled {

/// Thread-safe.
class LastProof {
 public:
  /// A day before the steady clock began.
  static constexpr std::int64_t long_ago = -86'400'000'000;

  LastProof(Clock wall, Clock steady);
  /// Call when it is proved that we owned the ledger at some moment after `since`, a time of the steady
  /// clock.
  void renew(std::int64_t since);
  /// The `since` of the last proof. `long_ago` if there is none, or if the machine was suspended after it.
  std::int64_t at();
  bool stands() { return at() != long_ago; }
  /// True if this process has ever owned the ledger.
  bool ever() const;

 private:
  void notice_sleep();

  const Clock wall_, steady_;
  // It is asked just before the first byte leaves, on the thread of the HTTP client.
  mutable std::mutex mutex_;
  std::int64_t lead_;  // wall clock minus steady clock
  std::int64_t proven_ = long_ago, woke_ = long_ago;
};

}  // namespace settled
