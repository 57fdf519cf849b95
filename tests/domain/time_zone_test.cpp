#include "domain/calendars/time_zone.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <ctime>
#include <fstream>
#include <limits>
#include <random>
#include <string>

using namespace settled;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(time_zone_test)

namespace {
std::int64_t utc(int year, unsigned month, unsigned day, int hour, int minute = 0, int second = 0) {
  const std::chrono::sys_days date{
      std::chrono::year_month_day{std::chrono::year{year}, std::chrono::month{month}, std::chrono::day{day}}};
  return date.time_since_epoch().count() * std::int64_t{86'400} + hour * 3600 + minute * 60 + second;
}
}  // namespace

BOOST_AUTO_TEST_CASE(paris_changes_at_one_o_clock_utc) {
  BOOST_TEST((system_zone_offset("Europe/Paris", utc(2026, 3, 29, 0, 59, 59)) == 1h));
  BOOST_TEST((system_zone_offset("Europe/Paris", utc(2026, 3, 29, 1)) == 2h));
  BOOST_TEST((system_zone_offset("Europe/Paris", utc(2026, 10, 25, 0, 59, 59)) == 2h));
  BOOST_TEST((system_zone_offset("Europe/Paris", utc(2026, 10, 25, 1)) == 1h));
}

BOOST_AUTO_TEST_CASE(west_africa_keeps_utc) {
  for (const auto* zone : {"Africa/Abidjan", "Africa/Accra"})
    for (unsigned month = 1; month <= 12; ++month)
      BOOST_TEST((system_zone_offset(zone, utc(2026, month, 15, 12)) == 0h), zone);
}

BOOST_AUTO_TEST_CASE(the_last_rule_of_a_zone_holds_for_ever) {
  BOOST_TEST((system_zone_offset("America/New_York", utc(2100, 3, 14, 6, 59, 59)) == -5h));
  BOOST_TEST((system_zone_offset("America/New_York", utc(2100, 3, 14, 7)) == -4h));
  BOOST_TEST((system_zone_offset("America/New_York", utc(2100, 11, 7, 5, 59, 59)) == -4h));
  BOOST_TEST((system_zone_offset("America/New_York", utc(2100, 11, 7, 6)) == -5h));
  // In the south summer lasts over New Year.
  BOOST_TEST((system_zone_offset("Australia/Sydney", utc(2100, 1, 1, 0)) == 11h));
  BOOST_TEST((system_zone_offset("Australia/Sydney", utc(2100, 7, 1, 0)) == 10h));
}

BOOST_AUTO_TEST_CASE(we_read_every_zone_as_the_c_library_does) {
  std::mt19937_64 chance(20260329);
  for (const auto* zone :
       {"Europe/Paris", "Europe/London", "Europe/Dublin", "America/New_York", "America/St_Johns",
        "Asia/Tehran", "Asia/Kathmandu", "Africa/Abidjan", "Africa/Accra", "Africa/Casablanca",
        "Africa/Cairo", "Africa/Lagos", "Australia/Lord_Howe", "Pacific/Apia", "America/Santiago",
        "America/Nuuk", "Asia/Gaza", "UTC"}) {
    BOOST_REQUIRE(::setenv("TZ", zone, 1) == 0);
    ::tzset();
    for (int i = 0; i < 2'000; ++i) {
      const auto at =
          std::uniform_int_distribution<std::int64_t>(utc(1971, 1, 1, 0), utc(2120, 1, 1, 0))(chance);
      const std::time_t time = at;
      std::tm local{};
      ::localtime_r(&time, &local);
      const auto ours = system_zone_offset(zone, at);
      BOOST_REQUIRE_MESSAGE(
          (ours && ours->count() == local.tm_gmtoff),
          zone << " at " << at << ": ours " << (ours ? ours->count() : -1) << ", theirs " << local.tm_gmtoff);
    }
  }
}

BOOST_AUTO_TEST_CASE(an_older_name_of_a_zone_is_known) {
  BOOST_TEST((system_zone_offset("Asia/Calcutta", utc(2026, 1, 1, 0)) == 5h + 30min));
  BOOST_TEST((system_zone_offset("US/Eastern", utc(2026, 7, 1, 0)) == -4h));
}

BOOST_AUTO_TEST_CASE(a_zone_is_known_at_any_moment) {
  using Limits = std::numeric_limits<std::int64_t>;
  BOOST_TEST(system_zone_offset("Europe/Paris", Limits::min()).has_value());
  BOOST_TEST(system_zone_offset("Europe/Paris", Limits::max()).has_value());
  BOOST_TEST((system_zone_offset("Europe/Paris", utc(9999, 7, 1, 0)) == 2h));
}

BOOST_AUTO_TEST_CASE(the_zones_are_those_of_the_system_and_not_of_the_compiler) {
  std::ifstream file("/usr/share/zoneinfo/tzdata.zi");
  std::string first_line;
  std::getline(file, first_line);
  BOOST_TEST(first_line == "# version " + std::chrono::get_tzdb().version);
}

BOOST_AUTO_TEST_CASE(only_the_name_of_a_zone_is_known) {
  for (const auto* zone : {"", "../../../etc/passwd", "/etc/localtime", "Europe", "Europe/Nowhere",
                           "tzdata.zi", "Europe/Paris/../Paris", ".", "zone.tab", "right/Europe/Paris"})
    BOOST_TEST(!system_zone_offset(zone, 0), zone);
  BOOST_TEST(!system_zone_offset(std::string(5'000, 'A'), 0));
}

BOOST_AUTO_TEST_SUITE_END()
