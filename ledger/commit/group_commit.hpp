// GROUP COMMIT: makes batches durable, one after the other, in the order in which they are handed in.
//
//   submit(batch)
//        |
//        +--> WAITING --+
//        |              +--> WRITING --+--> DURABLE --> next_durable() returns the batch
//        +--> AHEAD ----+              |
//                                      +--> REFUSED --> next_durable() throws;
//                                                       abandon_all() returns this batch and all behind it
//
//   WAITING   Nothing is written yet: the batch before is not durable, or the batch is small. next_durable()
//             writes a small batch itself, because that is faster than to wake another thread.
//   AHEAD     A second connection writes the batch's new rows while the first one commits the batch before.
//             They become visible only with their own COMMIT (docs/decisions/ledger-writer.md).
//   WRITING   The batch before is durable. The rest of the rows and COMMIT are on their way. The store waits
//             for a database that is away, and finds out what became of a COMMIT whose answer was lost.
//
// A batch is decided on the batches before it. So after a refused batch no later one is written.
//
// All functions are called from one thread, the ledger writer's.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "ledger/commit/request_batch.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <thread>
#include <vector>

namespace settled {

class GroupCommit {
 public:
  using Batch = std::unique_ptr<RequestBatch>;

  /// Called on another thread when a large batch has become durable or was refused.
  using OnWritten = std::function<void(std::int64_t number)>;

  /// `last`: number of the last durable batch. Without `on_written`, next_durable() writes all batches.
  GroupCommit(BatchStore& store, std::int64_t last, OnWritten on_written);

  /// Hands a batch in. At most two batches are written at a time, so this may have to wait for earlier ones.
  /// A large batch is on its way when this returns. So the caller can send the answers of earlier batches
  /// meanwhile.
  void submit(Batch batch);
  /// Is a batch of this size too small to go AHEAD of one that another thread writes? Then `on_written` will
  /// be called.
  bool would_wait(std::size_t size) const;
  /// Can next_durable() return, or write the batch itself, without waiting for another thread?
  bool next_is_ready() const;
  /// Returns the oldest batch as soon as it is durable. Throws what the store has thrown. Then nothing of the
  /// batch was written, and the caller must call abandon_all().
  /// REQUIRES: !empty().
  Batch next_durable();
  /// Gives up. Returns all batches that next_durable() has not returned, the oldest first, when no thread
  /// writes any more. Behind a refused batch none was written. Otherwise some may be durable.
  std::vector<Batch> abandon_all();

  bool empty() const { return commits_.empty(); }
  /// The batches that next_durable() has not returned yet, the oldest first.
  std::vector<const RequestBatch*> not_returned() const;
  /// Number of the last batch that next_durable() has returned.
  std::int64_t last() const { return last_; }

 private:
  struct Commit {
    Batch batch;
    std::shared_future<void> written;  // or what the store has thrown
    std::jthread thread;               // none: the first call that needs `written` writes the batch
  };
  static bool ready(const Commit& commit);
  /// Writes a batch when the one before is durable. `ahead`: its new rows before that.
  void write(const LedgerBatch& rows, std::shared_future<void> before, bool ahead);

  BatchStore& store_;
  std::int64_t last_;           // returned by next_durable()
  std::int64_t last_numbered_;  // handed in
  OnWritten on_written_;
  std::deque<Commit> commits_;  // the oldest first
};

}  // namespace settled
