#include "domain/liquidity.hpp"

#include <algorithm>
#include <cmath>
#include <set>

namespace settled {
namespace {
constexpr Micros time_to_act = 2 * one_hour;
/// A shortfall within this share of the usual payments is shown, and calls nobody.
constexpr double usual_error = 0.1;

Micros opening_of(const WindowAnswer& session) { return session.opens_at * one_second; }
Micros cut_off_of(const WindowAnswer& session) { return session.next_cut_off * one_second; }

Micros end_of_outlook(std::span<const WindowAnswer> sessions, Micros now) {
  Micros end = now + one_day;
  std::set<Date> days;
  for (const WindowAnswer& session : sessions) {
    days.insert(session.value_date);
    if (days.size() <= 2) end = std::max(end, cut_off_of(session));
  }
  return std::min(end, now + one_week - one_hour);
}

bool opens_on_day_of(std::span<const WindowAnswer> sessions, Micros at) {
  const Micros day = at / one_day * one_day;
  return std::ranges::any_of(sessions, [&](const WindowAnswer& one) {
    return opening_of(one) < day + one_day && cut_off_of(one) > day;
  });
}

Micros last_chance_before(Micros dry_at, std::span<const WindowAnswer> sessions, Micros now) {
  Micros last = sessions.empty() ? dry_at : now;
  for (const WindowAnswer& session : sessions)
    if (opening_of(session) < dry_at) last = std::max(last, std::min(dry_at, cut_off_of(session)));
  return last;
}

bool must_act_now(Micros dry_at, std::span<const WindowAnswer> sessions, Micros now) {
  if (dry_at == 0) return false;
  // Nobody is woken for what can be done when the banks open.
  if (!sessions.empty() && now < opening_of(sessions.front()) && opening_of(sessions.front()) < dry_at)
    return false;
  return last_chance_before(dry_at, sessions, now) - now <= time_to_act;
}

double median_of(std::vector<double> values) {
  if (values.empty()) return 0;
  std::ranges::sort(values);
  return (values[values.size() / 2] + values[(values.size() - 1) / 2]) / 2;
}

std::int64_t as_amount(double minor) {
  constexpr auto most = static_cast<double>(largest_balance);
  return std::llround(std::clamp(minor, -most, most));
}

LiquidityFacts::Hour hour_at(const LiquidityFacts& facts, Micros at) {
  const auto found = facts.hours.find(at / one_hour * one_hour);
  return found == facts.hours.end() ? LiquidityFacts::Hour() : found->second;
}

double turnover(const LiquidityFacts& facts, Micros from, Micros to) {
  double sum = 0;
  for (auto hour = facts.hours.lower_bound(from); hour != facts.hours.lower_bound(std::max(from, to)); ++hour)
    sum += static_cast<double>(hour->second.came_in) + static_cast<double>(hour->second.went_out);
  return sum;
}

/// How much busier today has been than the same hours so long ago. The few payments of a night say
/// little, so both get a part of a usual day.
double pace_against(const LiquidityFacts& facts, Micros now, Micros ago) {
  const Micros from = now / one_day * one_day, to = std::min(now, facts.known_until) / one_hour * one_hour;
  const double ballast = 1 + turnover(facts, now - ago, now - ago + one_day) / 20;
  return std::clamp((turnover(facts, from, to) + ballast) / (turnover(facts, from - ago, to - ago) + ballast),
                    0.5, 2.0);
}

/// Plays each earlier week again from now on. Their median leaves out a payday or a holiday in one of them.
class UsualCourse {
 public:
  UsualCourse(const LiquidityFacts& facts, Micros now)
      : facts_(facts), tomorrow_((now / one_day + 1) * one_day) {
    for (Micros ago = one_week; ago <= liquidity_weeks * one_week && now - ago >= facts.known_from;
         ago += one_week)
      paces_.push_back(pace_against(facts, now, ago));
    changes_.resize(paces_.size());
  }

  /// REQUIRES: both moments are in one hour.
  void pass(Micros from, Micros to) {
    for (std::size_t week = 0; week < changes_.size(); ++week) {
      const auto then = hour_at(facts_, from - static_cast<Micros>(week + 1) * one_week);
      changes_[week] += static_cast<double>(then.came_in - then.went_out) * static_cast<double>(to - from) /
                        one_hour * (from < tomorrow_ ? paces_[week] : 1);
    }
  }
  double change() const { return median_of(changes_); }
  int weeks() const { return static_cast<int>(changes_.size()); }

 private:
  const LiquidityFacts& facts_;
  Micros tomorrow_;
  std::vector<double> paces_, changes_;
};

double due_until(const LiquidityFacts& facts, Micros at) {
  double sum = 0;
  for (const auto& one : facts.due)
    if (one.at <= at) sum += static_cast<double>(one.amount);
  return sum;
}

/// Where the line between two points crosses zero; 0: nowhere.
Micros first_moment_below_zero(const std::vector<LiquidityOutlook::Point>& points) {
  const auto dry = std::ranges::find_if(points, [](const auto& point) { return point.available < 0; });
  if (dry == points.end()) return 0;
  if (dry == points.begin()) return dry->at;
  const auto& before = *std::prev(dry);
  const double part =
      static_cast<double>(before.available) / static_cast<double>(before.available - dry->available);
  return before.at + std::llround(part * static_cast<double>(dry->at - before.at));
}

/// A refill is proposed when the money would not last a day that is so much busier than usual, and fills up
/// for a still busier one.
constexpr double busy_day = 1.1, busiest_day = 1.25;

/// Until then no refill of a later business day can have arrived.
Micros reach_of_refill(std::span<const WindowAnswer> sessions, Micros now) {
  const auto later = std::ranges::find_if(
      sessions, [&](const WindowAnswer& one) { return one.value_date > sessions.front().value_date; });
  const Micros next_chance = later == sessions.end() ? now + one_day : opening_of(*later);
  return std::max(next_chance, now + 8 * one_hour) + time_to_act + one_hour;
}

/// `usual`: for each point of the outlook, what the usual payments have changed by then.
void plan_refill(LiquidityOutlook& outlook, std::span<const double> usual,
                 std::span<const WindowAnswer> sessions, Micros now) {
  const auto course_on = [&, reach = reach_of_refill(sessions, now)](double day) {
    auto points = outlook.expected;
    for (std::size_t i = 0; i < points.size(); ++i)
      points[i].available += as_amount(std::min(0.0, usual[i]) * (day - 1));
    std::erase_if(points, [&](const auto& point) { return point.at > reach; });
    return points;
  };
  const Micros dry_at = first_moment_below_zero(course_on(busy_day));
  // While the banks are closed, only what must leave at their opening is proposed.
  const Micros opens = sessions.empty() ? now : opening_of(sessions.front());
  if (dry_at == 0 ||
      (opens > now + one_hour && (outlook.runs_dry_at == 0 || outlook.runs_dry_at > opens + time_to_act)))
    return;

  const auto need =
      -std::ranges::min(course_on(busiest_day), {}, &LiquidityOutlook::Point::available).available;
  std::int64_t step = 1;  // two digits are enough
  while (need / step >= 100) step *= 10;
  outlook.refill = (need + step - 1) / step * step;
  outlook.refill_by = std::max(opens, last_chance_before(dry_at, sessions, now));
}

/// Recommends the top-up that is due now. If none is due yet, it recommends what the whole outlook lacks.
void recommend(LiquidityOutlook& outlook) {
  const bool is_due = outlook.refill > 0;
  const std::int64_t need = is_due ? outlook.refill : outlook.to_add;
  if (need <= outlook.incoming) return;
  outlook.recommended = need - outlook.incoming;
  outlook.recommended_by = is_due ? outlook.refill_by : outlook.add_by;
}
}  // namespace

LiquidityOutlook foresee(const LiquidityFacts& facts, std::span<const WindowAnswer> sessions, Micros now) {
  UsualCourse usual(facts, now);
  // The usual course has the usual settlements of merchants. So only what they are owed beyond that is added.
  const LiquidityFacts merchants{facts.account, facts.hours_of_merchants, facts.known_from, facts.known_until,
                                 facts.due_to_merchants};
  UsualCourse usual_settlements(merchants, now);
  const auto all_due_until = [&](Micros at) {
    return due_until(facts, at) + std::max(0.0, due_until(merchants, at) + usual_settlements.change());
  };
  LiquidityOutlook outlook{.account = facts.account,
                           .queued = as_amount(all_due_until(now)),
                           .weeks = usual.weeks(),
                           .next_cut_off = sessions.empty() ? 0 : cut_off_of(sessions.front()),
                           .incoming = facts.incoming};
  std::vector<LiquidityOutlook::Point> with_luck;
  std::vector<double> usual_changes;
  const auto expect = [&](Micros at) {
    const auto left =
        as_amount(static_cast<double>(available(facts.account)) + usual.change() - all_due_until(at));
    outlook.expected.push_back({at, left});
    usual_changes.push_back(usual.change());
    with_luck.push_back({at, left + as_amount(std::abs(usual.change()) * usual_error)});
    outlook.to_add = std::max(outlook.to_add, -left);
  };
  expect(now);
  for (Micros at = now, end = end_of_outlook(sessions, now); at < end; at = outlook.expected.back().at) {
    const Micros next = (at / one_hour + 1) * one_hour;
    if (!facts.follows_windows || opens_on_day_of(sessions, at))
      for (UsualCourse* course : {&usual, &usual_settlements}) course->pass(at, next);
    expect(next);
  }
  outlook.scheduled =
      std::max<std::int64_t>(0, as_amount(all_due_until(outlook.expected.back().at)) - outlook.queued);
  outlook.runs_dry_at = first_moment_below_zero(outlook.expected);
  plan_refill(outlook, usual_changes, sessions, now);
  if (outlook.runs_dry_at != 0) {
    outlook.add_by = last_chance_before(outlook.runs_dry_at, sessions, now);
    outlook.urgent = must_act_now(first_moment_below_zero(with_luck), sessions, now);
  }
  recommend(outlook);
  return outlook;
}
}  // namespace settled
