#include "storage/pg/actor_session.hpp"

#include "storage/history/pg_partitions.hpp"

#include <thread>

namespace settled {
namespace {
/// The server stops, starts or is full, or the connection is lost: the same work may succeed later.
bool is_passing(const std::exception& failure) {
  if (dynamic_cast<const pqxx::broken_connection*>(&failure) ||
      dynamic_cast<const pqxx::in_doubt_error*>(&failure))
    return true;
  const auto* error = dynamic_cast<const pqxx::sql_error*>(&failure);
  if (!error) return false;
  const auto& state = error->sqlstate();
  return state.empty() || state.starts_with("08") || state.starts_with("53") || state.starts_with("57") ||
         state.starts_with("40");
}
}  // namespace

bool is_past_its_time_limit(const std::exception& failure) {
  const auto* error = dynamic_cast<const pqxx::sql_error*>(&failure);
  return error && error->sqlstate() == statement_cancelled;
}

bool is_faulty_query(const std::exception& failure) {
  const auto* error = dynamic_cast<const pqxx::sql_error*>(&failure);
  return error && (error->sqlstate().starts_with("22") || error->sqlstate().starts_with("42"));
}

ActorSession ActorSession::by_keys(DatabaseUrl database, const std::string& more_settings) {
  return ActorSession(
      std::move(database),
      "set enable_seqscan = off; set enable_hashjoin = off; set enable_mergejoin = off; " + more_settings);
}

void ActorSession::prepare(const PgPolicy& policy) {
  if (!db_) {
    auto fresh = pg_connect(database_);
    if (!settings_.empty()) pqxx::nontransaction(*fresh).exec0(settings_);
    db_ = std::move(fresh);
    statement_max_ = usual_statement_max;
  }
  if (statement_max_ == policy.statement_max) return;
  pqxx::nontransaction(*db_).exec0("set statement_timeout = '" +
                                   std::to_string(policy.statement_max.count()) + "s'");
  statement_max_ = policy.statement_max;
  db_->expect_answers_within(std::max(statement_max_, usual_statement_max));
}

void ActorSession::transact(const Work& work, const PgPolicy& policy) {
  using std::chrono::steady_clock;
  if (db_ && db_->outdated()) db_.reset();
  for (const auto until = steady_clock::now() + policy.patience;;) {
    const bool was_open = db_ != nullptr;
    bool may_repeat = true;
    try {
      prepare(policy);
      pqxx::work tx(*db_);
      if (policy.one_snapshot)
        tx.exec0(
            "set transaction isolation level repeatable read; set local max_parallel_workers_per_gather = 0");
      // A connection that has died while it was idle fails before the work begins.
      if (!policy.may_repeat) tx.exec1("select 1");
      may_repeat = policy.may_repeat;
      work(tx);
      tx.commit();
      if (policy.durable) db_->expect_replicated();
      return;
    } catch (const InArchive&) {
      throw;
    } catch (const std::exception& failure) {
      if (is_past_its_time_limit(failure)) throw;  // another try would take as long
      db_.reset();
      const bool waits = is_passing(failure) && steady_clock::now() < until;
      if (!may_repeat || !(was_open || waits)) throw;
      if (!was_open) std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
  }
}

}  // namespace settled
