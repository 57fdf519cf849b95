#include "storage/check/pg_books_check.hpp"

#include "storage/check/pg_scope.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <random>
#include <utility>

namespace settled {
namespace {
using std::chrono::steady_clock;
using Snapshot = pqxx::transaction<pqxx::repeatable_read>;

constexpr int rest_per_work = 19;  // a twentieth of one core
constexpr BooksCheck::Seconds pause_max{60};

/// One statement for all rules reads the rows only once. But it cannot pause, so a very large period gets one
/// for each.
bool is_small(pqxx::transaction_base& tx, int period) {
  constexpr std::int64_t events_max = 500'000;
  return period == 0 || end_of_period(tx, period).seq - end_of_period(tx, period - 1).seq <= events_max;
}
}  // namespace

void BooksCheck::begin(bool awaited) {
  report_ = {};
  parts_.clear();
  awaited_ = awaited;
  in_a_hurry_ = false;
  rest_ = {};
  report_is_due_ = steady_clock::now() + std::chrono::minutes(1);
  if (awaited) interrupted_ = {};
}

// Every second one is drawn, so that no value in the database keeps a period from its check.
int BooksCheck::choose_old_period(pqxx::transaction_base& tx) {
  const int first = end_of_archive(tx).seal + 1, last = last_period(tx);
  std::random_device chance;
  if (std::exchange(draws_next_, !draws_next_) && first <= last)
    if (const int drawn = std::uniform_int_distribution(first, last)(chance); is_proved(tx, drawn))
      return drawn;
  return period_checked_longest_ago(tx);
}

// Periods are closed between the steps too, so that they stay small under load. Those are for the next check.
void BooksCheck::plan(const Step& step) {
  if (report_.checked && awaited_) return;
  Sealing sealing(step.sealing);
  sealing.close_period_if_due();
  if (report_.checked) return;

  Snapshot tx(sealing.session());
  report_.at = tx.exec1("select (extract(epoch from clock_timestamp()) * 1000000)::bigint")[0].as<Micros>();
  report_.checked = report_.ok = true;
  for (const SqlCheck& rule : sql_checks()) report_.invariants.push_back({.name = rule.name});
  parts_.push_back(
      {last_period(tx) == 0 || last_event_number(tx) < step.whole_below ? Part::whole : Part::present});

  if (!is_proved(tx, old_.period)) old_ = {Part::old, choose_old_period(tx)};
  if (!awaited_ && old_.period != 0 && steady_clock::now() >= old_is_due_) parts_.push_back(old_);
}

// Only after the present is read: until then, the sealer may cut a period from it.
void BooksCheck::add_unproved_periods(const Step& step) {
  const auto db = connect_for_check(step.sealing.database_url);
  pqxx::nontransaction session(*db);
  for (const int number : unproved_periods(session))
    parts_.push_back(number == interrupted_.period ? interrupted_ : Part{Part::unproved, number});
  interrupted_ = {};
}

void BooksCheck::judge(pqxx::transaction_base& tx, const PgConnection& db, const Step& step, Part& part) {
  const auto began = steady_clock::now();
  const auto scope = part.kind == Part::whole     ? whole_ledger(tx)
                     : part.kind == Part::present ? scope_of_present(tx)
                                                  : scope_of_period(tx, part.period);
  // Each step makes its scope again, which must not be most of its work.
  const auto most =
      part.kind == Part::whole ? step.stretch : Seconds(0.5) + 5 * Seconds(steady_clock::now() - began);
  const bool together = part.kind != Part::whole && is_small(tx, part.period);
  const auto found = [&](InvariantView& rule, std::int64_t times, const std::string& example) {
    part.wrong = true;
    rule.violations += times;
    rule.example = with_type_ids(example);
  };
  while (part.next_rule < sql_checks().size()) {
    const auto rules = sql_checks().subspan(part.next_rule, together ? std::dynamic_extent : 1);
    for (const auto& row : tx.exec(select_findings(rules, scope, 1)))
      found(report_.invariants.at(part.next_rule + row[4].as<std::size_t>()), row[3].as<std::int64_t>(),
            std::string(row[0].c_str()) + ": expected " + row[1].c_str() + ", found " + row[2].c_str());
    part.next_rule += rules.size();
    if (!awaited_ && part.next_rule < sql_checks().size() && steady_clock::now() - began >= most) return;
  }
  if (part.wrong) return;
  if (const auto fault = fault_of_seal(tx, db, part.period); !fault.empty())
    found(report_.invariants.back(), 1, "period " + std::to_string(part.period) + " has " + fault);
}

void BooksCheck::check_rules(const Step& step, Part& part) {
  const auto db = connect_for_check(step.sealing.database_url);
  const auto patience = step.stands_back_max / (awaited_ ? 4 : 1);
  const bool is_urgent = part.kind == Part::unproved || (part.kind == Part::present && awaited_);
  const bool behind = !is_urgent && !in_a_hurry_ && patience.count() > 0 && stand_back(*db);
  const auto began = steady_clock::now();
  try {
    Snapshot tx(*db);
    if (behind) tx.exec0("set local statement_timeout = " + std::to_string(patience.count()));
    keep_partitions_in_place(tx);
    if (part.period != 0 && part.period <= end_of_archive(tx).seal)
      part.next_rule = sql_checks().size();  // it has left meanwhile
    else
      judge(tx, *db, step, part);
    tx.commit();
  } catch (const pqxx::sql_error& e) {
    if (!behind || e.sqlstate() != statement_cancelled || steady_clock::now() - began < patience) throw;
    in_a_hurry_ = true;  // the machine is busy
    check_rules(step, part);
  }
}

void BooksCheck::check_part(const Step& step) {
  Part part = parts_.front();
  const bool is_passed = part.period != 0 && part.next_rule == 0 &&
                         Sealing(step.sealing).prove(part.period, part.kind == Part::old);
  if (!is_passed) check_rules(step, part);

  const bool judged = is_passed || part.wrong || part.next_rule == sql_checks().size();
  parts_.pop_front();
  if (part.kind == Part::old)
    old_ = judged ? Part() : part;
  else if (!judged)
    parts_.push_front(part);
  if (!judged || is_passed) return;

  if (part.wrong) {
    report_.ok = false;
    parts_.clear();  // sends must stop now
  }
  if (part.period != 0) return Sealing(step.sealing).note_verdict(part.period, !part.wrong);
  // The present may be wrong because the end of a period is, so one who waits gets that too.
  if (!part.wrong || awaited_) add_unproved_periods(step);
}

std::optional<BooksCheck::Seconds> BooksCheck::go_on(const Step& step) {
  const auto began = steady_clock::now();
  plan(step);
  if (rest_ > Seconds()) return piece_of_rest();
  const auto kind = parts_.front().kind;
  check_part(step);
  const auto took = steady_clock::now() - began;
  report_.seconds += Seconds(took).count();
  if (kind == Part::old) old_is_due_ = steady_clock::now() + rest_per_work * took;
  if (parts_.empty()) return std::nullopt;
  if (!awaited_ && kind == Part::unproved && steady_clock::now() >= report_is_due_) {
    interrupted_ = parts_.front();
    return std::nullopt;
  }
  const bool catches_up = parts_.back().kind == Part::unproved;
  if (!awaited_ && !catches_up) rest_ = std::min(Seconds(rest_per_work * took), pause_max);
  return piece_of_rest();
}

BooksCheck::Seconds BooksCheck::piece_of_rest() {
  const auto piece = std::min(rest_, Seconds(5));
  rest_ -= piece;
  return piece;
}
}  // namespace settled
