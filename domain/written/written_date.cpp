#include "domain/written/written_date.hpp"

#include "domain/settlements/settlement.hpp"
#include "text/encoding/unicode.hpp"
#include "text/whole_number.hpp"
#include "text/words.hpp"

#include <vector>

namespace settled {
namespace {
std::string calendar_day(std::string_view year, std::string_view month, std::string_view day) {
  if ((year.size() != 2 && year.size() != 4) || month.size() > 2 || day.size() > 2) return {};
  const auto two = [](std::string_view part) { return std::string(2 - part.size(), '0').append(part); };
  auto text = (year.size() == 2 ? "20" : "") + std::string(year) + '-' + two(month) + '-' + two(day);
  return valid_date(text) ? text : std::string();
}

/// "2027-01-05T10:00:00Z" and "5/1/2027 10:00 AM" without the time.
std::string_view without_time(std::string_view text) {
  const auto colon = text.find(':');
  return colon == text.npos ? text : text.substr(0, text.find_last_of(" T", colon));
}

/// "27dec2026" as "27", "dec", "2026".
std::vector<std::string> digits_and_letters(std::string_view word) {
  std::vector<std::string> parts;
  while (!word.empty()) {
    const auto end =
        all_digits(word.substr(0, 1)) ? word.find_first_not_of(ten_digits) : word.find_first_of(ten_digits);
    parts.emplace_back(word.substr(0, end));
    word.remove_prefix(parts.back().size());
  }
  return parts.size() == 3 && month_named(parts[1]) ? parts : std::vector<std::string>();
}

bool is_weekday(std::string_view word) {
  constexpr std::array<std::string_view, 14> names{
      "monday", "tuesday", "wednesday", "thursday", "friday",   "saturday", "sunday",
      "lundi",  "mardi",   "mercredi",  "jeudi",    "vendredi", "samedi",   "dimanche"};
  return word.size() >= 3 && std::ranges::any_of(names, [word](auto name) { return name.starts_with(word); });
}
}  // namespace

std::optional<DateOrder> date_order_from(std::string_view text) {
  if (text == "day_first") return DateOrder::day_first;
  if (text == "month_first") return DateOrder::month_first;
  return std::nullopt;
}

DateOrder WrittenDate::proves() const {
  if (day_first.empty() == month_first.empty()) return DateOrder::unknown;
  return day_first.empty() ? DateOrder::month_first : DateOrder::day_first;
}

WrittenDate written_date(std::string_view text) {
  const auto always = [](const std::string& day) { return WrittenDate{day, day}; };
  text = without_time(text);
  if (text.size() == 8 && all_digits(text))
    return always(calendar_day(text.substr(0, 4), text.substr(4, 2), text.substr(6)));
  auto parts = folded_words(text);
  if (parts.size() == 1) parts = digits_and_letters(parts[0]);
  if (parts.size() == 4 && is_weekday(parts[0])) parts.erase(parts.begin());
  if (parts.size() != 3) return {};
  if (parts[0] == "1er") parts[0] = "1";
  const auto first = month_named(parts[0]), second = month_named(parts[1]);
  if (first) return always(calendar_day(parts[2], std::to_string(*first), parts[1]));
  if (second) parts[1] = std::to_string(*second);
  if (parts[0].size() == 4) return always(calendar_day(parts[0], parts[1], parts[2]));
  WrittenDate date{calendar_day(parts[2], parts[1], parts[0]), calendar_day(parts[2], parts[0], parts[1])};
  // No country writes the month first with points.
  return second || text.find('.') != text.npos ? always(date.day_first) : date;
}

std::string written_time(std::string_view text) {
  const auto colon = text.find(':');
  if (colon == text.npos || colon == 0) return {};
  const auto from = colon > 1 && all_digits(text.substr(colon - 2, 1)) ? colon - 2 : colon - 1;
  auto hour = whole_number_in<unsigned>(text.substr(from, colon - from));
  const auto minute = text.substr(colon + 1, 2);
  if (!hour || minute.size() != 2 || !all_digits(minute)) return {};
  const auto says = [rest = text.substr(colon)](const char* one, const char* other) {
    return rest.find(one) != rest.npos || rest.find(other) != rest.npos;
  };
  if (says("AM", "am") || says("PM", "pm")) *hour = *hour % 12 + (says("PM", "pm") ? 12 : 0);
  return (*hour < 10 ? "0" : "") + std::to_string(*hour) + ':' + std::string(minute);
}

std::optional<int> month_named(std::string_view word) {
  constexpr std::array<std::string_view, 24> names{
      "january",   "february", "march",    "april",    "may",       "june",    "july",     "august",
      "september", "october",  "november", "december", "janvier",   "fevrier", "mars",     "avril",
      "mai",       "juin",     "juillet",  "aout",     "septembre", "octobre", "novembre", "decembre"};
  if (word.size() < 3 || word == "jui") return std::nullopt;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (names[i].starts_with(word)) return static_cast<int>(i % 12) + 1;
  return std::nullopt;
}
}  // namespace settled
