// How far sealing is behind the ledger, and whether new orders must wait for it. It is no message, because
// the sealer blocks while the intake asks. Thread-safe.
#pragma once
#include <atomic>
#include <chrono>
#include <cstdint>

namespace settled {

class SealGap {
 public:
  using Time = std::chrono::steady_clock::time_point;
  /// With the orders that are under way by then, fewer than 30,000 events stay unsealed.
  static constexpr std::int64_t bound = 24'000;
  /// A sealer that is silent for so long may hang, and holds nothing back. A request waits twice as long.
  static constexpr std::chrono::seconds silence_max{5};

  void committed(std::int64_t seq) {
    if (last_ == 0) allowed_ = seq + bound;  // until the sealer has looked
    last_ = seq;
  }
  std::int64_t unsealed() const { return last_ - sealed_; }

  /// If sealing is still beyond the bound, as after a fault, orders get half of its pace.
  void sealed(std::int64_t seq, std::int64_t events, Time now) {
    sealed_ = seq;
    allowed_ = unsealed() < bound ? seq + bound : last_ + events / 2;
    sealer_is_well(now);
  }
  void sealer_is_well(Time now) { trusted_until_ = now + silence_max; }
  void sealer_has_stopped() { trusted_until_ = Time(); }

  bool holds_orders_back(Time now) const { return last_ >= allowed_ && now < trusted_until_.load(); }

 private:
  std::atomic<std::int64_t> last_{0}, sealed_{0}, allowed_{bound};
  std::atomic<Time> trusted_until_{};
};

}  // namespace settled
