#include "domain/liquidity.hpp"

#include <boost/test/unit_test.hpp>

#include <random>

using namespace settled;

namespace {
constexpr Micros first_monday = 20'759 * one_day;  // 2 November 2026

Micros morning_of(int day) { return first_monday + day * one_day + 8 * one_hour; }

/// Monday to Friday, from 08:00 to 15:00.
std::vector<WindowAnswer> sessions_after(Micros now) {
  std::vector<WindowAnswer> all;
  for (Micros day = now / one_day * one_day; day < now + one_week; day += one_day)
    if ((day - first_monday) / one_day % 7 < 5 && day + 15 * one_hour > now)
      all.push_back({.opens_at = (day + 8 * one_hour) / one_second,
                     .next_cut_off = (day + 15 * one_hour) / one_second,
                     .value_date = Date(std::chrono::days(day / one_day))});
  return all;
}

/// It has paid 100 in each hour.
LiquidityFacts steady_float(std::int64_t balance, Micros now) {
  LiquidityFacts facts{.account = {.balance = balance}, .known_from = first_monday, .known_until = now};
  for (Micros at = first_monday; at < now; at += one_hour) facts.hours[at] = {0, 100};
  return facts;
}

/// A float over some weeks. Each business morning its treasurer fills it by guesswork, and heeds no warning.
class GeneratedFloat {
 public:
  struct Period {
    Micros warned_at = 0, dry_at = 0;
  };

  explicit GeneratedFloat(unsigned seed) : chance_(seed), payments_(10 + 10 * (seed % 8)) {}

  /// From one filling to the next.
  Period live(Micros from, Micros to) {
    double need = 0;
    for (Micros at = from; at < to; at += one_hour) need += usual_at(at) * (1 - coming_in) * 1'000;
    facts_.account.balance = std::llround(need * std::uniform_real_distribution(0.5, 2.0)(chance_));
    Period period;
    for (Micros at = from; at < to; at += step) {
      begin_step(at);
      if (period.warned_at == 0 && period.dry_at == 0)
        if (const auto seen = foresee(facts_, sessions_after(at), at); seen.urgent) period.warned_at = at;
      pass(at);
      if (period.dry_at == 0 && facts_.account.balance < 0) period.dry_at = at;
    }
    return period;
  }

  /// The treasurer signs each proposed refill while the banks are open, and it arrives two hours later.
  void live_on_refills(Micros from, Micros to) {
    std::optional<LiquidityFacts::Due> under_way;
    for (Micros at = from; at < to; at += step) {
      begin_step(at);
      if (under_way && under_way->at <= at)
        facts_.account.balance += std::exchange(under_way, {}).value().amount;
      const auto sessions = sessions_after(at);
      if (const auto refill = under_way ? 0 : foresee(facts_, sessions, at).refill; refill > 0)
        under_way = {std::max(at, sessions.front().opens_at * one_second) + 2 * one_hour, refill};
      pass(at);
    }
  }

  void live_on_guesses(int first_day, int end_day) {
    for (int day = first_day; day < end_day; ++day)
      if (day % 7 < 5) live(morning_of(day), morning_of(day + (day % 7 == 4 ? 3 : 1)));
  }

  struct Cost {
    double dry_hours = 0, idle_money = 0;
  };
  /// Adds what has come together since the last call.
  void add_cost_to(Cost& all) {
    all = {all.dry_hours + cost_.dry_hours, all.idle_money + cost_.idle_money};
    cost_ = {};
  }

 private:
  static constexpr Micros step = one_hour / 2;
  static constexpr double coming_in = 0.3;

  double usual_at(Micros at) const {
    constexpr std::array weekdays{1.0, 0.9, 0.9, 1.0, 1.4, 0.8, 0.4};
    const auto hour = at % one_day / one_hour;
    return payments_ * weekdays.at(static_cast<std::size_t>((at - first_monday) / one_day % 7)) *
           (hour >= 8 && hour < 19 ? 1 : 0.1);
  }

  std::int64_t sum_of(double usual_count) {
    double sum = 0;
    for (int n = std::poisson_distribution(usual_count)(chance_); n > 0; --n)
      sum += 1'000 * std::lognormal_distribution(-0.32, 0.8)(chance_);
    return std::llround(sum);
  }

  void begin_step(Micros at) {
    if (at % one_day == 0)
      mood_ = std::lognormal_distribution(0.0, 0.2)(chance_) * (at / one_day % 30 < 2 ? 1.6 : 1);
    facts_.known_until = at - one_hour / 2;
  }

  void pass(Micros at) {
    const double usual = usual_at(at) * mood_ * step / one_hour;
    const auto in = sum_of(usual * coming_in), out = sum_of(usual);
    auto& hour = facts_.hours[at / one_hour * one_hour];
    hour = {hour.came_in + in, hour.went_out + out};
    facts_.account.balance += in - out;
    if (facts_.account.balance < 0)
      cost_.dry_hours += 0.5;
    else
      cost_.idle_money += static_cast<double>(facts_.account.balance);
  }

  Cost cost_;
  std::mt19937 chance_;
  double payments_, mood_ = 1;
  LiquidityFacts facts_{.account = {}, .known_from = first_monday};
};
}  // namespace

BOOST_AUTO_TEST_SUITE(liquidity_test)

BOOST_AUTO_TEST_CASE(a_float_that_runs_dry_on_sunday_must_be_filled_by_fridays_cut_off) {
  const Micros friday = first_monday + 4 * one_week + 4 * one_day, now = friday + 14 * one_hour;
  const auto outlook = foresee(steady_float(4'000, now), sessions_after(now), now);
  BOOST_TEST(outlook.runs_dry_at == now + 40 * one_hour);
  BOOST_TEST(outlook.add_by == friday + 15 * one_hour);
  BOOST_TEST(outlook.to_add == 73 * 100 - 4'000);  // until Monday's cut-off
  BOOST_TEST(outlook.urgent);
}

BOOST_AUTO_TEST_CASE(the_recommended_sum_counts_what_is_on_its_way_and_the_alert_does_not) {
  const Micros now = first_monday + 4 * one_week + 4 * one_day + 14 * one_hour;
  auto facts = steady_float(4'000, now);
  const auto alone = foresee(facts, sessions_after(now), now);
  BOOST_TEST(alone.refill > 1'000);
  BOOST_TEST(alone.recommended == alone.refill);
  BOOST_TEST(alone.recommended_by == alone.refill_by);

  facts.incoming = 1'000;
  BOOST_TEST(foresee(facts, sessions_after(now), now).recommended == alone.refill - 1'000);

  facts.incoming = alone.refill + 1;
  const auto covered = foresee(facts, sessions_after(now), now);
  BOOST_TEST(covered.recommended == 0);
  BOOST_TEST(covered.recommended_by == 0);
  BOOST_TEST(covered.urgent);
}

BOOST_AUTO_TEST_CASE(before_a_top_up_is_due_the_whole_shortfall_is_recommended_with_its_later_deadline) {
  const Micros now = first_monday + 9 * one_hour, due = now + one_day + 5 * one_hour;
  const LiquidityFacts facts{
      .account = {.balance = 1'000}, .known_from = now, .due = {{due, 1'900}}, .incoming = 200};
  const auto outlook = foresee(facts, sessions_after(now), now);
  BOOST_TEST(outlook.refill == 0);
  BOOST_TEST(outlook.recommended == 700);
  BOOST_TEST(outlook.recommended_by > now + one_day);
}

BOOST_AUTO_TEST_CASE(a_bank_pays_nothing_on_closed_days) {
  const Micros now = first_monday + 4 * one_week + 4 * one_day + 14 * one_hour;
  auto facts = steady_float(4'000, now);
  facts.follows_windows = true;
  BOOST_TEST(foresee(facts, sessions_after(now), now).expected.back().available == 4'000 - 25 * 100);
}

BOOST_AUTO_TEST_CASE(one_payday_is_not_taken_for_usual) {
  const Micros now = first_monday + 4 * one_week + 9 * one_hour;
  auto facts = steady_float(4'000, now);
  facts.hours[now - one_week + one_hour].went_out = 1'000'000;
  BOOST_TEST(foresee(facts, sessions_after(now), now).runs_dry_at == 0);
}

BOOST_AUTO_TEST_CASE(without_history_holds_and_orders_count) {
  const Micros now = first_monday + 9 * one_hour;
  const LiquidityFacts facts{.account = {.balance = 1'000, .held = 100},
                             .known_from = now,
                             .due = {{now, 200}, {now + one_day, 900}, {now + one_week, 5}}};
  const auto outlook = foresee(facts, sessions_after(now), now);
  BOOST_TEST(outlook.weeks == 0);
  BOOST_TEST(outlook.queued == 200);
  BOOST_TEST(outlook.scheduled == 900);
  BOOST_TEST(outlook.to_add == 200);
  BOOST_TEST(!outlook.urgent);
}

BOOST_AUTO_TEST_CASE(on_generated_weeks_nine_in_ten_shortfalls_are_foreseen_and_few_warnings_are_false) {
  int shortfalls = 0, foreseen = 0, warnings = 0, false_warnings = 0;
  for (unsigned seed = 1; seed <= 24; ++seed) {
    GeneratedFloat account(seed);
    for (int day = 0; day < 12 * 7; ++day) {
      if (day % 7 > 4) continue;
      const Micros from = first_monday + day * one_day + 8 * one_hour;
      const auto [warned_at, dry_at] = account.live(from, from + (day % 7 == 4 ? 3 : 1) * one_day);
      if (day < liquidity_weeks * 7) continue;
      shortfalls += dry_at != 0;
      foreseen += warned_at != 0 && warned_at + one_hour <= dry_at;
      warnings += warned_at != 0;
      false_warnings += warned_at != 0 && dry_at == 0;
    }
  }
  BOOST_TEST_MESSAGE(foreseen << " of " << shortfalls << " foreseen, " << false_warnings << " of " << warnings
                              << " false");
  BOOST_TEST(shortfalls > 200);
  BOOST_TEST(10 * foreseen >= 9 * shortfalls);
  BOOST_TEST(10 * false_warnings <= warnings);
}

BOOST_AUTO_TEST_CASE(on_generated_weeks_refills_leave_a_fifth_of_the_dry_hours_with_little_more_idle_money) {
  constexpr int learnt = liquidity_weeks * 7, end = 12 * 7;
  GeneratedFloat::Cost learning, guessed, refilled;
  for (unsigned seed = 101; seed <= 124; ++seed) {  // the margins were tuned on 1 to 24
    GeneratedFloat account(seed);
    account.live_on_guesses(0, learnt);
    account.add_cost_to(learning);
    GeneratedFloat twin = account;
    account.live_on_guesses(learnt, end);
    account.add_cost_to(guessed);
    twin.live_on_refills(morning_of(learnt), morning_of(end));
    twin.add_cost_to(refilled);
  }
  BOOST_TEST_MESSAGE(refilled.dry_hours << " dry hours for " << guessed.dry_hours << ", with "
                                        << refilled.idle_money / guessed.idle_money << " of the idle money");
  BOOST_TEST(guessed.dry_hours > 1'000);
  BOOST_TEST(5 * refilled.dry_hours <= guessed.dry_hours);
  BOOST_TEST(refilled.idle_money <= 1.5 * guessed.idle_money);
}

BOOST_AUTO_TEST_SUITE_END()
