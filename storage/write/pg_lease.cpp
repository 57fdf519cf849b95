#include "storage/write/pg_lease.hpp"

#include "ledger/commit/ledger_store.hpp"
#include "storage/pg/pg_ownership.hpp"
#include "telemetry/mutant.hpp"

#include <pqxx/pqxx>

#include <thread>
#include <utility>

namespace settled {

bool PgLease::take(PgConnection& db) {
  const auto taken = pqxx::nontransaction(db).exec_params1("select pg_try_advisory_lock($1, $2)",
                                                           writer_lock_class, writer_);
  if (!taken[0].as<bool>()) return false;
  auto holder = holder_seen_by(db);
  const std::lock_guard lock(mutex_);
  holder_ = std::move(holder);
  return true;
}

void PgLease::wait_for(PgConnection& db, std::chrono::milliseconds patience,
                       const std::function<bool()>& keep_waiting) {
  const auto give_up = std::chrono::steady_clock::now() + patience;
  while (!take(db) && !mutant("no_epoch_check")) {
    if (std::chrono::steady_clock::now() > give_up || !keep_waiting())
      throw Fenced("another settled process writes to this database (ledger writer " +
                   std::to_string(writer_) + "): stop it first");
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

void PgLease::forget_holder() {
  const std::lock_guard lock(mutex_);
  holder_.clear();
}

bool PgLease::prove(PgSession& lane) {
  const auto proved = [&] {
    const std::lock_guard lock(mutex_);
    return !holder_.empty() && lane.lease_holder == holder_;
  };
  if (proved()) return true;
  lane.lease_holder = holder_seen_by(*lane.db);
  return proved();
}

void PgLease::committed(std::int64_t batch, const PgSession& lane) {
  const std::lock_guard lock(mutex_);
  last_batch_ = batch;
  last_batch_beside_ = lane.lease_holder;
}

void PgLease::expect_all_commits(PgConnection& holder) {
  std::unique_lock lock(mutex_);
  if (last_batch_ == 0 || last_batch_beside_ == holder_) return;
  const auto expected = last_batch_;
  lock.unlock();
  const auto found =
      pqxx::nontransaction(holder)
          .exec_params1("select coalesce(max(batch), 0) from ledger_writers where writer = $1", writer_)[0]
          .as<std::int64_t>();
  if (found < expected)
    throw Fenced("the database's address leads to an older copy: it ends with commit " +
                 std::to_string(found) + ", and this writer has made commit " + std::to_string(expected));
}

std::string PgLease::holder_seen_by(PgConnection& db) const {
  const auto rows = pqxx::nontransaction(db).exec_params(
      "select pid || ' ' || extract(epoch from pg_postmaster_start_time()) " +
          from_locks_of(writer_lock_class) + " and objid = $1",
      writer_);
  return rows.empty() ? "" : rows[0][0].c_str();
}

}  // namespace settled
