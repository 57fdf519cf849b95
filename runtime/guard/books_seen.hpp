// What this node has seen of the ledger, as its owner or as a standby. If the database is older than that,
// the node begins a quarantine. It writes it into the database, so that it holds for all nodes.
#pragma once
#include "runtime/guard/high_water.hpp"
#include "runtime/recovery/payments_seen.hpp"
#include "runtime/recovery/records_seen.hpp"
#include "runtime/shared_value.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>

namespace settled {

/// Thread-safe.
class BooksSeen {
 public:
  /// `lift` is the number of the quarantine that a person has checked. `before_lift` runs before its end is
  /// recorded.
  BooksSeen(
      std::filesystem::path data_dir, std::optional<std::int64_t> lift, bool in_cluster,
      std::function<void()> before_lift = [] {})
      : data_dir_(std::move(data_dir)),
        lift_(lift),
        in_cluster_(in_cluster),
        before_lift_(std::move(before_lift)) {}

  /// If the database ends before the last event that this node has seen, or has another event in its place,
  /// it is an older copy. So it may be on a new timeline, unless a node vouches for its last event. Only the
  /// first look of a process can lift a quarantine. Throws what libpqxx throws.
  Installation look_at(const std::string& database_url);
  /// As of the last look. Empty: there is no quarantine.
  std::string why_quarantined() const { return quarantine_.get(); }
  /// This process has ended one.
  bool has_lifted() const { return has_lifted_; }

  SeenEvent last_event() const;
  /// REQUIRES: the event was acknowledged. What a reader finds in the database may still be lost in a
  /// failover.
  void saw(const SeenEvent& event);
  /// For the end of a ledger that the writer has taken over. Returns why it is an older copy; empty: it is
  /// none.
  std::string took_over(const SeenEvent& end);
  /// REQUIRES: there was a look.
  std::shared_ptr<RecordsSeen> records() const { return records_.get(); }
  std::shared_ptr<PaymentsSeen> payments() const { return payments_.get(); }

 private:
  std::optional<Installation> try_to_look(const std::string& database_url);
  /// What shows that the database is an older copy; empty: nothing does.
  std::string sign_of_restore(const std::string& database_url, const Installation& books,
                              const SeenEvent& seen) const;
  /// Returns true if the database is on a new timeline, and this node cannot tell whether it lacks commits.
  bool lacks_a_witness(const Installation& books, const SeenEvent& seen) const;
  /// Pauses and returns true while another node of the cluster may still vouch for a new timeline.
  bool waits_for_a_witness();
  Quarantine quarantine_of(const std::string& sign, std::int64_t last_event, Micros last_event_at = 0) const;
  void tell_lost_payments(const std::string& database_url, std::int64_t era) const;
  /// Returns true if it has changed the quarantine.
  bool apply_lift(std::optional<Quarantine>& stands, bool just_begun) const;
  /// A lift accepts the seals as they are. So the database alone does not say whether it was used before.
  std::optional<std::int64_t> lift_of_last_start() const;
  void remember_lift() const;

  const std::filesystem::path data_dir_;
  const std::optional<std::int64_t> lift_;
  const bool in_cluster_;
  const std::function<void()> before_lift_;
  std::mutex looking_;
  std::string installation_;                                          // guarded by it
  std::optional<std::chrono::steady_clock::time_point> witness_due_;  // guarded by it
  SharedValue<std::shared_ptr<HighWater>> high_water_;
  SharedValue<std::shared_ptr<RecordsSeen>> records_;
  SharedValue<std::shared_ptr<PaymentsSeen>> payments_;
  SharedText quarantine_;
  std::atomic<bool> has_lifted_ = false;
};
}  // namespace settled
