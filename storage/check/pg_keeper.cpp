#include "storage/check/pg_keeper.hpp"

#include "storage/check/pg_verify.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/read/pg_daily.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <chrono>
#include <libpq-fe.h>
#include <limits>

namespace settled {
namespace {
using PgKeeperSelf = PgKeeperActor::stateful_pointer<PgKeeperState>;
using Seconds = std::chrono::duration<double>;
constexpr auto no_limit = Seconds(std::numeric_limits<double>::max());
constexpr int watched_at_once = 200, abandoned_at_once = 2'000;
constexpr int archived_at_once = 5'000;

std::string time_of(std::int64_t micros) {
  return "to_timestamp(0) + " + std::to_string(micros) + " * interval '1 microsecond'";
}

/// Continues a check on a new connection: at least one rule, and more until they took `most`. With
/// `stands_back`, the server gives it the lowest priority, and cancels a rule that takes longer than this. 0:
/// normal priority, no limit.
void check_on(const DatabaseUrl& database_url, InvariantReport& report, Seconds most,
              std::chrono::milliseconds stands_back) {
  const auto db = pg_connect(database_url);
  const bool behind = stands_back.count() > 0 && stand_back(*db);
  const auto started = std::chrono::steady_clock::now();
  const auto took = [&] { return Seconds(std::chrono::steady_clock::now() - started); };
  pqxx::nontransaction tx(*db);
  tx.exec("set statement_timeout = " + std::to_string(behind ? stands_back.count() : 0));
  tx.exec(for_whole_tables);
  // One core at most, because payments need the others.
  tx.exec("set max_parallel_workers_per_gather = 0");
  if (!report.checked) {
    report.at =
        tx.exec1("select (extract(epoch from clock_timestamp()) * 1000000)::bigint")[0].as<std::int64_t>();
    report.checked = report.ok = true;
  }
  const auto checks = sql_checks();
  for (bool first = true; report.invariants.size() < checks.size() && (first || took() < most);
       first = false) {
    const auto& check = checks[report.invariants.size()];
    const auto rows = tx.exec("with wrong(subject, expected, found) as (" + std::string(check.sql) +
                              ") select subject, expected, found, count(*) over () from wrong limit 1");
    InvariantView view{.name = check.name};
    if (!rows.empty()) {
      view.violations = rows[0][3].as<std::int64_t>();
      view.example = with_type_ids(std::string(rows[0][0].c_str()) + ": expected " + rows[0][1].c_str() +
                                   ", found " + rows[0][2].c_str());
      report.ok = false;
    }
    report.invariants.push_back(std::move(view));
  }
  report.seconds += took().count();
}

/// Creates the archive's partition of each month before its first row comes.
void make_partitions(pqxx::work& tx, const std::string& old) {
  for (const auto& row : tx.exec(R"(
         select distinct to_char(month, 'YYYY_MM'), month::date, (month + interval '1 month')::date
         from (select date_trunc('month', placed_at) as month from fund_locks where )" +
                                 old + ") months"))
    tx.exec("create table if not exists fund_locks_archive_" + std::string(row[0].c_str()) +
            " partition of fund_locks_archive for values from ('" + row[1].c_str() + "') to ('" +
            row[2].c_str() + "')");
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
  tx.commit();
  return ended;
}

Count answer(pqxx::connection_base& db, const KeepJob& q) {
  pqxx::work tx(db);
  const auto& j = q.job;
  tx.exec_params("insert into jobs(name, last_started, last_ended, last_result, last_ok, runs) values ($1, " +
                     time_of(j.last_started) + ", " + time_of(j.last_ended) + R"(, $2, $3, $4)
        on conflict (name) do update
        set last_started = excluded.last_started, last_ended = excluded.last_ended,
            last_result = excluded.last_result, last_ok = excluded.last_ok, runs = excluded.runs)",
                 j.name, j.last_result, j.last_ok, j.runs);
  tx.commit();
  return {1};
}

JobsReport answer(pqxx::connection_base& db, const ReadKeptJobs&) {
  pqxx::work tx(db);
  JobsReport report;
  for (const auto& row : tx.exec(R"(
         select name, coalesce((extract(epoch from last_started) * 1000000)::bigint, 0),
                coalesce((extract(epoch from last_ended) * 1000000)::bigint, 0), last_result, last_ok, runs
         from jobs)"))
    report.jobs.push_back({.name = row[0].c_str(),
                           .last_started = row[1].as<std::int64_t>(),
                           .last_ended = row[2].as<std::int64_t>(),
                           .last_result = row[3].c_str(),
                           .last_ok = row[4].as<bool>(),
                           .runs = row[5].as<std::int64_t>()});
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
auto ask(PgKeeperSelf self, const Question& q)
    -> caf::result<decltype(answer(std::declval<pqxx::connection_base&>(), q))> {
  return at_the_database(self->state.settings.database_url, [&] {
    const auto db = pg_connect(self->state.settings.database_url);
    return answer(*db, q);
  });
}

/// `stretch`: how long a part of the check may take if no client waits for it.
void go_on_with_the_check(PgKeeperSelf self, Seconds stretch) {
  auto& state = self->state;
  auto& check = *state.check;
  const auto most = check.awaited ? no_limit : stretch;
  const double before = check.report.seconds;
  const auto& settings = state.settings;
  const auto stands_back = check.in_a_hurry ? std::chrono::milliseconds(0)
                           : check.awaited  ? settings.stands_back_max / 4
                                            : settings.stands_back_max;
  const auto done = at_the_database(settings.database_url, [&] {
    const auto began = std::chrono::steady_clock::now();
    try {
      check_on(settings.database_url, check.report, most, stands_back);
    } catch (const pqxx::sql_error& e) {
      const auto lost = std::chrono::steady_clock::now() - began;
      if (check.in_a_hurry || e.sqlstate() != statement_cancelled || lost < stands_back) throw;
      check.in_a_hurry = true;  // the machine is busy: normal priority from now on
      check.report.seconds += Seconds(lost).count();
    }
    // If the ledger is wrong and no client waits for the whole report, it ends here: sends must stop now.
    return (!check.report.ok && !check.awaited) || check.report.invariants.size() == sql_checks().size();
  });
  if (done && !*done) {
    constexpr double a_twentieth = 19, longest_s = 60;
    const auto pause =
        Seconds(check.awaited ? 0 : std::min(a_twentieth * (check.report.seconds - before), longest_s));
    self->delayed_send(self, std::chrono::duration_cast<std::chrono::milliseconds>(pause),
                       CheckOn{state.checks});
    return;
  }
  for (auto& promise : check.waiting) {
    if (done)
      promise.deliver(check.report);
    else
      promise.deliver(done.error());
  }
  state.check.reset();
}

/// A check that a client waits for begins from the start, because rules that were checked before may have
/// been broken since.
caf::result<InvariantReport> check(PgKeeperSelf self, const CheckInvariants& q) {
  auto& state = self->state;
  auto promise = self->make_response_promise<InvariantReport>();
  const bool under_way = state.check.has_value();
  if (!under_way) state.check.emplace();
  state.check->waiting.push_back(promise);
  if (under_way && !q.at_once) return promise;
  ++state.checks;
  state.check->report = {};
  state.check->in_a_hurry = false;
  state.check->awaited = q.at_once;
  go_on_with_the_check(self, Seconds(state.settings.at_a_stretch));
  return promise;
}
}  // namespace

PgKeeperActor::behavior_type pg_keeper(PgKeeperSelf self, PgKeeperSettings settings) {
  self->state.settings = std::move(settings);
  return {
      [=](const CheckInvariants& q) { return check(self, q); },
      [=](const ArchiveFinished& q) { return ask(self, q); },
      [=](const KeepDays& q) { return ask(self, q); },
      [=](const ReadEnded& q) { return ask(self, q); },
      [=](const KeepJob& q) { return ask(self, q); },
      [=](const ReadKeptJobs& q) { return ask(self, q); },
      [=](const CheckOn& on) {
        // The check continues in parts of 20 ms. A part is at least one rule.
        if (self->state.check && on.check == self->state.checks) go_on_with_the_check(self, Seconds(0.02));
      },
  };
}
}  // namespace settled
