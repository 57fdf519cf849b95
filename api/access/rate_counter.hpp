// Counts requests against their limits, in memory: a token bucket for each name.
#pragma once
#include "domain/access/rate_limit.hpp"

#include <chrono>
#include <mutex>

namespace settled {

struct RateCount {
  RequestRate rate;
  bool allowed = true;
  std::int64_t left = 0;
  int next_in_s = 0;  // until one more is allowed
};

/// Thread-safe.
class RateCounter {
 public:
  using Instant = std::chrono::steady_clock::time_point;

  /// Strangers may choose the names. Those beyond `names_max` share one bucket.
  explicit RateCounter(std::size_t names_max = 100'000) : names_max_(names_max) {}

  /// A request that is not allowed uses nothing up. With another rate, a name begins anew.
  RateCount count(const std::string& name, RequestRate rate, Instant now);

 private:
  struct Bucket {
    RequestRate rate;
    Instant full_at;
  };
  Bucket& bucket_of(const std::string& name, Instant now);

  const std::size_t names_max_;
  std::mutex mutex_;
  std::unordered_map<std::string, Bucket> buckets_;
  Bucket shared_;
  Instant tidied_at_, latest_;
};
}  // namespace settled
