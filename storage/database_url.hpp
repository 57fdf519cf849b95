// The address of the database with its login. Copies share it, so all parts follow when the password rotates.
#pragma once
#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

namespace settled {

/// Thread-safe.
class DatabaseUrl {
 public:
  DatabaseUrl(const std::string& text = {}) { replace(text); }
  DatabaseUrl(const char* text) { replace(text); }

  std::string text() const {
    const std::lock_guard lock(shared_->mutex);
    return shared_->text;
  }
  /// Grows with each `replace`.
  int generation() const { return shared_->generation; }

  void replace(const std::string& text) {
    const std::lock_guard lock(shared_->mutex);
    shared_->text = text;
    ++shared_->generation;
  }

 private:
  struct Shared {
    std::mutex mutex;
    std::string text;
    std::atomic<int> generation{0};
  };
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
};
}  // namespace settled
