// The address of the database with its login. Copies share it, so all parts follow when the password rotates.
#pragma once
#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

namespace settled {
class SpareSessions;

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

  // What the sessions of this copy are for (storage/pg/pg_ownership.hpp).
  /// As in ledger_writers. The next owner of the ledger ends these sessions.
  std::string owner;
  /// A session opens only while `owner` has the ledger's epoch.
  bool fenced = false;
  /// A commit counts only if a synchronous standby has it.
  bool needs_standby = false;
  /// Sessions only read, and a standby may answer.
  bool replica = false;
  /// For pg_borrow. Without them, each piece of work opens a new session.
  std::weak_ptr<SpareSessions> spares;

 private:
  struct Shared {
    std::mutex mutex;
    std::string text;
    std::atomic<int> generation{0};
  };
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
};
}  // namespace settled
