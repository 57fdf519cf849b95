// How far each reader of the event log is behind its end, for health and the metrics.
#pragma once
#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Thread-safe.
class LogReaders {
 public:
  /// Of webhooks and of streams, the slowest one counts.
  enum Reader : std::uint8_t { nats, webhooks, streams };
  static constexpr std::array<std::string_view, 3> names{"nats", "webhooks", "streams"};

  struct Place {
    std::optional<std::int64_t> after = {};  // its last event. Nothing: there is no such reader
    std::string slowest = {};                // its id
    std::string trouble = {};
  };

  void log_ends_at(std::int64_t event) { end_ = event; }
  std::int64_t end_of_log() const { return end_; }
  std::int64_t lag_of(const Place& place) const {
    return place.after ? std::max<std::int64_t>(0, end_ - *place.after) : 0;
  }

  void set(Reader reader, Place place) {
    const std::lock_guard lock(mutex_);
    places_.at(reader) = std::move(place);
  }
  /// `reader` is an index of `names`.
  Place get(std::size_t reader) const {
    const std::lock_guard lock(mutex_);
    return places_.at(reader);
  }

 private:
  std::atomic<std::int64_t> end_{0};
  // The threads of the port read it for the metrics, and must not wait for an actor.
  mutable std::mutex mutex_;
  std::array<Place, names.size()> places_;
};
}  // namespace settled
