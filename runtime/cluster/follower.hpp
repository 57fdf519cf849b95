// Keeps a node able to answer by itself: it follows keys, sessions, webhooks and the quarantine in the
// database, and watches the replica.
#pragma once
#include "cluster/wire.hpp"
#include "runtime/process/process.hpp"
#include "storage/cluster/pg_follower.hpp"

#include <thread>

namespace settled {

/// Thread-safe.
class Follower {
 public:
  Follower(Process& process, std::function<void(const Records&)> on_records)
      : process_(process), on_records_(std::move(on_records)) {}
  void start();
  /// Stores the last changes of sessions. After it, `on_records` is not called.
  void stop();
  /// A new owner's events count only after the database was compared with those of the one before. Otherwise
  /// they would cover up a loss.
  void heard(const wire::Heartbeat& owner);

  /// Empty before the first look.
  std::string installation() const { return installation_.get(); }
  /// A key that was revoked a second ago is known as that.
  bool keys_are_current() const;
  /// Also true without a replica.
  bool replica_is_current() const;
  std::int64_t lag() const { return lag_; }
  /// A restore has brought back a key or an identity that this node knows as revoked.
  bool knows_lost_revocations() const { return lost_revocations_; }

 private:
  struct Seen {
    PgFollower::Head head;
    Micros at = 0;  // of the steady clock, before it was read; 0: never
  };

  void follow_primary();
  void share_sessions();
  void follow_replica();
  bool is_within(Micros at, std::chrono::milliseconds age) const {
    return at != 0 && steady_() - at < micros(age);
  }
  /// After an error, the step gets a new session.
  static std::jthread keep_following(const char* what, std::unique_ptr<PgFollower>& session,
                                     std::function<void()> step);

  Process& process_;
  const std::function<void(const Records&)> on_records_;
  const Clock steady_ = steady_clock();
  SharedText installation_;
  SharedValue<Seen> primary_seen_;
  std::atomic<Micros> keys_at_{0}, replica_at_{0};
  std::atomic<std::int64_t> lag_{0}, term_heard_{0}, term_compared_{0};
  std::atomic<bool> lost_revocations_{false};
  // Each for one of the threads.
  std::unique_ptr<PgFollower> primary_, replica_;
  Seen awaited_;  // at the replica
  std::jthread primary_thread_, replica_thread_;
};
}  // namespace settled
