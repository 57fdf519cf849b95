// Keeps outside the database which event of the ledger this node has seen last. A database that ends before
// this event, or has another event in its place, is an older copy. Payments that were sent since then must
// not be sent again (docs/decisions/recovery.md).
#pragma once
#include "domain/digest.hpp"
#include "storage/installation.hpp"
#include "text/time.hpp"

#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace settled {

struct SeenEvent {
  std::int64_t number = 0;
  Digest hash{};         // zeros: not known
  std::int64_t era = 0;  // see Installation
  bool operator==(const SeenEvent&) const = default;
};

class HighWater {
 public:
  /// `books` is the installation's id. For another installation, it begins anew.
  HighWater(const std::filesystem::path& data_dir, std::string books);
  ~HighWater();
  HighWater(const HighWater&) = delete;
  HighWater& operator=(const HighWater&) = delete;

  /// Returns the id of the ledger that this data folder has seen, or an empty text.
  static std::string ledger_of(const std::filesystem::path& data_dir);

  /// The last event that this node has seen of this database, in this run or an earlier one. Number 0: none
  /// yet.
  SeenEvent seen() const;
  /// When the run before this one has noted its last event. 0: not known.
  Micros last_run_until() const { return last_run_until_; }
  /// When `seen` has last changed, in this run or an earlier one.
  Micros seen_at() const;
  /// Thread-safe. It is on the disk within half a second. An older event is ignored, and so is one of another
  /// era.
  void saw(const SeenEvent& event);
  /// The older database counts from now on. REQUIRES: its quarantine has begun.
  void go_back_to(const SeenEvent& event);

  /// A quarantine that the database does not have yet. It survives restarts.
  std::optional<Quarantine> quarantine() const;
  void begin_quarantine(const Quarantine& quarantine);
  void lift_quarantine();

 private:
  void keep();

  const std::filesystem::path file_, quarantine_file_;
  const std::string books_;
  // It outlives the actors of each term.
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  SeenEvent newest_, written_;
  Micros last_run_until_ = 0, seen_at_ = 0;
  bool ending_ = false;
  std::thread keeper_;
};

}  // namespace settled
