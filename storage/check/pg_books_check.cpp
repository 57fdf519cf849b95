#include "storage/check/pg_books_check.hpp"

#include "storage/check/pg_scope.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
using std::chrono::steady_clock;
using Snapshot = pqxx::transaction<pqxx::repeatable_read>;

constexpr int rest_per_work = 19;  // a twentieth of one core
constexpr BooksCheck::Seconds pause_max{60};
/// With fewer, payments need little of the machine, and new periods are proved without a pause.
constexpr double busy_events_per_s = 200;

std::unique_ptr<PgConnection> connect_for_check(const DatabaseUrl& url) {
  auto db = pg_connect(url);
  // One core at most, because payments need the others.
  pqxx::nontransaction(*db).exec(std::string(for_whole_tables) +
                                 "; set statement_timeout = 0; set max_parallel_workers_per_gather = 0");
  return db;
}

/// Adds what it finds to `view`. False: the rule is broken.
bool rule_holds(pqxx::transaction_base& tx, const SqlCheck& rule, const std::string& scope,
                InvariantView& view) {
  const auto rows = tx.exec(select_findings(rule, scope, 1));
  if (rows.empty()) return true;
  view.violations += rows[0][3].as<std::int64_t>();
  view.example = with_type_ids(std::string(rows[0][0].c_str()) + ": expected " + rows[0][1].c_str() +
                               ", found " + rows[0][2].c_str());
  return false;
}
}  // namespace

void BooksCheck::begin(bool awaited) {
  report_ = {};
  parts_.clear();
  awaited_ = awaited;
  in_a_hurry_ = false;
}

// Periods are closed between the steps too, so that they stay small under load. Those are for the next check.
void BooksCheck::plan(const Step& step) {
  if (report_.checked && awaited_) return;
  const auto db = connect_for_check(step.database_url);
  Snapshot tx(*db);
  close_period(tx, step.period_events);
  if (!report_.checked) {
    report_.at = tx.exec1("select (extract(epoch from clock_timestamp()) * 1000000)::bigint")[0].as<Micros>();
    report_.checked = report_.ok = true;
    parts_.push_back({last_period(tx) == 0 ? Part::whole : Part::present});
    for (const int number : unproved_periods(tx)) parts_.push_back({Part::unproved, number});
    if (const int oldest = period_checked_longest_ago(tx); oldest != old_.period) old_ = {Part::old, oldest};
    if (!awaited_ && old_.period != 0 && steady_clock::now() >= old_is_due_) parts_.push_back(old_);
  }
  tx.commit();
}

std::int64_t BooksCheck::check_rules(const Step& step, Part& part) {
  const auto db = connect_for_check(step.database_url);
  const auto patience = step.stands_back_max / (awaited_ ? 4 : 1);
  const bool behind = !in_a_hurry_ && patience.count() > 0 && stand_back(*db);
  const auto began = steady_clock::now();
  try {
    Snapshot tx(*db);
    if (behind) tx.exec0("set local statement_timeout = " + std::to_string(patience.count()));
    const auto events_before = last_event_number(tx);
    const auto scope = part.kind == Part::whole     ? whole_ledger()
                       : part.kind == Part::present ? scope_of_present(tx)
                                                    : scope_of_period(tx, part.period);
    // Each step makes its scope again, which must not be most of its work.
    const auto most =
        part.kind == Part::whole ? step.stretch : Seconds(0.5) + 5 * Seconds(steady_clock::now() - began);
    const auto rules = sql_checks();
    while (part.next_rule < rules.size()) {
      const SqlCheck& rule = rules[part.next_rule];
      if (report_.invariants.size() == part.next_rule) report_.invariants.push_back({.name = rule.name});
      if (!rule_holds(tx, rule, scope, report_.invariants[part.next_rule])) part.wrong = true;
      ++part.next_rule;
      if (!awaited_ && part.kind != Part::present && steady_clock::now() - began >= most) break;
    }
    tx.commit();
    pqxx::nontransaction after(*db);
    return last_event_number(after) - events_before;
  } catch (const pqxx::sql_error& e) {
    if (!behind || e.sqlstate() != statement_cancelled || steady_clock::now() - began < patience) throw;
    in_a_hurry_ = true;  // the machine is busy
    return check_rules(step, part);
  }
}

void BooksCheck::end_step(const Step& step) {
  const Part part = parts_.front();
  const bool judged = part.wrong || part.next_rule == sql_checks().size();
  if (part.kind == Part::old) old_ = judged ? Part() : part;
  if (judged || part.kind == Part::old) parts_.pop_front();
  if (part.wrong) {
    report_.ok = false;
    // Sends must stop now. The present may be wrong because the end of a period is, so one who waits gets
    // that too.
    if (!awaited_ || part.period != 0) parts_.clear();
  }
  if (!judged || part.period == 0) return;
  // With normal priority, because a writer holds locks that commits need.
  const auto db = connect_for_check(step.database_url);
  pqxx::work tx(*db);
  part.wrong ? note_period_wrong(tx, part.period) : note_period_right(tx, part.period);
  tx.commit();
}

std::optional<BooksCheck::Seconds> BooksCheck::go_on(const Step& step) {
  const auto began = steady_clock::now();
  plan(step);
  const auto kind = parts_.front().kind;
  const auto events = static_cast<double>(check_rules(step, parts_.front()));
  end_step(step);
  const auto took = steady_clock::now() - began;
  report_.seconds += Seconds(took).count();
  if (kind == Part::old) old_is_due_ = steady_clock::now() + rest_per_work * took;
  if (parts_.empty()) return std::nullopt;
  const bool catches_up =
      parts_.front().kind == Part::unproved && events < busy_events_per_s * Seconds(took).count();
  return awaited_ || catches_up ? Seconds() : std::min(Seconds(rest_per_work * took), pause_max);
}
}  // namespace settled
