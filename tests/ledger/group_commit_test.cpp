// The contract of GroupCommit, over a database that commits when the test says so.
#include "ledger/commit/group_commit.hpp"

#include <boost/test/unit_test.hpp>

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <stdexcept>

namespace settled {
BOOST_AUTO_TEST_SUITE(group_commit_test)
namespace {
using Numbers = std::vector<std::int64_t>;

class Database final : public BatchStore {
 public:
  std::int64_t refuses = 0;  // this batch

  void hold_commits() { held_ = true; }
  void let_commits_go() {
    held_ = false;
    held_.notify_all();
  }
  /// Returns when the new rows of this batch were written ahead.
  void await_rows_ahead(std::int64_t number) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return ahead_ == number; });
  }
  Numbers committed() {
    const std::lock_guard lock(mutex_);
    return committed_;
  }

  bool lane_ready(int) override { return true; }
  void write_ahead(const LedgerBatch& batch) override {
    const std::lock_guard lock(mutex_);
    ahead_ = batch.number;
    changed_.notify_all();
  }
  void commit(const LedgerBatch& batch) override {
    held_.wait(true);
    if (batch.number == refuses) throw std::runtime_error("refused");
    const std::lock_guard lock(mutex_);
    committed_.push_back(batch.number);
  }

 private:
  std::atomic<bool> held_ = false;
  std::mutex mutex_;
  std::condition_variable changed_;
  Numbers committed_;
  std::int64_t ahead_ = 0;
};

/// 1: written by next_durable(). 100: on a thread of its own. 600: its new rows are written ahead, too.
GroupCommit::Batch batch_of(std::size_t orders) {
  auto batch = std::make_unique<RequestBatch>();
  batch->rows.opened.resize(orders);
  if (orders > 0) batch->rows.events.emplace_back();
  return batch;
}

struct Committing {
  Database database;
  std::atomic<std::int64_t> written = 0;
  GroupCommit commits{database, 7, [this](std::int64_t number) {
                        written = number;
                        written.notify_all();
                      }};

  std::int64_t next() { return commits.next_durable()->rows.number; }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(the_group_commit, Committing)

BOOST_AUTO_TEST_CASE(batches_of_all_sizes_become_durable_in_the_order_in_which_they_are_handed_in) {
  Numbers returned;
  for (const std::size_t orders : {1, 100, 600, 600, 600, 1, 1, 100, 100, 600}) {
    commits.submit(batch_of(orders));
    while (commits.next_is_ready()) returned.push_back(next());
  }
  while (!commits.empty()) returned.push_back(next());
  BOOST_TEST(returned == (Numbers{8, 9, 10, 11, 12, 13, 14, 15, 16, 17}), boost::test_tools::per_element());
  BOOST_TEST(database.committed() == returned, boost::test_tools::per_element());
  BOOST_TEST(commits.last() == 17);
}

BOOST_AUTO_TEST_CASE(a_large_batch_is_written_while_the_caller_does_something_else) {
  database.hold_commits();
  commits.submit(batch_of(100));
  BOOST_TEST(!commits.next_is_ready());
  database.let_commits_go();
  written.wait(0);
  BOOST_TEST(written == 8);
  BOOST_TEST(commits.next_is_ready());
  BOOST_TEST(next() == 8);
}

BOOST_AUTO_TEST_CASE(a_batch_would_wait_only_for_a_commit_that_reports_its_end) {
  BOOST_TEST(!commits.would_wait(100));
  commits.submit(batch_of(1));
  BOOST_TEST(!commits.would_wait(100));
  next();
  database.hold_commits();
  commits.submit(batch_of(100));
  BOOST_TEST(commits.would_wait(100));
  BOOST_TEST(!commits.would_wait(600));
  database.let_commits_go();
  written.wait(0);
  BOOST_TEST(!commits.would_wait(100));
}

BOOST_AUTO_TEST_CASE(a_small_batch_is_written_when_its_caller_asks_for_it) {
  commits.submit(batch_of(1));
  BOOST_TEST(commits.next_is_ready());
  BOOST_TEST(database.committed().empty());
  BOOST_TEST(next() == 8);
  BOOST_TEST(database.committed().size() == 1U);
}

BOOST_AUTO_TEST_CASE(new_rows_of_the_next_batch_are_written_during_a_commit) {
  database.hold_commits();
  commits.submit(batch_of(600));
  commits.submit(batch_of(600));
  database.await_rows_ahead(9);
  BOOST_TEST(database.committed().empty());
  database.let_commits_go();
  BOOST_TEST(next() == 8);
  BOOST_TEST(next() == 9);
}

BOOST_AUTO_TEST_CASE(behind_a_refused_batch_none_is_written) {
  database.refuses = 8;
  database.hold_commits();
  commits.submit(batch_of(600));
  commits.submit(batch_of(600));
  database.let_commits_go();
  commits.submit(batch_of(1));
  BOOST_CHECK_THROW(next(), std::runtime_error);
  BOOST_TEST(commits.abandon_all().size() == 3U);
  BOOST_TEST(commits.empty());
  BOOST_TEST(database.committed().empty());
  BOOST_TEST(commits.last() == 7);
}

BOOST_AUTO_TEST_CASE(a_batch_without_rows_takes_no_number) {
  commits.submit(batch_of(0));
  commits.submit(batch_of(1));
  next();
  BOOST_TEST(next() == 8);
  BOOST_TEST(database.committed().size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
