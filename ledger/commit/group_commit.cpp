#include "ledger/commit/group_commit.hpp"

#include "telemetry/failpoint.hpp"

#include <system_error>
#include <utility>

namespace settled {
namespace {
/// A smaller batch is written before another thread would be awake.
constexpr std::size_t own_thread_from = 64;
/// From this size on, two connections keep both cores of a small server busy. With smaller batches there
/// would only be more commits.
constexpr std::size_t ahead_from = 512;
}  // namespace

GroupCommit::GroupCommit(BatchStore& store, std::int64_t last, OnWritten on_written)
    : store_(store), last_(last), last_numbered_(last), on_written_(std::move(on_written)) {}

bool GroupCommit::ready(const Commit& commit) {
  return commit.written.wait_for(std::chrono::seconds(0)) != std::future_status::timeout;
}

void GroupCommit::submit(Batch batch) {
  LedgerBatch& rows = batch->rows;
  const bool own_thread = on_written_ && batch->size() >= own_thread_from;
  bool ahead = false;
  std::shared_future<void> before;
  if (!commits_.empty()) {
    if (commits_.size() > 1) commits_[commits_.size() - 2].written.wait();
    const Commit& last = commits_.back();
    const int other_lane = 1 - last.batch->rows.lane;
    ahead = own_thread && batch->size() >= ahead_from && !ready(last) && store_.lane_ready(other_lane);
    if (ahead)
      rows.lane = other_lane;
    else
      last.written.wait();
    before = last.written;
  }
  if (!rows.empty()) rows.number = ++last_numbered_;
  Commit& commit = commits_.emplace_back();
  commit.batch = std::move(batch);
  const auto work = [this, &rows, before, ahead]() mutable { write(rows, std::move(before), ahead); };
  if (own_thread) {
    try {
      std::packaged_task<void()> task(work);
      auto written = task.get_future().share();
      commit.thread = std::jthread([this, task = std::move(task), number = rows.number]() mutable {
        task();
        on_written_(number);
      });
      commit.written = std::move(written);
      return;
    } catch (const std::system_error&) {
      // The machine has no thread for it. Then it is written like a small batch.
    }
  }
  commit.written = std::async(std::launch::deferred, work).share();
}

void GroupCommit::write(const LedgerBatch& rows, std::shared_future<void> before, bool ahead) {
  if (before.valid() && !ahead) before.get();
  if (!rows.opened.empty()) failpoint("before_commit1");
  if (!rows.changed.empty()) failpoint("before_commit2");
  if (ahead) {
    store_.write_ahead(rows);
    before.get();
  }
  if (!rows.empty()) store_.commit(rows);
}

bool GroupCommit::would_wait(std::size_t size) const {
  return size < ahead_from && !commits_.empty() && !ready(commits_.front());
}

bool GroupCommit::next_is_ready() const { return !commits_.empty() && ready(commits_.front()); }

GroupCommit::Batch GroupCommit::next_durable() {
  Commit& oldest = commits_.front();
  oldest.written.get();
  const LedgerBatch& rows = oldest.batch->rows;
  if (!rows.opened.empty()) failpoint("after_commit1_before_ack");
  if (!rows.changed.empty()) failpoint("after_commit2_before_event_read");
  if (!rows.empty()) last_ = rows.number;
  Batch batch = std::move(oldest.batch);
  commits_.pop_front();
  return batch;
}

std::vector<GroupCommit::Batch> GroupCommit::abandon_all() {
  std::vector<Batch> batches;
  for (Commit& commit : commits_) {
    if (commit.thread.joinable()) commit.thread.join();
    batches.push_back(std::move(commit.batch));
  }
  commits_.clear();
  return batches;
}

std::vector<const RequestBatch*> GroupCommit::not_returned() const {
  std::vector<const RequestBatch*> batches;
  for (const Commit& commit : commits_) batches.push_back(commit.batch.get());
  return batches;
}
}  // namespace settled
