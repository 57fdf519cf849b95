// A value that many threads read and one thread rarely replaces. Readers take no lock while it stays the
// same.
#pragma once
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <utility>

namespace settled {

template <class T>
class Published {
 public:
  explicit Published(T first) { set(std::move(first)); }

  /// Every read that begins after this has returned sees the new value.
  void set(T value) {
    auto next = std::make_shared<const T>(std::move(value));
    const std::lock_guard lock(mutex_);
    value_.swap(next);
    number_.store(++last_number, std::memory_order_release);
  }

  std::shared_ptr<const T> get() const {
    thread_local std::uint64_t number = 0;
    thread_local std::shared_ptr<const T> mine;
    if (number != number_.load(std::memory_order_acquire)) {
      const std::lock_guard lock(mutex_);
      mine = value_;
      number = number_.load(std::memory_order_relaxed);
    }
    return mine;
  }

 private:
  // Over all objects: a thread may read several of them, and one may be where another one was.
  static inline std::atomic<std::uint64_t> last_number{0};
  mutable std::mutex mutex_;
  std::shared_ptr<const T> value_;
  std::atomic<std::uint64_t> number_{0};
};

}  // namespace settled
