#include "domain/calendars/window.hpp"

#include "text/catalogue/general.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <limits>
#include <tuple>

namespace settled {
namespace {
using std::chrono::days;

constexpr int day_minutes = 24 * 60;
constexpr int days_ahead = 3 + settlement_days_ahead + 14;  // 3 days back; 14 more for holidays at the end

Date local_date(std::int64_t utc, std::chrono::seconds offset) {
  return std::chrono::floor<days>(std::chrono::sys_seconds{std::chrono::seconds{utc} + offset});
}

bool on_weekday(const WindowDefinition& window, Date date) {
  const auto day = static_cast<int>(std::chrono::weekday{date}.iso_encoding());
  return std::find(window.weekdays.begin(), window.weekdays.end(), day) != window.weekdays.end();
}

bool in_force(const WindowDefinition& window, Date date) {
  return (!window.effective_from || *window.effective_from <= date) &&
         (!window.effective_to || date <= *window.effective_to);
}

/// Returns how specific the definition is, or nullopt if it is not for such orders. Higher is more specific.
std::optional<int> rank(const WindowDefinition& window, const WindowQuestion& q) {
  if (window.currency && *window.currency != q.currency) return std::nullopt;
  if (window.method && *window.method != q.method) return std::nullopt;
  return (window.currency ? 2 : 0) + (window.method ? 1 : 0);
}

void session_problems(const WindowDefinition& window, std::vector<Refusal>& out) {
  const auto at = [](std::size_t i, std::string_view field) {
    return "/sessions/" + std::to_string(i) + std::string(field);
  };
  const auto wrong = [&out](std::string field, Text detail, Text allowed = {}) {
    out.push_back({Errc::invalid_value, std::move(field), std::move(detail), std::move(allowed)});
  };
  bool sound = true;
  for (std::size_t i = 0; i < window.sessions.size(); ++i) {
    const Session& s = window.sessions[i];
    const auto before = out.size();
    if (s.opens < -day_minutes || s.opens >= day_minutes)
      wrong(at(i, "/opens"), say_window("opens_too_far"), say_window("opens_range"));
    else if (s.closes <= s.opens)
      wrong(at(i, "/closes"), say_window("empty_session", clock_text(s.closes), clock_text(s.opens)),
            say_window("closes_later"));
    else if (s.closes - s.opens > day_minutes)
      wrong(at(i, "/closes"), say_window("long_session"));
    else if (s.cut_off <= s.opens || s.cut_off > s.closes)
      wrong(at(i, "/cut_off"), say_window("cut_off_outside", clock_text(s.cut_off)),
            say_window("cut_off_range", clock_text(s.opens), clock_text(s.closes)));
    sound = sound && out.size() == before;
  }
  if (!sound) return;
  // Compare every two sessions on the same business day and on days up to two days apart. One session may end
  // exactly when the next one opens.
  for (std::size_t i = 0; i < window.sessions.size(); ++i)
    for (std::size_t j = 0; j < window.sessions.size(); ++j)
      for (int apart = 0; apart <= 2; ++apart) {
        if (apart == 0 && j <= i) continue;
        const bool both_days = std::any_of(window.weekdays.begin(), window.weekdays.end(), [&](int day) {
          const int later = (day - 1 + apart) % 7 + 1;
          return std::find(window.weekdays.begin(), window.weekdays.end(), later) != window.weekdays.end();
        });
        const Session &a = window.sessions[i], &b = window.sessions[j];
        const int shift = apart * day_minutes;
        if (!both_days || a.closes <= b.opens + shift || b.closes + shift <= a.opens) continue;
        wrong(at(j, "/opens"),
              apart == 0
                  ? say_window("sessions_overlap", clock_text(a.closes), clock_text(b.opens))
                  : say_window("sessions_overlap_later", clock_text(a.closes), apart, clock_text(b.opens)),
              say_window("sessions_in_turn"));
      }
}
}  // namespace

std::string_view to_string(WindowState state) {
  switch (state) {
    case WindowState::open:
      return "open";
    case WindowState::after_cut_off:
      return "after_cut_off";
    case WindowState::closed:
      return "closed";
    case WindowState::none:
      return "none";
  }
  return "none";
}

Text clock_text(int minutes) {
  const bool before = minutes < 0;
  const bool after = minutes > day_minutes;  // 24:00 still belongs to the day
  const int of_day = before ? minutes + day_minutes : after ? minutes - day_minutes : minutes;
  const auto two = [](int n) { return (n < 10 ? "0" : "") + std::to_string(n); };
  auto time = two(of_day / 60) + ':' + two(of_day % 60);
  return before  ? say_window("day_before", time)
         : after ? say_window("day_after", time)
                 : verbatim(std::move(time));
}

WindowDefinition always_open() {
  WindowDefinition window;
  window.name = "always open";
  window.zone = "UTC";
  window.weekdays = {1, 2, 3, 4, 5, 6, 7};
  window.sessions = {{0, day_minutes, day_minutes}};
  return window;
}

std::optional<std::int64_t> moment_of(Date date, int minutes, std::string_view zone,
                                      const ZoneOffset& zone_offset, bool second) {
  constexpr std::int64_t day = 86'400;
  const std::int64_t local = date.time_since_epoch().count() * day + minutes * std::int64_t{60};
  // No zone changes its offset twice within two days. So the offsets one day earlier and one day later are
  // those before and after a change.
  const auto before = zone_offset(zone, local - day), after = zone_offset(zone, local + day);
  if (!before || !after) return std::nullopt;
  const std::int64_t by_before = local - before->count(), by_after = local - after->count();
  if (by_before == by_after) return by_before;
  const bool before_holds = zone_offset(zone, by_before) == before;
  const bool after_holds = zone_offset(zone, by_after) == after;
  if (before_holds && after_holds)
    return second ? std::max(by_before, by_after) : std::min(by_before, by_after);
  if (before_holds) return by_before;
  if (after_holds) return by_after;
  // Summer time skips this time. Find the moment of the change. It lies between the two results.
  std::int64_t earlier = std::min(by_before, by_after), later = std::max(by_before, by_after);
  while (later - earlier > 1) {
    const auto middle = earlier + (later - earlier) / 2;
    (zone_offset(zone, middle) == before ? earlier : later) = middle;
  }
  return later;
}

std::vector<Refusal> problems(const WindowDefinition& window, const std::vector<Calendar>& calendars,
                              const ZoneOffset& zone_offset) {
  std::vector<Refusal> out;
  const auto missing = [&out](std::string field, Text detail, Text allowed = {}) {
    out.push_back({Errc::missing_field, std::move(field), std::move(detail), std::move(allowed)});
  };
  const auto wrong = [&out](std::string field, Text detail, Text allowed = {}) {
    out.push_back({Errc::invalid_value, std::move(field), std::move(detail), std::move(allowed)});
  };
  if (window.name.empty()) missing("/name", say_window("window_nameless"));
  if (window.zone.empty())
    missing("/zone", say_window("window_zoneless"), say_window("zone_form"));
  else if (!zone_offset(window.zone, 0))
    wrong("/zone", say_window("unknown_zone", excerpt(window.zone)), say_window("zone_form"));
  if (!window.calendar.empty() && find_calendar(calendars, window.calendar) == nullptr)
    wrong("/calendar", say_window("no_calendar", excerpt(window.calendar)), say_window("a_calendar"));
  if (window.effective_from && window.effective_to && *window.effective_to < *window.effective_from)
    wrong("/effective_to", say_window("window_ends_early"),
          say("or_later", to_string(*window.effective_from)));
  if (window.weekdays.empty()) missing("/weekdays", say_window("no_weekday"), say_window("weekdays_form"));
  for (std::size_t i = 0; i < window.weekdays.size(); ++i) {
    const auto at = window.weekdays.begin() + static_cast<std::ptrdiff_t>(i);
    if (*at < 1 || *at > 7)
      wrong("/weekdays/" + std::to_string(i), say_window("not_a_weekday", *at), say_window("weekdays_form"));
    else if (std::find(window.weekdays.begin(), at, *at) != at)
      wrong("/weekdays/" + std::to_string(i), say_window("weekday_twice", *at), say_window("weekdays_form"));
  }
  if (window.sessions.empty()) missing("/sessions", say_window("no_session"));
  session_problems(window, out);
  return out;
}

Timetable::Candidates Timetable::candidates_for(const WindowQuestion& q) const {
  Candidates candidates;
  for (std::size_t i = 0; i < windows_.size(); ++i)
    if (const auto its_rank = rank(windows_[i], q)) candidates.push_back({*its_rank, i});
  return candidates;
}

Text Timetable::day_off(const WindowDefinition& window, Date date) {
  if (!on_weekday(window, date)) return say_window("not_this_weekday", window.name);
  if (window.calendar.empty()) return {};
  const Calendar* calendar = find_calendar(calendars_, window.calendar);
  // Without the calendar we do not know the holidays, so the window stays closed.
  if (calendar == nullptr) return say_window("calendar_gone", window.name, window.calendar);
  const auto* holiday = holidays_.on(*calendar, date);
  if (holiday == nullptr) return {};
  return holiday->provisional ? say_window("provisional_holiday", window.name, to_string(date), holiday->name)
                              : say_window("holiday", window.name, to_string(date), holiday->name);
}

std::vector<Timetable::BusinessDay>& Timetable::business_days(const Candidates& candidates, Date first) {
  if (first != first_) business_days_.clear();
  first_ = first;
  const auto [at, fresh] = business_days_.try_emplace(candidates);
  if (!fresh) return at->second;
  for (int ahead = 0; ahead <= days_ahead; ++ahead) {
    const Date date = first + days{ahead};
    int deciding = -1;
    for (const auto& c : candidates)
      if (in_force(windows_[c.window], date)) deciding = std::max(deciding, c.rank);
    for (const auto& c : candidates)
      if (const auto& window = windows_[c.window];
          c.rank == deciding && in_force(window, date) && day_off(window, date).empty())
        at->second.push_back({date, &window, std::nullopt});
  }
  return at->second;
}

const std::vector<Timetable::Opening>& Timetable::openings_of(BusinessDay& day) const {
  if (day.openings) return *day.openings;
  auto& openings = day.openings.emplace();
  const auto at = [&](int minutes, bool second) {
    return moment_of(day.date, minutes, day.window->zone, zone_offset_, second);
  };
  for (const Session& session : day.window->sessions) {
    // A local time that comes twice: open at the second one and close at the first one. Then the session is
    // open however the bank reads its clock. If this leaves nothing, because both ends are within that hour,
    // open at the first one.
    const auto closes = at(session.closes, false), cut_off = at(session.cut_off, false);
    auto opens = at(session.opens, true);
    if (!opens || !closes || !cut_off) break;  // the time zone is not known
    if (*opens >= *cut_off) opens = at(session.opens, false);
    if (*opens < *cut_off) openings.push_back({*opens, *closes, *cut_off});  // else summer time skipped it
  }
  return openings;
}

Text Timetable::why_never(const Candidates& candidates, const WindowQuestion& q) {
  const auto currency = q.currency.code(), method = to_string(q.method);
  if (candidates.empty()) return say_window("window_undefined", currency, method);
  Text why;
  for (const auto& c : candidates) {
    const auto& window = windows_[c.window];
    // We cannot read the clock of this window, so it stays closed. A less specific window must not decide in
    // its place.
    if (!zone_offset_(window.zone, q.now)) return say_window("zone_gone", window.name, window.zone);
    if (!window.calendar.empty() && find_calendar(calendars_, window.calendar) == nullptr)
      return say_window("calendar_gone", window.name, window.calendar);
    const Date today = local_date(q.now, *zone_offset_(window.zone, q.now));
    if (window.effective_to && *window.effective_to < today)
      why = say_window("window_over", window.name, to_string(*window.effective_to));
    else if (window.effective_from && today < *window.effective_from)
      why = say_window("window_to_come", window.name, to_string(*window.effective_from));
    else if (auto off = day_off(window, today); !off.empty())
      why = std::move(off);
  }
  return why.empty() ? say_window("never_opens", currency, method)
                     : say_window("never_opens_why", currency, method, std::move(why));
}

Text Timetable::why_closed(const WindowAnswer& next, const WindowDefinition& window,
                           const WindowQuestion& q) {
  const auto offset = zone_offset_(window.zone, q.now).value_or(std::chrono::seconds{0});
  const Date today = local_date(q.now, offset);
  if (q.not_before && next.value_date >= *q.not_before && *q.not_before > today)
    return say_window("dated_order", to_string(*q.not_before));
  if (auto off = day_off(window, today); !off.empty()) return off;
  if (local_date(next.opens_at, offset) == today) return say_window("not_open_yet", window.name);
  return say_window("closed_today", window.name);
}

WindowAnswer Timetable::decide(const WindowQuestion& q) {
  WindowAnswer answer;
  const WindowDefinition* best = nullptr;
  Opening found;
  Text after_cut_off;
  const auto look_at = [&](BusinessDay& day) {
    for (const Opening& opening : openings_of(day)) {
      if (opening.opens <= q.now && q.now < opening.closes && opening.cut_off <= q.now)
        after_cut_off = say_window("cut_off_passed", day.window->name);
      if (opening.cut_off <= q.now || (q.not_before && day.date < *q.not_before)) continue;
      // Take the session that opens first. If several are open, take the one with the latest cut-off.
      const auto order = [&q](const Opening& o) {
        return std::tuple(std::max(o.opens, q.now), -o.cut_off, o.opens);
      };
      if (best != nullptr && order(found) <= order(opening)) continue;
      best = day.window;
      found = opening;
      answer.value_date = day.date;
    }
  };
  // Begin with the earliest business day whose session can still be open: a session may open the day before
  // and end the day after, in any time zone. End with the latest day whose session can have opened.
  const Date first = local_date(q.now, std::chrono::seconds{0}) - days{3};
  const Date begun = first + days{5};
  const auto candidates = candidates_for(q);
  auto& all = business_days(candidates, first);
  auto day = all.begin();
  for (; day != all.end() && day->date <= begun; ++day) look_at(*day);
  if (q.not_before)
    day = std::lower_bound(day, all.end(), *q.not_before,
                           [](const BusinessDay& d, Date date) { return d.date < date; });
  // A later day's session may open before an earlier day's (at 21:00 the day before). So look two days
  // further.
  for (; day != all.end() && (best == nullptr || day->date <= answer.value_date + days{2}); ++day)
    look_at(*day);

  if (best == nullptr) {
    answer.reason = why_never(candidates, q);
    return answer;
  }
  answer.window = best->name;
  answer.zone = best->zone;
  answer.opens_at = found.opens;
  answer.closes_at = found.closes;
  answer.next_cut_off = found.cut_off;
  if (found.opens <= q.now) {
    answer.state = WindowState::open;
  } else if (!after_cut_off.empty()) {
    answer.state = WindowState::after_cut_off;
    answer.reason = after_cut_off;
  } else {
    answer.state = WindowState::closed;
    answer.reason = why_closed(answer, *best, q);
  }
  return answer;
}

WindowAnswer decide(const std::vector<WindowDefinition>& windows, const std::vector<Calendar>& calendars,
                    const WindowQuestion& question, const ZoneOffset& zone_offset) {
  return Timetable(windows, calendars, zone_offset).decide(question);
}

}  // namespace settled
