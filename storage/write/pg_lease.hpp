// The lease of a ledger writer: an advisory lock, which ends with its session.
//
// One address can lead to several servers, for example during a failover, and each server has locks and rows
// of its own. The session that holds the lease also looks up what was paid before. If it were on another
// server than the commits, it would miss payments, and they would be made again. Two rules prevent this:
//
// - A session commits only after it has seen, on its own server, that the present holder has the lock.
// - A new holder answers look-ups only if its server has the last commit.
//
// A session never changes its server, so neither rule costs anything while all sessions stand.
#pragma once
#include "storage/write/pg_session.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <mutex>
#include <string>

namespace settled {

/// Thread-safe. REQUIRES: the caller holds the mutex of each session that it passes.
class PgLease {
 public:
  explicit PgLease(int writer) : writer_(writer) {}

  /// Makes this session the holder. Throws Fenced if another session keeps the lock.
  void wait_for(PgConnection& db, std::chrono::milliseconds patience,
                const std::function<bool()>& keep_waiting);
  /// Call before the holder's session is ended on purpose. No session is proved until there is a new holder.
  void forget_holder();
  /// True if the holder is on the server of this session.
  bool prove(PgSession& lane);
  /// Call when a batch is known to be durable on the server of this session.
  void committed(std::int64_t batch, const PgSession& lane);
  /// Throws Fenced if the server of the holder's session lacks a commit.
  void expect_all_commits(PgConnection& holder);

 private:
  bool take(PgConnection& db);
  /// The session that has the lock on the server of `db`: its process, and when that server started. Empty:
  /// there is none.
  std::string holder_seen_by(PgConnection& db) const;

  const int writer_;
  std::mutex mutex_;
  std::string holder_;
  std::int64_t last_batch_ = 0;
  std::string last_batch_beside_;  // the holder that was proved to be on the server of that commit
};

}  // namespace settled
