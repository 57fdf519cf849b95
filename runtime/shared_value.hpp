// A value that several threads set and read.
#pragma once
#include <mutex>
#include <string>

namespace settled {

template <class Value>
class SharedValue {
 public:
  void set(Value value) {
    const std::lock_guard lock(mutex_);
    value_ = std::move(value);
  }
  Value get() const {
    const std::lock_guard lock(mutex_);
    return value_;
  }

 private:
  mutable std::mutex mutex_;
  Value value_{};
};

using SharedText = SharedValue<std::string>;
}  // namespace settled
