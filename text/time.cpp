#include "text/time.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>

namespace settled {
namespace {
Micros* wall_time_lag = nullptr;

/// Takes a number of exactly `size` digits from the front; -1: there is none.
int take_digits(std::string_view& rest, std::size_t size) {
  if (rest.size() < size) return -1;
  int value = 0;
  for (const char c : rest.substr(0, size)) {
    if (c < '0' || c > '9') return -1;
    value = value * 10 + (c - '0');
  }
  rest.remove_prefix(size);
  return value;
}

/// Takes one of these characters from the front.
bool take_one(std::string_view& rest, std::string_view of) {
  if (rest.empty() || of.find(rest.front()) == of.npos) return false;
  rest.remove_prefix(1);
  return true;
}

/// "+01:00" in minutes, "Z" or nothing as 0. A URL turns the plus sign into a blank.
std::optional<int> take_offset(std::string_view& rest) {
  if (rest.empty() || take_one(rest, "Zz")) return 0;
  const int sign = rest.front() == '-' ? -1 : 1;
  if (!take_one(rest, "+- ")) return std::nullopt;
  const int hours = take_digits(rest, 2);
  if (hours < 0 || hours > 23 || !take_one(rest, ":")) return std::nullopt;
  const int minutes = take_digits(rest, 2);
  if (minutes < 0 || minutes > 59) return std::nullopt;
  return sign * (hours * 60 + minutes);
}
}  // namespace

std::optional<Micros> time_from(std::string_view text) {
  using namespace std::chrono;
  const int y = take_digits(text, 4);
  if (y < 1 || !take_one(text, "-")) return std::nullopt;
  const int m = take_digits(text, 2);
  if (m < 0 || !take_one(text, "-")) return std::nullopt;
  const int d = take_digits(text, 2);
  if (d < 0) return std::nullopt;
  const year_month_day day{year{y}, month{static_cast<unsigned>(m)},
                           std::chrono::day{static_cast<unsigned>(d)}};
  if (!day.ok()) return std::nullopt;
  Micros at = duration_cast<microseconds>(sys_days{day}.time_since_epoch()).count();
  if (text.empty()) return at;
  if (!take_one(text, "Tt ")) return std::nullopt;
  const int h = take_digits(text, 2);
  if (h < 0 || h > 23 || !take_one(text, ":")) return std::nullopt;
  const int min = take_digits(text, 2);
  if (min < 0 || min > 59) return std::nullopt;
  int s = 0;
  Micros fraction = 0;
  if (take_one(text, ":")) {
    s = take_digits(text, 2);
    if (s < 0 || s > 59) return std::nullopt;
    if (take_one(text, ".")) {
      Micros unit = 100'000;
      int digit = take_digits(text, 1);
      if (digit < 0) return std::nullopt;
      for (; digit >= 0; digit = take_digits(text, 1), unit /= 10) fraction += digit * unit;
    }
  }
  const auto offset = take_offset(text);
  if (!offset || !text.empty()) return std::nullopt;
  return at + (Micros{h} * 3600 + (min - *offset) * 60 + s) * 1'000'000 + fraction;
}

// Each receipt has several times, and snprintf took 3 % of a settlement's CPU.
std::string rfc3339(Micros at) {
  using namespace std::chrono;
  const sys_time<microseconds> moment{microseconds(at)};
  const auto midnight = floor<days>(moment);
  const year_month_day date(midnight);
  const hh_mm_ss time(moment - midnight);
  std::string text = "0000-00-00T00:00:00.000000Z";
  const auto put = [&](std::size_t end, std::int64_t number) {
    for (; number > 0; number /= 10) text[--end] = static_cast<char>('0' + number % 10);
  };
  put(4, std::min(static_cast<int>(date.year()), 9999));
  put(7, static_cast<unsigned>(date.month()));
  put(10, static_cast<unsigned>(date.day()));
  put(13, time.hours().count());
  put(16, time.minutes().count());
  put(19, time.seconds().count());
  put(26, time.subseconds().count());
  return text;
}

std::string clock_time(Micros at) {
  const auto of_day = at / 1'000'000 % 86'400;
  const auto two = [](std::int64_t n) { return std::string(n < 10 ? "0" : "") + std::to_string(n); };
  return two(of_day / 3600) + ':' + two(of_day / 60 % 60) + ':' + two(of_day % 60) + " UTC";
}

std::optional<int> minutes_from(std::string_view text) {
  const auto digit = [&](std::size_t i) { return text[i] >= '0' && text[i] <= '9' ? text[i] - '0' : -1; };
  if (text.size() != 5 || text[2] != ':') return std::nullopt;
  for (const std::size_t i : {0U, 1U, 3U, 4U})
    if (digit(i) < 0) return std::nullopt;
  const int hours = digit(0) * 10 + digit(1), minutes = digit(3) * 10 + digit(4);
  if (hours > 23 || minutes > 59) return std::nullopt;
  return hours * 60 + minutes;
}

void keep_wall_time_behind(Micros& by) { wall_time_lag = &by; }

Micros wall_time() {
  using namespace std::chrono;
  return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count() -
         (wall_time_lag ? std::atomic_ref(*wall_time_lag).load() : 0);
}

}  // namespace settled
