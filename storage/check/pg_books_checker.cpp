#include "storage/check/pg_books_checker.hpp"

#include "messages/transport/errors.hpp"
#include "storage/check/pg_debts.hpp"
#include "storage/pg/spare_sessions.hpp"
#include "storage/read/pg_daily.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <chrono>
#include <libpq-fe.h>

namespace settled {
namespace {
using PgBooksCheckerSelf = PgBooksCheckerActor::stateful_pointer<PgBooksCheckerState>;

constexpr int watched_at_once = 200, abandoned_at_once = 2'000;
constexpr int archived_at_once = 5'000;

std::string time_of(std::int64_t micros) {
  return "to_timestamp(0) + " + std::to_string(micros) + " * interval '1 microsecond'";
}

/// Creates the archive's partition of each month before its first row comes.
void make_partitions(pqxx::work& tx, const std::string& old) {
  for (const auto& row : tx.exec(
           R"(
         select distinct to_char(month, 'YYYY_MM'), month::date, (month + interval '1 month')::date
         from (select date_trunc('month', placed_at) as month from fund_locks where )" +
           old + ") months where to_regclass('fund_locks_archive_' || to_char(month, 'YYYY_MM')) is null"))
    tx.exec(fmt::format(R"(
        create table fund_locks_archive_{0} partition of fund_locks_archive for values from ('{1}') to ('{2}');
        alter table fund_locks_archive_{0} replica identity full)",
                        row[0].c_str(), row[1].c_str(), row[2].c_str()));
}

Count answer(pqxx::connection_base& db, const ArchiveFinished& q) {
  const auto old = "state <> 'held' and ended_at < " + time_of(q.before);
  Count moved;
  for (bool more = true; more;) {
    pqxx::work tx(db);
    make_partitions(tx, old);
    const auto rows = tx.exec(R"(
      with gone as (
        delete from fund_locks
        where settlement_id in (select settlement_id from fund_locks where )" +
                              old + " limit " + std::to_string(archived_at_once) + R"()
        returning *)
      insert into fund_locks_archive select * from gone)")
                          .affected_rows();
    tx.commit();
    moved.value += static_cast<std::int64_t>(rows);
    more = rows == archived_at_once;
  }
  return moved;
}

Count answer(pqxx::connection_base& db, const KeepDays& q) {
  pqxx::work tx(db);
  const auto kept = keep_days(tx, q);
  tx.commit();
  return kept;
}

WatchEnded answer(pqxx::connection_base& db, const ReadEnded& q) {
  pqxx::work tx(db);
  WatchEnded ended;
  std::set<SettlementId> listed;
  const auto add = [&](const std::string& which, bool needs_verdict) {
    const auto rows =
        tx.exec("select " + settlement_columns + " from settlement_transactions s where " + which);
    for (const auto& row : rows) {
      auto s = settlement_from_row(row);
      if (needs_verdict) ended.need_verdict.insert(s.id);
      if (listed.insert(s.id).second) ended.settlements.push_back(std::move(s));
    }
  };
  // At random, so that each one gets its turn if there are very many.
  const auto some = [](int most) { return " order by random() limit " + std::to_string(most); };
  const std::string resolved =
      "id in (select unnest(settlements || settlement_id) from operator_actions where kind = 'resolve' and "
      "state = 'approved'";
  const std::string abandoned =
      "(status = 'ROLLED_BACK' and kind = 'collection' and flow <> 'bank_collection' and last_outcome = "
      "'accepted')";
  const std::string no_verdict = R"( and not exists (
        select from settlement_attempts a where a.settlement_id = s.id and a.ended_at >= s.finalized_at
                                            and a.outcome in ('completed', 'rejected', 'not_found')))";
  const std::string its_break =
      " exists (select from breaks b where b.settlement_id = s.id and b.kind = 'no_verdict'";
  // Their customers may still pay, until the operator has refused them or two people have ended the watch.
  add(abandoned + no_verdict + " and not" + its_break + " and b.state = 'closed')" + some(abandoned_at_once),
      true);
  add(resolved + ") and finalized_at is not null and last_outcome <> 'completed'" + no_verdict +
          some(watched_at_once),
      true);
  add(resolved + " and approved_at >= " + time_of(q.since) + ")", false);
  add("status = 'ROLLED_BACK' and attempts > 0 and finalized_at >= " + time_of(q.since) +
          " and failure_code <> 'resolved_not_executed' and not " + abandoned + some(watched_at_once),
      false);
  const auto overdue = tx.exec("select " + settlement_columns + " from settlement_transactions s where " +
                               abandoned + no_verdict + " and finalized_at < " + time_of(q.since) +
                               " and not" + its_break + ")" + some(watched_at_once));
  for (const auto& row : overdue) ended.overdue.emplace_back(settlement_from_row(row));
  ended.debts = read_changed_debts(tx);
  tx.commit();
  return ended;
}

Count answer(pqxx::connection_base& db, const KeepJob& q) {
  pqxx::work tx(db);
  const auto& j = q.job;
  tx.exec_params(
      "insert into jobs(name, last_started, last_ended, last_result, last_ok, runs, last_phrase) values "
      "($1, " +
          time_of(j.last_started) + ", " + time_of(j.last_ended) + R"(, $2, $3, $4, $5)
        on conflict (name) do update
        set last_started = excluded.last_started, last_ended = excluded.last_ended,
            last_result = excluded.last_result, last_ok = excluded.last_ok, runs = excluded.runs, last_phrase = $5)",
      j.name, j.last_result, j.last_ok, j.runs, j.last_phrase);
  tx.commit();
  return {1};
}

JobsReport answer(pqxx::connection_base& db, const ReadKeptJobs&) {
  pqxx::work tx(db);
  JobsReport report;
  for (const auto& row : tx.exec(R"(
         select name, coalesce((extract(epoch from last_started) * 1000000)::bigint, 0),
                coalesce((extract(epoch from last_ended) * 1000000)::bigint, 0), last_result, last_ok, runs, last_phrase
         from jobs)"))
    report.jobs.push_back({.name = row[0].c_str(),
                           .last_started = row[1].as<std::int64_t>(),
                           .last_ended = row[2].as<std::int64_t>(),
                           .last_result = row[3].c_str(),
                           .last_ok = row[4].as<bool>(),
                           .runs = row[5].as<std::int64_t>(),
                           .last_phrase = row[6].c_str()});
  tx.commit();
  return report;
}

/// True if the server is going or gone. A cancelled statement is neither.
bool away(const pqxx::sql_error& e) {
  const auto& state = e.sqlstate();
  return state.starts_with("08") || (state.starts_with("57") && state != statement_cancelled);
}

/// Runs `work` on the database. An exception becomes an error with its text.
template <class Work>
auto at_the_database(const DatabaseUrl& database_url, Work work) -> caf::expected<decltype(work())> {
  try {
    return work();
  } catch (const pqxx::broken_connection& e) {
    // A server that refuses our session may still have others, which go on writing.
    const bool there = PQping(connection_string(database_url.text()).c_str()) == PQPING_OK;
    return caf::make_error(there ? caf::sec::runtime_error : database_away,
                           std::string("database: ") + e.what());
  } catch (const pqxx::sql_error& e) {
    return caf::make_error(away(e) ? database_away : caf::sec::runtime_error,
                           std::string("database: ") + e.what());
  } catch (const std::exception& e) {
    return caf::make_error(caf::sec::runtime_error, std::string("database: ") + e.what());
  }
}

template <class Question>
auto ask(PgBooksCheckerSelf self, const Question& q)
    -> caf::result<decltype(answer(std::declval<pqxx::connection_base&>(), q))> {
  return at_the_database(self->state.settings->sealing.database_url, [&] {
    const auto db = pg_borrow(self->state.settings->sealing.database_url);
    return answer(*db, q);
  });
}

/// `stretch`: how long a part of the check may take if no client waits for it.
void go_on_with_the_check(PgBooksCheckerSelf self, std::chrono::milliseconds stretch) {
  auto& state = self->state;
  const auto& settings = *state.settings;
  const auto pause = at_the_database(settings.sealing.database_url, [&] {
    return state.check.go_on(
        {settings.sealing, stretch, settings.stands_back_max, settings.sealing.period_events});
  });
  if (pause && *pause) {
    self->delayed_send(self, std::chrono::duration_cast<std::chrono::milliseconds>(**pause),
                       CheckOn{state.checks});
    return;
  }
  // A fault is told even if it could not be recorded.
  const InvariantReport& report = state.check.report();
  for (auto& promise : std::exchange(state.waiting, {})) {
    if (pause || (report.checked && !report.ok))
      promise.deliver(report);
    else
      promise.deliver(pause.error());
  }
}

/// A check that a client waits for begins from the start, because rules that were checked before may have
/// been broken since.
caf::result<InvariantReport> check(PgBooksCheckerSelf self, const CheckInvariants& q) {
  auto& state = self->state;
  auto promise = self->make_response_promise<InvariantReport>();
  const bool under_way = !state.waiting.empty();
  state.waiting.push_back(promise);
  if (under_way && !q.at_once) return promise;
  ++state.checks;
  state.check.begin(q.at_once);
  go_on_with_the_check(self, state.settings->at_a_stretch);
  return promise;
}
}  // namespace

PgBooksCheckerActor::behavior_type pg_books_checker(PgBooksCheckerSelf self,
                                                    PgBooksCheckerSettings settings) {
  self->state.settings = std::make_unique<const PgBooksCheckerSettings>(std::move(settings));
  return {
      [=](const CheckInvariants& q) { return check(self, q); },
      [=](const ArchiveFinished& q) { return ask(self, q); },
      [=](const KeepDays& q) { return ask(self, q); },
      [=](const ReadEnded& q) { return ask(self, q); },
      [=](const KeepJob& q) { return ask(self, q); },
      [=](const ReadKeptJobs& q) { return ask(self, q); },
      [=](const CheckOn& on) {
        if (on.check == self->state.checks) go_on_with_the_check(self, std::chrono::milliseconds(50));
      },
  };
}
}  // namespace settled
