// The system's time zones, read from its compiled zone files (TZif, RFC 9636). The C library's TZ is not
// used, because it belongs to the whole process. The zones of <chrono> fall back to data that is as old as
// the compiler, without saying so. Debian's libdate-tz 3.0.1 stops at the last change that a file lists. It
// ignores the rule in the footer, and slim zone files have nothing else for New York after 2007 (its issues
// 563, 760, 794). Abseil 20220623 ignores the rule of a file without changes, and takes a rule that has no
// end.
#pragma once
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {

/// One time zone: a list of changes, and the footer's rule for the time after the last one.
class TimeZone {
 public:
  /// Returns nothing if the data is damaged, has no 64-bit times, or counts leap seconds.
  static std::optional<TimeZone> from_tzif(std::string_view bytes);
  /// Local time minus UTC.
  std::chrono::seconds offset(std::int64_t utc_seconds) const;

 private:
  /// When summer time begins or ends: a day in one of POSIX's three forms, and a local time.
  struct YearlyChange {
    enum class Form : std::uint8_t { month_week_day, julian_without_leap_day, day_of_year } form;
    int month = 0, week = 0, day = 0;
    std::int64_t seconds = 7200;
    /// Seconds since 1970 on the local clock, as it is before the change.
    std::int64_t local_in(int year) const;
  };
  struct Footer {
    std::int64_t standard = 0, summer = 0;
    std::optional<YearlyChange> to_summer, to_standard;  // both, or neither: no summer time
  };
  static std::optional<Footer> footer_from(std::string_view text);
  static std::optional<YearlyChange> change_from(std::string_view& text);

  std::int64_t before_ = 0;          // the offset before the first change
  std::vector<std::int64_t> times_;  // UTC, rising
  std::vector<std::int64_t> offsets_;
  std::optional<Footer> footer_;
};

/// Time zones by name. Each is read at its first use and kept until the process ends, so new zone data needs
/// a restart. Thread-safe.
class TimeZones {
 public:
  explicit TimeZones(std::filesystem::path folder = "/usr/share/zoneinfo") : folder_(std::move(folder)) {}
  /// Returns nothing if the system does not have this zone.
  std::optional<std::chrono::seconds> offset(std::string_view zone, std::int64_t utc_seconds) const;

 private:
  std::shared_ptr<const TimeZone> find(std::string_view zone) const;

  std::filesystem::path folder_;
  mutable std::shared_mutex mutex_;
  mutable std::map<std::string, std::shared_ptr<const TimeZone>, std::less<>> known_;
};

}  // namespace settled
