// Settlement windows: when a rail takes orders, and for which business day they count. A window's times are
// local times in its time zone. They are converted to UTC for each day, so no other code has to care about
// the hour that summer time skips or repeats.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/money.hpp"
#include "domain/settlements/settlement.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {

/// Returns local time minus UTC in an IANA time zone at a moment (seconds since 1970, UTC). Returns nullopt
/// for an unknown zone. The system's time zones are in domain/calendars/time_zone.hpp.
using ZoneOffset =
    std::function<std::optional<std::chrono::seconds>(std::string_view zone, std::int64_t utc_seconds)>;

/// One opening for one business day. Times are minutes of local time since midnight of that day: 480 is
/// 08:00, -180 is 21:00 of the day before, 1500 is 01:00 of the day after.
struct Session {
  int opens = 0;
  int closes = 0;
  int cut_off = 0;  // later orders count for the next session; at most `closes`
  friend bool operator==(const Session&, const Session&) = default;
};

/// When orders of one kind are taken. If several definitions are in force on a business day, the most
/// specific one decides: first one for the currency and the method, then one for the currency, then one for
/// the method, then one for all orders. If several are equally specific, all their sessions count.
struct WindowDefinition {
  std::string name;                  // "STAR-UEMOA"
  std::optional<Currency> currency;  // nullopt: every currency
  std::optional<Method> method;      // nullopt: every method
  std::string zone;                  // "Africa/Abidjan"
  std::vector<int> weekdays;         // business days, ISO 8601: 1 Monday … 7 Sunday
  std::string calendar;              // closed on its holidays; empty: none; unknown name: always closed
  std::optional<Date> effective_from;
  std::optional<Date> effective_to;  // the last day in force
  std::vector<Session> sessions;
  bool resolves_gridlock = false;  // while it is open, it nets the orders that wait for funds
  friend bool operator==(const WindowDefinition&, const WindowDefinition&) = default;
};

/// Always open, for all orders, with the days of UTC. The development profile uses it.
WindowDefinition always_open();

/// All errors in a definition. Empty if it can be used. Fields are JSON pointers.
std::vector<Refusal> problems(const WindowDefinition& window, const std::vector<Calendar>& calendars,
                              const ZoneOffset& zone_offset);

enum class WindowState : std::uint8_t {
  open,
  after_cut_off,  // the session still runs, but new orders count for the next one
  closed,
  none,  // no definition will ever open for such orders
};
std::string_view to_string(WindowState state);

struct WindowQuestion {
  Currency currency;
  Method method = Method::LOCAL_ACH;
  std::int64_t now = 0;  // seconds since 1970, UTC
  /// The order's settlement date. The order goes into no session of an earlier business day.
  std::optional<Date> not_before;
};

/// The session that an order would go into: the one that is open, or else the next one. Times are seconds
/// since 1970, UTC. A session takes orders from `opens_at` until just before `next_cut_off`. The answer is
/// valid until `next_cut_off` if the window is open, and otherwise until `opens_at`.
struct WindowAnswer {
  WindowState state = WindowState::none;
  std::string window;  // name of the definition
  std::string zone;
  std::int64_t opens_at = 0;
  std::int64_t closes_at = 0;
  std::int64_t next_cut_off = 0;
  Date value_date{};
  Text reason;  // why it is not open, for people; empty if it is open
};

/// An order's settlement date is at most this many days ahead.
inline constexpr int settlement_days_ahead = 365;

/// Windows and calendars, prepared for many questions: holidays and business days are computed only once.
/// Make a new timetable when a window or a calendar changes.
class Timetable {
 public:
  /// REQUIRES: `problems` finds no errors in the definitions and calendars.
  Timetable(std::vector<WindowDefinition> windows, std::vector<Calendar> calendars, ZoneOffset zone_offset)
      : windows_(std::move(windows)),
        calendars_(std::move(calendars)),
        zone_offset_(std::move(zone_offset)) {}
  Timetable(const Timetable&) = delete;
  Timetable& operator=(const Timetable&) = delete;

  /// Finds the session for an order with any allowed settlement date.
  WindowAnswer decide(const WindowQuestion& question);

 private:
  struct Opening {
    std::int64_t opens = 0, closes = 0, cut_off = 0;
  };
  /// One window on one of its business days.
  struct BusinessDay {
    Date date;
    const WindowDefinition* window;
    std::optional<std::vector<Opening>> openings;  // computed when they are first needed
  };
  /// A window that is for the order in question. If several are in force on a day, the highest rank decides.
  struct Candidate {
    int rank = 0;
    std::size_t window = 0;
    auto operator<=>(const Candidate&) const = default;
  };
  using Candidates = std::vector<Candidate>;

  Candidates candidates_for(const WindowQuestion& q) const;
  std::vector<BusinessDay>& business_days(const Candidates& candidates, Date first);
  const std::vector<Opening>& openings_of(BusinessDay& day) const;
  /// Why the window is closed on this day. Empty if it is not.
  Text day_off(const WindowDefinition& window, Date date);
  Text why_never(const Candidates& candidates, const WindowQuestion& q);
  Text why_closed(const WindowAnswer& next, const WindowDefinition& window, const WindowQuestion& q);

  const std::vector<WindowDefinition> windows_;
  const std::vector<Calendar> calendars_;
  const ZoneOffset zone_offset_;
  HolidayTable holidays_;
  Date first_{};  // the first of the business days that are kept
  std::map<Candidates, std::vector<BusinessDay>> business_days_;
};

/// Answers one question with a timetable that is not kept.
WindowAnswer decide(const std::vector<WindowDefinition>& windows, const std::vector<Calendar>& calendars,
                    const WindowQuestion& question, const ZoneOffset& zone_offset);

/// Returns the moment at which clocks in `zone` show `minutes` after midnight of `date`. If summer time skips
/// this local time, that is the moment of the skip. If the time comes twice, it is the first one, or with
/// `second` the second one. Returns nullopt for an unknown zone.
std::optional<std::int64_t> moment_of(Date date, int minutes, std::string_view zone,
                                      const ZoneOffset& zone_offset, bool second = false);

/// "08:00", "21:00 the day before", "01:00 the day after".
Text clock_text(int minutes);

}  // namespace settled
