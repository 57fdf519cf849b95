// Holiday calendars as data. A rule gives the day of a holiday in every year, so it needs no yearly care.
// Holidays without such a rule are listed as single dates.
#pragma once
#include "domain/refusal.hpp"
#include "text/time.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {

/// A calendar day. Together with a time zone it becomes a moment.
using Date = std::chrono::sys_days;
/// "2026-03-29". REQUIRES: a year of at most four digits.
std::string to_string(Date date);
/// Reads YYYY-MM-DD. Returns nullopt for any other form, and for a day that does not exist.
std::optional<Date> date_from(std::string_view text);
/// Both in UTC.
constexpr Date utc_day_of(Micros at) { return Date(std::chrono::days(at / one_day)); }
constexpr Micros utc_start_of(Date day) { return day.time_since_epoch().count() * one_day; }
constexpr Micros utc_end_of(Date day) { return utc_start_of(day) + one_day; }
Date easter_sunday(int year);  // Gregorian calendar, from 1583

enum class HolidayKind : std::uint8_t {
  fixed,         // every year on `month` and `day`
  easter,        // `days` after Easter Sunday: -2 Good Friday, 1 Easter Monday, 39 Ascension, 50 Whit Monday
  nth_weekday,   // the `nth` `weekday` of `month`
  last_weekday,  // the last `weekday` of `month`
  single,        // on `date` only: for holidays that are announced year by year
};
std::string_view to_string(HolidayKind kind);
std::optional<HolidayKind> holiday_kind_from(std::string_view text);

/// What happens if a holiday falls on a weekend. The day itself stays a holiday in each case.
enum class Observance : std::uint8_t {
  as_it_falls,
  sunday_to_monday,         // Sunday adds the Monday, Saturday adds nothing (the Federal Reserve's rule)
  weekend_to_next_weekday,  // adds the next day from Monday to Friday that is no holiday yet
};
std::string_view to_string(Observance observance);
std::optional<Observance> observance_from(std::string_view text);

/// Each kind uses only the fields that it names. Weekdays follow ISO 8601: 1 Monday … 7 Sunday.
struct HolidayRule {
  std::string name;
  HolidayKind kind = HolidayKind::fixed;
  int month = 0;
  int day = 0;
  int days = 0;
  int nth = 0;
  int weekday = 0;
  std::optional<Date> date;
  Observance observance = Observance::as_it_falls;
  int first_year = 0;        // 0: no first year
  int last_year = 0;         // 0: no last year
  bool provisional = false;  // the date may still change: an operator should check it
  friend bool operator==(const HolidayRule&, const HolidayRule&) = default;
};

struct Calendar {
  std::string name;  // such as "TARGET"; windows refer to it
  std::vector<HolidayRule> rules;
  friend bool operator==(const Calendar&, const Calendar&) = default;
};
/// Per calendar. Enough for twenty years of holidays that are announced one by one.
inline constexpr std::size_t calendar_rules_max = 400;
const Calendar* find_calendar(const std::vector<Calendar>& calendars, std::string_view name);

struct Holiday {
  Date date;
  std::string name;
  bool substitute = false;  // the free day that replaces a holiday on a weekend
  bool provisional = false;
  friend bool operator==(const Holiday&, const Holiday&) = default;
};

/// Sorted by date. Holidays on the same day are in the order of their rules. A substitute belongs to the year
/// of its holiday, even if it falls in the next one.
std::vector<Holiday> holidays_in(const Calendar& calendar, int year);
std::optional<Holiday> holiday_on(const Calendar& calendar, Date date);

/// Holidays of calendars that do not change. Each year of a calendar is computed only once. Make a new table
/// when a calendar changes.
class HolidayTable {
 public:
  /// Returns null if the day is no holiday. REQUIRES: a calendar has the same rules in every call.
  const Holiday* on(const Calendar& calendar, Date date);

 private:
  std::map<std::pair<std::string, int>, std::vector<Holiday>> years_;  // by the calendar's name and the year
};

/// True if the calendar has holidays that are announced year by year, but none for this year.
bool lacks_announced_days(const Calendar& calendar, int year);

/// All errors in a calendar. Empty if it can be used. Fields are JSON pointers ("/rules/3/day").
std::vector<Refusal> problems(const Calendar& calendar);

}  // namespace settled
