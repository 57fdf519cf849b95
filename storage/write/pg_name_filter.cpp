#include "storage/write/pg_name_filter.hpp"

#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_copy.hpp"
#include "storage/write/pg_known_orders.hpp"
#include "telemetry/log.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
/// Eight bits for a name. When half as many have been added, about one new name in ten is looked up, and the
/// filter is made anew.
constexpr std::int64_t bytes_per_settlement = 2, settlements_min = 250'000;
/// A larger filter would take more than 500 MB. Then the database is always asked.
constexpr std::int64_t settlements_max = 250'000'000;
}  // namespace

void PgNameFilter::begin_again(std::int64_t last_batch, std::int64_t events) {
  filler_ = {};
  const std::lock_guard mine(mutex_);
  state_ = State::none;
  filter_.reset();
  look_ups_ = 0;
  last_batch_ = last_batch;
  events_ = events;
}

std::shared_ptr<const NameFilter> PgNameFilter::for_look_ups(std::size_t count) {
  const std::lock_guard mine(mutex_);
  if (state_ == State::ready && room_ > 0) return filter_;
  if (state_ == State::filling) return nullptr;
  look_ups_ += static_cast<std::int64_t>(count);
  if (state_ == State::none && look_ups_ < 2'000 + events_ / 20) return nullptr;
  state_ = State::filling;
  filter_.reset();
  look_ups_ = 0;
  filler_ = std::jthread([this](const std::stop_token& stop) { fill(stop); });
  return nullptr;
}

void PgNameFilter::committed(const LedgerBatch& batch) {
  const std::lock_guard mine(mutex_);
  last_batch_ = batch.number;
  events_ += std::ssize(batch.events);
  if (!filter_) return;
  room_ -= std::ssize(batch.opened);
  for (const OpenedRow& row : batch.opened) {
    filter_->add(row.idempotency_key);
    filter_->add(row.settlement->order.obligation_id);
  }
}

void PgNameFilter::fill(const std::stop_token& stop) try {
  const auto db = connect_for_history(database_url_);
  const auto watch = cancel_unless(*db, [&] { return !stop.stop_requested(); });
  pqxx::work tx(*db);
  const auto known =
      tx.exec_params1("select count(*) from (select from settlement_keys limit $1) keys", settlements_max)[0]
          .as<std::int64_t>();
  if (known == settlements_max) throw std::runtime_error("the history is too long for a filter");
  const auto settlements = std::max(known, settlements_min);
  const auto filter = std::make_shared<NameFilter>(settlements * bytes_per_settlement);
  std::unique_lock mine(mutex_);
  filter_ = filter;
  room_ = settlements / 2;
  const auto before = last_batch_;
  mine.unlock();

  if (tx.exec_params("select from ledger_writers where writer = $1 and batch >= $2", writer_, before).empty())
    throw std::runtime_error("the database's address leads to an older copy");
  keep_partitions_in_place(tx);
  copy_out(db->handle(), all_known_names,
           [&](std::span<const PgText> name) { filter->add(name[0].value_or("")); });
  mine.lock();
  state_ = State::ready;
} catch (const std::exception& e) {
  log_info("keys_are_looked_up", {{"why", e.what()}});
  const std::lock_guard mine(mutex_);
  filter_.reset();
  state_ = State::none;
}
}  // namespace settled
