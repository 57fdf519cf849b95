// Keeps the newest payments in the data folder (domain/recovery/seen_payment.hpp), one in each line. After
// a restore, the database learns from them what it has lost.
#pragma once
#include "domain/recovery/seen_payment.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <thread>

namespace settled {

struct PaymentsKept {
  std::uintmax_t bytes = 512 << 20;  // about two million payments
  std::chrono::hours time{35 * 24};
};

/// Thread-safe.
class PaymentsSeen {
 public:
  /// `books` is the installation's id. It reads nothing of another installation.
  PaymentsSeen(const std::filesystem::path& data_dir, std::string books, PaymentsKept kept = {});

  /// They survive the process at once, and a loss of power after half a second. A full disk must not stop the
  /// ledger writer, so a failure is only logged.
  void saw(std::vector<SeenPayment> payments, std::int64_t era, Micros lost_after);
  /// The oldest file first. A gap stands for those that were damaged, not written, or
  /// removed. Throws if a file cannot be read.
  void for_each(const std::function<void(const SeenPayment&)>& take) const;

  /// True if the database has learned what was lost before this era.
  bool has_told(std::int64_t era) const;
  void told(std::int64_t era) const;

 private:
  struct File;
  void append(const std::string& lines);
  void remove_oldest();
  std::vector<std::filesystem::path> files() const;
  void sync_until(const std::stop_token& stop);

  const std::filesystem::path folder_;
  const std::string books_;
  const PaymentsKept kept_;
  std::mutex mutex_;
  std::shared_ptr<File> file_;  // null: the next line begins one
  Micros gap_until_ = 0;        // not written yet
  bool has_failed_ = false;
  std::jthread syncer_{[this](const std::stop_token& stop) { sync_until(stop); }};
};

}  // namespace settled
