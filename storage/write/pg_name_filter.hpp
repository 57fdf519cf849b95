// The keys and obligations of all settlements as a filter in memory, so that a new order needs no look-up.
//
// Filling it reads the whole history. So that happens on a thread of its own, and only after the look-ups of
// this process have cost about as much. Until then, the database is asked.
//
// It lacks no name: a commit adds its names after it is durable, and the filter takes them from before its
// snapshot on.
#pragma once
#include "ledger/state/ledger_batch.hpp"
#include "storage/database_url.hpp"
#include "storage/write/name_filter.hpp"

#include <memory>
#include <mutex>
#include <thread>

namespace settled {

class PgNameFilter {
 public:
  PgNameFilter(DatabaseUrl database_url, int writer)
      : database_url_(std::move(database_url)), writer_(writer) {}

  /// After each takeover, because a commit may have ended unseen.
  void begin_again(std::int64_t last_batch, std::int64_t events);
  /// For so many look-ups. Null: there is none yet. REQUIRES: the thread that calls `begin_again`.
  std::shared_ptr<const NameFilter> for_look_ups(std::size_t count);
  void committed(const LedgerBatch& batch);

 private:
  void fill(const std::stop_token& stop);

  const DatabaseUrl database_url_;
  const int writer_;
  std::mutex mutex_;
  enum class State : std::uint8_t { none, filling, ready } state_ = State::none;
  std::shared_ptr<NameFilter> filter_;
  std::int64_t last_batch_ = 0, events_ = 0;
  std::int64_t look_ups_ = 0;  // without a filter
  std::int64_t room_ = 0;      // for more settlements
  std::jthread filler_;        // last member, so that its thread ends first
};
}  // namespace settled
