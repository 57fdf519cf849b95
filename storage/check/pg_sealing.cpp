#include "storage/check/pg_sealing.hpp"

#include "security/evidence/evidence_check.hpp"
#include "storage/check/pg_scope.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "telemetry/failpoint.hpp"
#include "telemetry/log.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
void log_verdict(int period, bool right) {
  log_info("period_judged_in_sql",
           {{"period", std::to_string(period)}, {"verdict", right ? "right" : "wrong"}});
}
}  // namespace

BorrowedSession connect_for_check(const DatabaseUrl& url) {
  auto db = connect_for_history(url);
  // A process that is frozen or cut off while it seals must not keep the next one from its first check.
  pqxx::nontransaction(*db).exec(
      std::string(for_whole_tables) +
      "; set idle_in_transaction_session_timeout = '5s'; set tcp_user_timeout = '4s'");
  return db;
}

void Sealing::close_period_if_due() {
  const std::lock_guard turn(*settings_.turn);
  pqxx::transaction<pqxx::repeatable_read> tx(*db_);
  close_period(tx, settings_.period_events, settings_.period_max, last_closing_);
  tx.commit();
}

bool Sealing::prove(int period, bool again) {
  const std::lock_guard turn(*settings_.turn);
  pqxx::transaction<pqxx::repeatable_read> tx(*db_);
  keep_partitions_in_place(tx);
  if (!again && is_proved(tx, period)) return true;
  if (period <= end_of_archive(tx).seal) return false;

  const auto seal =
      tx.exec_params("select form, root from seals where number = $1 and sealed_at is not null", period);
  const auto proved = pass_over_period(tx, *db_, period, seal.empty() ? seal_form : seal[0][0].as<int>());
  if (!proved) return false;
  if (!seal.empty() && (proved->root != seal[0][1].c_str() || !line_is_signed(line_of_seal(tx, period))))
    return false;
  tx.commit();

  if (seal.empty()) failpoint("after_period_pass");
  note_right(period, proved);
  return true;
}

bool Sealing::is_wrong_in_sql(int period) {
  const std::lock_guard turn(*settings_.turn);
  pqxx::transaction<pqxx::repeatable_read> tx(*db_);
  keep_partitions_in_place(tx);
  constexpr const char* is_usual = R"(
      select from seals where number = $1 and sealed_at is null and last_seq - $2 <= $3
                          and not exists (select from seal_balances where seal = $1 offset $4))";
  if (tx.exec_params(is_usual, period, end_of_period(tx, period - 1).seq, events_of_pass_max,
                     accounts_of_pass_max)
          .empty())
    return false;
  const bool right = tx.exec(select_findings(sql_checks(), scope_of_period(tx, period), 1)).empty();
  tx.commit();

  log_verdict(period, right);
  if (right) note_right(period, std::nullopt);
  return !right;
}

void Sealing::note_verdict(int period, bool right) {
  const std::lock_guard turn(*settings_.turn);
  log_verdict(period, right);
  if (right) return note_right(period, std::nullopt);
  pqxx::work tx(*db_);
  note_period_wrong(tx, period);
  tx.commit();
}

void Sealing::note_right(int period, const std::optional<ProvedPeriod>& proved) {
  const auto may_sign = [&] {
    pqxx::nontransaction session(*db_);
    return !settings_.seals || settings_.seals->may_sign(session, period);
  };
  const bool signs = may_sign();
  pqxx::work tx(*db_);
  const bool is_new = signs && seal_period(tx, *db_, period, settings_.key, proved);
  note_period_right(tx, period);
  tx.commit();
  if (!is_new || !settings_.seals) return;

  failpoint("after_seal_commit");
  pqxx::nontransaction session(*db_);
  settings_.seals->follow(session);
}

}  // namespace settled
