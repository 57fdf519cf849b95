#include "api/access/rate_counter.hpp"

#include <algorithm>

namespace settled {

RateCounter::Bucket& RateCounter::bucket_of(const std::string& name, Instant now) {
  if (const auto at = buckets_.find(name); at != buckets_.end()) return at->second;
  if (now - tidied_at_ >= std::chrono::seconds(10)) {
    std::erase_if(buckets_, [now](const auto& one) { return one.second.full_at <= now; });
    tidied_at_ = now;
  }
  return buckets_.size() < names_max_ ? buckets_[name] : shared_;
}

RateCount RateCounter::count(const std::string& name, RequestRate rate, Instant now) {
  using namespace std::chrono;
  const nanoseconds each = nanoseconds(seconds(rate.seconds)) / rate.requests, all = each * rate.requests;
  const std::lock_guard lock(mutex_);
  now = latest_ = std::max(now, latest_);  // threads come here in any order
  Bucket& bucket = bucket_of(name, now);
  if (bucket.rate != rate || bucket.full_at < now) bucket = {rate, now};
  const bool allowed = bucket.full_at + each <= now + all;
  if (allowed) bucket.full_at += each;
  const nanoseconds room = now + all - bucket.full_at;
  return {rate, allowed, room / each,
          static_cast<int>(std::chrono::ceil<seconds>(each - room % each).count())};
}
}  // namespace settled
