#include "domain/calendars/time_zone.hpp"

#include <algorithm>
#include <stdexcept>

// libstdc++ lets a program say where the zones are. Left alone, conda-forge's build looks beside the program,
// finds nothing, and silently takes a copy that is as old as the compiler.
namespace __gnu_cxx {
const char* zoneinfo_dir_override() { return "/usr/share/zoneinfo"; }
}  // namespace __gnu_cxx

namespace settled {

std::optional<std::chrono::seconds> system_zone_offset(std::string_view zone, std::int64_t utc_seconds) {
  namespace chrono = std::chrono;
  if (zone == "UTC") return chrono::seconds{0};
  if (zone.empty()) return std::nullopt;
  // get_info throws for a moment beyond the years of <chrono>.
  constexpr chrono::sys_seconds earliest = chrono::sys_days{chrono::year{0} / 1 / 1};
  constexpr chrono::sys_seconds latest = chrono::sys_days{chrono::year{10'001} / 1 / 1};
  const auto moment = std::clamp(chrono::sys_seconds{chrono::seconds{utc_seconds}}, earliest, latest);
  try {
    return chrono::locate_zone(zone)->get_info(moment).offset;
  } catch (const std::runtime_error&) {
    return std::nullopt;
  }
}

}  // namespace settled
