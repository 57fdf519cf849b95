// Decides whether payments may be sent. It knows whether this process still owns the ledger, whether the
// ledger is correct, and whether it is older than what this node has seen. Reasons are sentences for
// operators. Several threads use it.
#pragma once
#include "domain/clock.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "messages/operating.hpp"
#include "runtime/high_water.hpp"
#include "runtime/records_seen.hpp"

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// A sentence that several threads set and read.
class Words {
 public:
  void set(std::string words) {
    const std::lock_guard lock(mutex_);
    words_ = std::move(words);
  }
  std::string get() const {
    const std::lock_guard lock(mutex_);
    return words_;
  }

 private:
  mutable std::mutex mutex_;
  std::string words_;
};

class BooksGuard {
 public:
  struct Told {
    /// Sends have stopped, or go on again.
    std::function<void(bool stopped)> on_sends_stopped = [](bool) {};
    /// This process must not use the ledger any more: it must end.
    std::function<void()> on_lost = [] {};
  };
  explicit BooksGuard(Told told) : told_(std::move(told)) {}

  /// Call at the start. If the database ends before the last event that this node has seen, or has another
  /// event in its place, it is an older copy, and the quarantine begins. `lift_quarantine` is the number of
  /// the quarantine that a person has checked.
  void look_for_older_books(const std::string& database_url, const std::filesystem::path& data_dir,
                            std::optional<std::int64_t> lift_quarantine);
  /// Call when the writer has taken over the ledger. Throws Fenced if the ledger is older than what this node
  /// has seen. The settlements in this process would not ask their banks before they send. After the next
  /// start they do, in quarantine.
  void took_over(const LedgerSnapshot& books);
  /// Call after each of our commits, with its last event.
  void saw(const SeenEvent& event) { high_water_->saw(event); }
  /// Call with the records of the ledger: after each takeover, and after each change.
  void saw(const Records& records) { records_seen_->saw(records); }
  /// REQUIRES: `look_for_older_books` has run.
  const RecordsSeen& records_seen() const { return *records_seen_; }
  /// Stops all sends and all restarts of actors, and ends the process.
  void lose(const std::string& why);
  bool lost() const { return !lost_.get().empty(); }
  bool quarantined() const { return !why_quarantined().empty(); }
  std::string why_quarantined() const { return quarantine_.get(); }

  /// Another program may have changed the ledger before this start. So nothing is sent before the first
  /// check.
  void wait_for_first_check() {
    first_check_.set("sends wait for the first check of the books after this start");
  }
  /// Takes the result of a check. While the ledger is wrong, nothing is sent.
  void checked(const InvariantReport& report);
  /// The ledger could not be checked for so long that sends must stop.
  void unchecked(const std::string& why);

  /// Why sends are stopped. Empty: payments are sent, or will be after the first check.
  std::string sends_stopped() const;
  /// Why no payment may go to a bank now, which includes the wait for the first check.
  std::string sends_held() const;
  std::string waits_for_first_check() const { return first_check_.get(); }

 private:
  /// The quarantine for an older ledger that ends with this event, at this time. 0: the time is not known.
  /// `unseen`: it is a restored copy that goes further than what this node has seen.
  Quarantine quarantine_of(std::int64_t last_event, Micros last_event_at = 0, bool unseen = false) const;

  Told told_;
  std::optional<std::int64_t> lift_quarantine_;  // the setting
  std::unique_ptr<HighWater> high_water_;
  std::unique_ptr<RecordsSeen> records_seen_;
  Words wrong_;        // how the ledger is wrong; empty: it is correct
  Words unchecked_;    // why it cannot be checked; empty: it can
  Words first_check_;  // why nothing is sent before the first check; empty: the check is over
  Words quarantine_;   // the reason; empty: there is no quarantine
  Words lost_;         // why the ledger is not ours any more; empty: it is
};

}  // namespace settled
