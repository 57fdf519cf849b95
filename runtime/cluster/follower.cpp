#include "runtime/cluster/follower.hpp"

#include "runtime/cluster/repeat.hpp"
#include "runtime/recovery/webhooks_ended.hpp"
#include "telemetry/log.hpp"

namespace settled {
using namespace std::chrono_literals;

void Follower::start() {
  primary_thread_ = keep_following("primary", primary_, [this] { follow_primary(); });
  if (process_.replica_url.replica)
    replica_thread_ = keep_following("replica", replica_, [this] { follow_replica(); });
}

void Follower::stop() {
  primary_thread_ = {};
  try {
    if (primary_) share_sessions();
  } catch (const std::exception& e) {
    log_warning("sessions_not_stored", {{"why", e.what()}});
  }
}

void Follower::heard(const wire::Heartbeat& owner) {
  term_heard_ = owner.term;
  if (owner.term == term_compared_) process_.books_seen.saw({owner.last_event, owner.last_hash, owner.era});
}

bool Follower::keys_are_current() const { return is_within(keys_at_, 900ms) && !lost_revocations_; }
bool Follower::replica_is_current() const {
  return !process_.replica_url.replica || is_within(replica_at_, 5s);
}

std::jthread Follower::keep_following(const char* what, std::unique_ptr<PgFollower>& session,
                                      std::function<void()> step) {
  return repeat(200ms, [what, &session, step = std::move(step), failures = 0]() mutable {
    try {
      if (session && session->outdated()) session.reset();
      step();
      failures = 0;
    } catch (const std::exception& e) {
      session.reset();
      // Not at once: a new database has no tables yet.
      if (++failures == 10) log_warning("node_cannot_read", {{"from", what}, {"why", e.what()}});
    }
  });
}

void Follower::follow_primary() {
  const bool fresh = !primary_;
  if (fresh) {
    process_.expect_fit_database();
    primary_ = std::make_unique<PgFollower>(process_.database_url);
  }
  const Micros began = steady_();
  const std::int64_t term = term_heard_;
  const auto head = primary_->head(), before = primary_seen_.get().head;
  // A new session may be with another server, and so with an older copy.
  if (fresh)
    installation_.set(process_.books_seen.look_at(process_.database_url.text()).id);
  else if (head.installation != before.installation || term != term_compared_)
    return primary_.reset();
  term_compared_ = term;
  if (const auto records =
          fresh || head.last_event != before.last_event ? primary_->records() : std::nullopt) {
    const auto seen = process_.books_seen.records();
    seen->saw(*records);
    lost_revocations_ =
        !seen->keys_that_came_back(*records).empty() || !seen->identities_that_came_back(*records).empty();
    on_records_(*records);
  }
  if (fresh || head.webhook_versions != before.webhook_versions)
    keep_webhooks_ended(process_.config.storage.data_dir, primary_->ended_webhooks());
  share_sessions();
  primary_seen_.set({head, began});
  keys_at_ = began;
}

void Follower::share_sessions() {
  process_.sign_in.sessions->share([this](const SessionChanges& changes) {
    return primary_->exchange(changes, process_.clock() - SessionTable::lasts_max);
  });
}

void Follower::follow_replica() {
  const auto newest = primary_seen_.get();
  if (newest.at == 0) return;
  if (!replica_) replica_ = std::make_unique<PgFollower>(process_.replica_url);
  const auto head = replica_->head();
  if (head.installation != newest.head.installation)
    throw std::runtime_error("cluster.replica_url does not lead to a copy of this ledger");
  lag_ = std::max<std::int64_t>(0, newest.head.last_event - head.last_event);
  if (lag_ == 0) awaited_ = newest;
  if (head.last_event >= awaited_.head.last_event) replica_at_ = std::exchange(awaited_, newest).at;
}
}  // namespace settled
